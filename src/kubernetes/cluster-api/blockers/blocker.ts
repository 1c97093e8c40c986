import { t } from '../../../base/localize.ts';
import type { Step } from '../../../model/action.ts';
import type { Anchor, Severity } from '../../../model/finding.ts';
import type { Condition, KubeObject } from '../../../model/kubernetes.ts';
import { ageOf } from '../../analysis/time.ts';

export type BlockerKind = 'missing' | 'pause' | 'version' | 'unhealthy' | 'replacement' | 'deletion' | 'not-ready';

/** The deepest reason why a Cluster, or a part of it, does not reach its desired state. */
export interface Blocker {
	readonly kind: BlockerKind;
	/** The object whose field or condition gives the reason. */
	readonly object: KubeObject;
	/** Blockers of a Cluster with the same value have one cause, such as a template that several pools name. */
	readonly shared?: string | undefined;
	/** The condition that `because` quotes. */
	readonly condition?: Condition | undefined;
	/** For a deletion: the hooks, finalizers or reason that hold it, as the objects state them. */
	readonly heldBy?: string | undefined;
	readonly effect: string;
	readonly because: string;
	readonly evidence: readonly string[];
	readonly action: readonly Step[];
	readonly anchor?: Anchor | undefined;
	/** The objects whose findings follow from it. */
	readonly covers: readonly KubeObject[];
	/** Machines are missing or do not work, as opposed to a change that does not finish. */
	readonly isOutage: boolean;
	/** RFC 3339. For a wait, the time of the last progress. */
	readonly since: string | undefined;
	/** Nothing reports an error: a sound step that is slow looks the same. */
	readonly isWait?: boolean | undefined;
	/** For a wait: it is for something that a sound change does not wait for, such as a foreign finalizer. */
	readonly isUnusual?: boolean | undefined;
	/** For a wait: how long this step took for other Machines of the Cluster. */
	readonly usualMs?: number | undefined;
}

export interface Patience {
	readonly errorSeconds: number;
	readonly waitSeconds: number;
	readonly stuckMinutes: number;
}

export const defaultPatience: Patience = { errorSeconds: 45, waitSeconds: 90, stuckMinutes: 15 };

/** Undefined while it is too early to report it. A wait is no warning until it has lasted `stuckMinutes`. */
export function severityOf(blocker: Blocker, now: number, patience: Patience): Severity | undefined {
	const { since, isWait, isOutage, usualMs = 0 } = blocker;
	const age = ageOf(now, since) ?? Infinity;
	if (age >= (isWait ? patience.stuckMinutes * 60_000 : patience.errorSeconds * 1000)) {
		return isOutage ? 'error' : 'warning';
	}
	return isWait && age >= Math.max(patience.waitSeconds * 1000, 2 * usualMs) ? 'info' : undefined;
}

export function sentenceOf({ effect, because }: Blocker): string {
	return t('{0} because {1}.', effect, because);
}

/** A real machine needs minutes to start or to drain, so such a wait must not read like a fault. */
export function canBeNormal({ isUnusual }: Blocker, severity: Severity | undefined): boolean {
	return severity === 'info' && !isUnusual;
}

export function effectAt(blocker: Blocker, severity: Severity | undefined): string {
	return canBeNormal(blocker, severity) ? t('This can be normal: {0}', blocker.effect) : blocker.effect;
}

/** `Cluster fleet/prod` */
export function inWords({ kind, metadata: { namespace, name } }: KubeObject): string {
	return `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`;
}

/** `Machine prod-1`, where the namespace is known from the Cluster. */
export function shortName({ kind, metadata }: KubeObject): string {
	return `${kind} ${metadata.name}`;
}
