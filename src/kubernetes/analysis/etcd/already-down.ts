import { isDown } from '../../../etcd/analysis/quorum.ts';
import type { Facts, FactSample, Reply } from '../../../model/facts.ts';
import { knownMembers, quorumOf } from '../../../model/members.ts';
import { isOmitted } from '../../../model/reply.ts';
import { controlPlanePods, hasDroppedOut } from '../pods.ts';
import { hasLostEtcd } from '../state.ts';
import { etcdPodsIn } from './etcd-pods.ts';

/** Samples that are further apart can belong to different incidents. */
const maxGapMs = 30_000;

/** The newest sample, or during an outage of the API server the last one before it and the first that shows etcd as lost. */
export function keepOutageSamples(series: readonly FactSample[], sample: FactSample): readonly FactSample[] {
	const [before, lost] = series;
	const health = sample.facts.apiServerHealth;
	if (!before || !health || !(health.silence || hasLostEtcd(health))) {
		// Port-forwards hang a moment before the API server reports its etcd as lost.
		const isBlind = before && countSeen(sample) < countSeen(before) && sample.at - before.at < maxGapMs / 2;
		return [isBlind ? before : sample];
	}
	return !lost && hasLostEtcd(health) && sample.at - before.at < maxGapMs ? [before, sample] : series;
}

function countSeen({ facts: { health, statuses = [] } }: FactSample): number {
	const replies: readonly Reply<unknown>[] = health ?? statuses;
	return replies.filter(reply => !isOmitted(reply)).length;
}

/**
 * An API server without etcd leads to no member. If it was watched while it lost etcd, these are the voters that were down
 * before, provided that the cluster then tolerated no further failure.
 */
export function findAlreadyDown({ series = [], apiServerHealth, pods }: Partial<Facts>): string[] {
	const [before, lost] = series;
	if (!before || !lost?.facts.apiServerHealth || apiServerHealth?.readyz.ok !== false) {
		return [];
	}
	const { statuses = [], health = [], memberLists = [] } = before.facts;
	const learners = knownMembers({ memberLists }).filter(({ isLearner }) => isLearner);
	const replies: readonly Reply<unknown>[] = health.some(reply => !isOmitted(reply)) ? health : statuses;
	const voters = replies.filter(({ memberId }) => learners.every(({ id }) => id !== memberId));
	// The pods are as they were when the API server could last write.
	const etcdPods = controlPlanePods(pods?.objects ?? [], 'etcd');
	const [count, down] =
		voters.length > 0
			? [voters.length, voters.filter(isDown).map(({ memberName, endpoint }) => memberName || endpoint)]
			: [
					etcdPods.length,
					etcdPodsIn(etcdPods.filter(pod => hasDroppedOut(pod, 0))).map(({ memberName }) => memberName),
				];
	return count - down.length <= quorumOf(count) ? down : [];
}
