import type { Facts } from './facts.ts';
import { answersOf } from './reply.ts';

/** Undefined if no member responded, or if the members disagree. */
export function soleClusterIdOf(statuses: Facts['statuses']): string | undefined {
	const [id, other] = new Set(answersOf(statuses).map(({ answer }) => answer.clusterId));
	return other === undefined ? id : undefined;
}

export function quorumOf(count: number): number {
	return Math.floor(count / 2) + 1;
}
