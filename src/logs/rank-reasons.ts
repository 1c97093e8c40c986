import { layers } from '../model/layer.ts';
import type { LogDigest } from '../model/log-facts.ts';
import type { FoundReason } from './find-reasons.ts';

export interface ReasonInLog extends FoundReason {
	readonly log: LogDigest;
}

export interface RankedReason {
	readonly cause: ReasonInLog;
	/** Its symptoms, and the same reason in other logs. */
	readonly effects: ReasonInLog[];
}

/** Neither etcd nor the API server depends on these. */
const leaves = ['kube-scheduler', 'kube-controller-manager', 'kube-proxy', 'capi', 'kubectl', 'etcdctl'];

/** Lowest layer first. A symptom is not a cause if another reason, in any of the logs, explains it. */
export function rankReasons(reasons: readonly ReasonInLog[]): RankedReason[] {
	const ranked: RankedReason[] = [];
	const sorted = reasons.toSorted(
		(a, b) =>
			isVague(a) - isVague(b) ||
			heightOf(a) - heightOf(b) ||
			Number(a.reason.isSymptom === true) - Number(b.reason.isSymptom === true),
	);
	for (const each of sorted) {
		const known = ranked.find(({ cause }) => isSame(cause, each) || explains(cause, each));
		if (known) {
			known.effects.push(each);
		} else {
			ranked.push({ cause: each, effects: [] });
		}
	}
	return ranked;
}

function isSame(a: ReasonInLog, b: ReasonInLog): boolean {
	// Each member calls itself "this member".
	return a.reason.key === b.reason.key && a.log.program !== 'etcd';
}

function explains(cause: ReasonInLog, { reason, log }: ReasonInLog): boolean {
	if (reason.isSymptom !== true) {
		return false;
	}
	if (cause.reason.isSymptom === true && cause.reason.target === reason.target) {
		return true;
	}
	const program = cause.log.program ?? '';
	const isAbove =
		program === 'kube-apiserver' && reason.layer !== 'api-server' && cause.reason.target !== reason.target;
	return (
		heightOf(cause) <= layers.indexOf(reason.layer) && (cause.log === log || !(isAbove || leaves.includes(program)))
	);
}

function heightOf({ reason }: ReasonInLog): number {
	return layers.indexOf(reason.layer);
}

function isVague({ rule }: ReasonInLog): number {
	return Number(rule?.kind === 'vague');
}
