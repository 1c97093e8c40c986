import { newestOf, uptimeMs, sampleValue } from '../etcd/analysis/counters.ts';
import { nameOf } from '../etcd/analysis/names.ts';
import { containerStatusesOf, controlPlanePods } from '../kubernetes/analysis/pods.ts';
import { formatDuration } from '../base/duration.ts';
import type { Facts } from '../model/facts.ts';
import { itemsOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import { answersOf } from '../model/reply.ts';
import { t } from '../base/localize.ts';

/** Changes in this time before a run can have caused an outage. Quorum default. */
const recentMs = 3_600_000;
/** API servers compact every 5 minutes, so only the latest minute says anything. */
const compactionMs = 60_000;

interface Change {
	readonly what: string;
	readonly agoMs: number;
}

/** When a rollout last made progress. */
function rolloutOf(deployment: KubeObject): string | undefined {
	const conditions = itemsOf(deployment, 'status', 'conditions');
	const progressing = conditions.find(condition => textOf(condition, 'type') === 'Progressing');
	return textOf(progressing, 'lastUpdateTime');
}

/** What changed shortly before the run, newest first: starts, certificates, rollouts and compactions. */
export function recentChangesOf(facts: Partial<Facts>): string[] {
	const { now = 0 } = facts;
	const at = (what: string, time: string | number | undefined): Change => ({
		what,
		agoMs: now - (typeof time === 'number' ? time : Date.parse(time ?? '')),
	});
	const metrics = answersOf(facts.metrics ?? []);
	const compactions = metrics.map(
		reply => (sampleValue(newestOf(reply), 'etcd_debugging_mvcc_db_compaction_last') ?? 0) * 1000,
	);
	const changes = [
		...metrics.map(reply => ({
			what: t('{0} started', nameOf(reply)),
			agoMs: uptimeMs(newestOf(reply), now) ?? Infinity,
		})),
		...answersOf(facts.certificates ?? []).map(reply =>
			at(t('{0} got a new certificate', nameOf(reply)), reply.answer.chain[0]?.notBefore),
		),
		...controlPlanePods(facts.pods?.objects ?? []).flatMap(pod =>
			containerStatusesOf(pod).map(({ json }) =>
				at(t('{0} started', pod.metadata.name), textOf(json, 'state', 'running', 'startedAt')),
			),
		),
		...(facts.deployments?.objects ?? [])
			.filter(({ metadata }) => metadata.namespace === 'kube-system')
			.map(deployment => at(t('{0} was rolled out', deployment.metadata.name), rolloutOf(deployment))),
	].filter(({ agoMs }) => agoMs >= 0 && agoMs < recentMs);
	const compaction = at(t('etcd was compacted'), Math.max(0, ...compactions));
	return [...changes, ...(compaction.agoMs >= 0 && compaction.agoMs < compactionMs ? [compaction] : [])]
		.sort((a, b) => a.agoMs - b.agoMs)
		.map(({ what, agoMs }) => t('{0} {1} ago', what, roundly(agoMs)));
}

/** In whole seconds or minutes. */
function roundly(ms: number): string {
	const unit = ms < 60_000 ? 1000 : 60_000;
	return formatDuration(Math.max(1, Math.round(ms / unit)) * unit);
}
