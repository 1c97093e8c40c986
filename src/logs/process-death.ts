import { programInName } from './programs.ts';

/** How a process ended, as its shell, its supervisor or the kernel reports it. */
export interface Death {
	/** Such as `SIGKILL`. */
	readonly signal: string | undefined;
	readonly exitCode: number | undefined;
	/** Set if the line names a known program. */
	readonly program: string | undefined;
}

/** Source: signal(7) for Linux on x64 and ARM; the words are those of bash, zsh and Go, and of bash in Chinese. */
const signals: readonly (readonly [name: string, number: number, words: string])[] = [
	['SIGHUP', 1, 'hangup'],
	['SIGINT', 2, 'interrupt'],
	['SIGQUIT', 3, 'quit'],
	['SIGILL', 4, 'illegal (?:hardware )?instruction|非法指令'],
	['SIGTRAP', 5, 'trace/(?:breakpoint|BPT) trap|trace trap'],
	['SIGABRT', 6, 'abort(?:ed| trap)?|IOT instruction|已放弃|已中止'],
	['SIGBUS', 7, 'bus error|总线错误'],
	['SIGFPE', 8, 'floating point exception'],
	['SIGKILL', 9, 'killed|已杀死'],
	['SIGSEGV', 11, 'segmentation fault|段错误'],
	['SIGPIPE', 13, ''],
	['SIGTERM', 15, 'terminated|已终止'],
	['SIGXCPU', 24, 'CPU time limit exceeded'],
	['SIGXFSZ', 25, 'file size limit exceeded'],
	['SIGSYS', 31, 'bad system call'],
];

/** A shell adds this to the number of the signal that ended a process. */
const signalBase = 128;
const longestLine = 500;

const words = signals.flatMap(([, , own]) => own || []).join('|');
/** The job, the name of the shell or script, the ID of the process, or the word of Go. */
const beforeWords = String.raw`(?:\[\d+\][+-]? +|(?:-?[a-z]{0,2}sh|\S+\.sh|\.?/\S+): +(?:line \d+: +|\d+: +)?|signal: )?(?:[+-]? ?\d+ +)?`;
/** The command follows a column of spaces, or the note about the core. */
const afterWords = String.raw`(?:: \d+)?(?: ?\((?:core dumped|核心已转储)\)(?: .*)?| {2}.*)?`;
const inWords = new RegExp(`^${beforeWords}(${words})${afterWords}$`, 'i');

const withSignalName = [
	// The Go runtime, fish and systemd.
	/^SIG([A-Z]{3,4}): [a-z]/,
	/^fish: .* terminated by signal SIG([A-Z]{3,4})\b/,
	/^(?:\S+ )?main process exited, code=(?:killed|dumped), status=\d+\/([A-Z]{3,4})\b/i,
];

const withExitCode = [
	/^exit (?:status|code):? (\d{1,3})$/i,
	/^(?:\[\d+\][+-]? +(?:\d+ +)?|zsh: )exit (\d{1,3})\b/i,
	/^(?:\S+ ){0,3}(?:exited|finished|terminated) with (?:exit )?(?:code|status):? (\d{1,3})\b/i,
	/^(?:\S+ )?main process exited, code=exited, status=(\d{1,3})\b/i,
];

const ofKernel = /^(?:\[[ \d.]+\] )?\S+\[\d+\]: segfault at /;

/** Undefined unless the whole message says that a process was killed, has crashed, or has exited with an error. */
export function readDeath(message: string): Death | undefined {
	const text = message.slice(0, longestLine).trim();
	const code = Number(findGroup(withExitCode, text) ?? 0);
	const signal = findSignal(text) ?? signals.find(([, number]) => signalBase + number === code)?.[0];
	// kubectl says this of any command that it has run in a pod, also of a search without a match.
	const isOfCommand = text.startsWith('command terminated');
	if (signal === undefined && (code === 0 || isOfCommand)) {
		return undefined;
	}
	return { signal, exitCode: code === 0 ? undefined : code, program: programInName(text) };
}

function findSignal(text: string): string | undefined {
	const written = inWords.exec(text)?.[1];
	if (written !== undefined) {
		return signals.find(([, , own]) => new RegExp(`^(?:${own})$`, 'i').test(written))?.[0];
	}
	const name = ofKernel.test(text) ? 'SEGV' : findGroup(withSignalName, text);
	return name === undefined ? undefined : `SIG${name}`;
}

function findGroup(patterns: readonly RegExp[], text: string): string | undefined {
	return patterns.map(pattern => pattern.exec(text)?.[1]).find(group => group !== undefined);
}

/** Whether the signal asks a program to stop, as a user or a supervisor does on purpose. */
export function isStopRequest({ signal }: Death): boolean {
	return signal === 'SIGTERM' || signal === 'SIGINT' || signal === 'SIGHUP';
}
