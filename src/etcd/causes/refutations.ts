import type { Refutation } from '../../engine/candidate.ts';
import type { Facts, From } from '../../model/facts.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import { readSeries } from '../../model/series.ts';
import { watchOf } from '../analysis/counters.ts';

function answersAtLast({ endpoint }: From, facts: Partial<Facts>): boolean {
	const replies = readSeries(facts).flatMap(sample => sample.facts.statuses ?? []);
	const last = replies.findLast(reply => reply.endpoint === endpoint);
	return last !== undefined && isAnswered(last);
}

function hasRestarted({ memberId }: From, { metrics = [] }: Partial<Facts>): boolean {
	return answersOf(metrics).some(reply => reply.memberId === memberId && reply.answer.second && !watchOf(reply));
}

function countClusters(members: readonly From[], { statuses = [] }: Partial<Facts>): number {
	const own = answersOf(statuses).filter(reply => members.some(({ endpoint }) => endpoint === reply.endpoint));
	return new Set(own.map(({ answer }) => answer.clusterId)).size;
}

const premiseIsFalse: Refutation = ({ proposed }, facts) => {
	const { silent = [], oneLife = [], oneCluster = [] } = proposed.reliesOn ?? {};
	return (
		silent.some(member => answersAtLast(member, facts)) ||
		oneLife.some(member => hasRestarted(member, facts)) ||
		countClusters(oneCluster, facts) > 1
	);
};

/** Facts about members that contradict a cause, whichever it is. */
export const memberRefutations: readonly Refutation[] = [premiseIsFalse];
