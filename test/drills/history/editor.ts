/**
 * Changes the settings of a member as Edit on Node does. It runs on the workstation, in a process that can be killed. The argument is
 * JSON. The exit code is 0 if the last plan has completed, and 1 if it was refused or has stopped.
 */
import { ExpectedError } from '../../../src/base/errors.ts';
import { parseDestination } from '../../../src/net/ssh/ssh-host.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { changesOf } from '../../support/node-changes.ts';
import { withSettings } from './settings.ts';

const { names, sshConfig, folder, host, path, style, settings, then } = JSON.parse(process.argv[2]);

async function edit(): Promise<boolean> {
	const hosts = names.map((name: string) => ({ ssh: parseDestination(name, sshConfig) }));
	const changes = changesOf({ kind: 'ssh', hosts }, folder);
	const run = await changes.diagnose();
	const saved = await changes.edit(run, { name: host }, path, text => withSettings(style, text, settings));
	const plan = await changes.plan(run, [saved]);
	console.log(runbook(plan));
	const cancel = new AbortController();
	const progress = (_number, _all, { action }) => {
		if (then === 'cancel' && action.kind === 'diagnose' && action.when === 'after') cancel.abort();
	};
	const isCompleted = report('edit', await changes.run(plan, { signal: cancel.signal, progress }));
	return isCompleted && then === 'undo' ? report('undo', await changes.undo(plan)) : isCompleted;
}

function report(title: string, { outcome, reported = '', failures = [] }): boolean {
	console.log([`${title}: ${outcome}`, reported, ...failures.map(failure => failure.reported)].join('\n').trim());
	return outcome === 'completed';
}

try {
	process.exitCode = (await edit()) ? 0 : 1;
} catch (error) {
	if (!(error instanceof ExpectedError)) throw error;
	console.log(`refused: ${error.message}`);
	process.exitCode = 1;
}
console.log('The editor has ended.');
