import type { From } from '../model/facts.ts';

/** What an explanation takes to be true. If a collected fact contradicts one of these, the explanation is dropped. */
export interface Premises {
	/** These members do not respond to clients, up to the end of the diagnosis. */
	readonly silent?: readonly From[];
	/** These members have no process. */
	readonly stopped?: readonly From[];
	/** The process of each of these members ran during the whole diagnosis, so its answers describe one state. */
	readonly oneLife?: readonly From[];
	/** The answers of these members can be compared, because they belong to one cluster. */
	readonly oneCluster?: readonly From[];
	/** In at least one of these pairs of member IDs, one does not hear the other. */
	readonly cut?: readonly (readonly [string, string])[];
	/** These members have enough CPU, so the durations that they measure are those of the network or the disk. */
	readonly enoughCpu?: readonly From[];
	/** All API servers use the same etcd cluster. */
	readonly noSplitBrain?: true;
	/** The fault is confined to the nodes with these names. */
	readonly nodes?: readonly string[];
	/** The kubelets of these nodes do not report. */
	readonly silentKubelets?: readonly string[];
}

/** In milliseconds since 1970. */
export interface Span {
	/** Missing if it is not known. */
	readonly since?: number | undefined;
	/** Missing if it has not ended. */
	readonly until?: number | undefined;
}

/** Clocks differ, and a fault is recorded only after some failed probes. Quorum default. */
const toleranceMs = 120_000;

/** False if the one began after the other had begun, or had ended before that. */
export function canLeadTo({ since = -Infinity, until = Infinity }: Span = {}, effect: Span = {}): boolean {
	return effect.since === undefined || (since <= effect.since + toleranceMs && effect.since <= until + toleranceMs);
}
