import { formatBytes } from '../../base/bytes.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { t } from '../../base/localize.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { hostCheck } from '../analysis/fault.ts';
import { placeIn } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';

/** The kubelet waits at most 5 minutes between two starts of a container. */
const loopMs = 6 * 60_000;
const recentMs = 3_600_000;

/** The kernel kills a process that exceeds its memory limit, or the largest one if the host has no memory left. Its own log shows no error. */
export default hostCheck({
	id: 'host/out-of-memory',
	title: 'Host or component is out of memory',
	remedy: 'Add memory to the host, stop other programs on it, or raise the memory limit of the component.',
	severity: 'warning',
	layer: 'host',
	reads: ['memory', 'kernel-log'],
	params: {
		availablePercent: {
			default: 3,
			unit: 'percent',
			description: 'Available memory below which a host is reported',
			source: 'Quorum default',
		},
	},
	*faults(machine, { availablePercent }) {
		const { name, state } = machine;
		for (const one of state.components) {
			const programs = one.component === 'k3s' ? ['k3s', 'k3s-server', 'k3s-agent'] : [one.component.slice(0, 15)];
			const kill = state.oomKills.findLast(({ program }) => programs.includes(program));
			const limit = placeIn(one, state, 'limits:', 'MemoryMax', 'MemoryLimit');
			if (!kill || state.now - kill.at > recentMs || !canBeOwn(kill, one, limit !== undefined)) {
				continue;
			}
			const ago = formatRoughly(state.now - kill.at);
			const fix = kill.isOfCgroup
				? t('Raise or remove the memory limit of {0}.', one.component)
				: t('Add memory to the host, or stop other programs on it.');
			yield {
				message: kill.isOfCgroup
					? t('The kernel killed {0} on {1} {2} ago at its memory limit.', one.component, name, ago)
					: t('The kernel killed {0} on {1} {2} ago because the host ran out of memory.', one.component, name, ago),
				because: kill.isOfCgroup
					? t('{0} exceeds its memory limit', one.component)
					: t('the host is out of memory, and the kernel killed {0}', one.component),
				place: kill.isOfCgroup ? limit : undefined,
				breaks: state.now - kill.at < loopMs ? [one] : [],
				steps: [byHand(machine, fix)],
			};
		}
		const { memory } = state;
		if (memory && memory.availableBytes * 100 < memory.totalBytes * availablePercent) {
			const [available, total] = [formatBytes(memory.availableBytes), formatBytes(memory.totalBytes)];
			yield { message: t('{0} has {1} of {2} of memory available.', name, available, total) };
		}
	},
});

/** The time of a kill is inexact, because the clock of the kernel log drifts. */
const driftMs = 60_000;

/** The kernel log also has the processes of the same name in workloads, and in nodes that are containers on one machine. */
function canBeOwn({ at, isOfCgroup }: HostState['oomKills'][number], one: HostComponent, hasLimit: boolean): boolean {
	const hasSurvived = one.process !== undefined && one.process.startedAt < at - driftMs;
	// A service can have the limit of its slice.
	return !hasSurvived && (!isOfCgroup || hasLimit || one.supervisor === 'service');
}
