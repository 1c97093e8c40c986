import { onBug } from '../../src/base/bugs.ts';

/** The engine survives a check or cause that throws. In a process that loads this file, the run throws instead. */
let stopFailing = onBug(fail);

function fail(text: string): never {
	throw new Error(`A check or cause threw. ${text}`);
}

/** Lets the tests of the current suite provoke bugs. Returns the texts that the current test has logged. */
export function expectBugs(): readonly string[] {
	const logged: string[] = [];
	let stopLogging: () => void;
	beforeEach(() => {
		logged.length = 0;
		stopFailing();
		stopLogging = onBug(text => logged.push(text));
	});
	afterEach(() => {
		stopLogging();
		stopFailing = onBug(fail);
	});
	return logged;
}
