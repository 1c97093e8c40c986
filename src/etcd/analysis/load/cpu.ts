import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import type { Facts, From } from '../../../model/facts.ts';
import type { HostState } from '../../../model/host.ts';
import { answersOf } from '../../../model/reply.ts';
import { nameOf } from '../names.ts';
import { findHostState } from '../process/running-flags.ts';

/** The default heartbeat interval. */
const lateMs = 100;

/** A sound host delays a process only now and then. Quorum defaults. */
const limits = { delays: 5, delayedShare: 0.15, waitPercent: 60, loadPerCore: 3 };

/** The load also counts tasks that wait for a disk. */
function isOverloaded({ load, cores, waitPercent = 100 }: NonNullable<HostState['cpu']>): boolean {
	return load >= limits.loadPerCore * cores && waitPercent >= limits.waitPercent;
}

/** With hosts, all requests are sent from them, so their waits are part of the time that any member takes. */
export function isMeasuredUnderLoad({ hosts = [] }: Partial<Facts>): boolean {
	const read = hosts.flatMap(host => ('state' in host && !host.isFollowUp ? [host.state.cpu] : []));
	return read.length > 0 && read.every(cpu => cpu !== undefined && isOverloaded(cpu));
}

/** A sentence that shows that a member waits for a CPU; undefined if nothing does. Such waits are part of every duration that it measures. */
export function findCpuShortage(member: From, facts: Partial<Facts>): string | undefined {
	const cpu = findHostState(member, facts)?.cpu;
	if (cpu && isOverloaded(cpu)) {
		return t('The host of {0} has a load of {1}. CPU cores: {2}.', nameOf(member), cpu.load.toFixed(1), cpu.cores);
	}
	const pauses = answersOf(facts.pauses ?? []).find(({ endpoint }) => endpoint === member.endpoint)?.answer;
	const delays = pauses?.silencesMs.filter(ms => ms >= lateMs + 1.5 * pauses.fastestMs) ?? [];
	const totalMs = delays.reduce((sum, ms) => sum + ms, 0);
	const isOften = delays.length >= Math.max(limits.delays, 3 * (pauses?.networkDelays ?? 0));
	return pauses && isOften && totalMs >= limits.delayedShare * pauses.watchedMs
		? t(
				'{0} was late with {1} {1|request that needs|requests that need} no disk and no peer, for {2} in all.',
				nameOf(member),
				delays.length,
				formatDuration(totalMs),
			)
		: undefined;
}
