import { machinesOf } from '../../host/analysis/machine.ts';
import type { HostState } from '../../model/host.ts';
import { joinSaved, type Saved, type SavedLog } from '../saved.ts';
import { nameOfWriter } from './log-owners.ts';
import { gatherByNode } from './node-evidence.ts';
import { readOutput, type ReadOutput } from './read-output.ts';
import { makeHosts } from './saved-hosts.ts';

/**
 * If there is no object or machine to which the part of a text could belong, each file is one log. Its later commands can then
 * end the errors of earlier ones.
 */
export function asWholeTexts({ logs, wholeTexts, skipped, ended }: Saved): Saved {
	const split = new Set(wholeTexts.map(({ origin }) => origin.file));
	const withoutOwner = ({ owner: { namespace, pod }, ...log }: SavedLog): SavedLog => ({
		...log,
		owner: {},
		...(pod !== undefined && { writer: nameOfWriter(namespace, pod) }),
	});
	const whole = [
		...logs.filter(({ origin }) => !split.has(origin.file)).map(withoutOwner),
		...wholeTexts.map(text => ({ ...text, owner: {} })),
	];
	return joinSaved([{ logs: whole, skipped, ended }]);
}

/** Whether it has objects, metrics, or output about a machine. */
export async function hasState(saved: Saved, now: number, signal: AbortSignal): Promise<boolean> {
	if (saved.objects.length + saved.listings.length > 0) {
		return true;
	}
	const outputs: ReadOutput[] = [];
	for (const output of saved.outputs) {
		outputs.push(await readOutput(output, signal));
	}
	const machines = await gatherByNode({ ...saved, logs: [], files: [] }, outputs, {}, signal);
	return (
		outputs.some(({ metrics }) => metrics) ||
		machinesOf(makeHosts(machines, {}, now, false)).some(({ state }) => hasFacts(state))
	);
}

/** Any lines with a time in brackets look like the log of a kernel, so that counts only with a fault. */
function hasFacts({ components, disks, certificates, oomKills, episodes = [], memory }: HostState): boolean {
	return memory !== undefined || [components, disks, certificates, oomKills, episodes].some(({ length }) => length > 0);
}
