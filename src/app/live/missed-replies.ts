import type { Facts, Reply } from '../../model/facts.ts';
import { isOmitted } from '../../model/reply.ts';

/** They come through a port-forward, or from etcdctl in a pod. */
const ofPods = ['health', 'statuses', 'memberLists', 'linearizableReads'] as const;

/**
 * A port-forward or an exec that fails says nothing about its member. Returns the facts of `read` in which that has happened,
 * with the earlier reply in its place, so that one such failure does not end a cause.
 */
export function fillMissedReplies(earlier: Partial<Facts>, read: Partial<Facts>): Partial<Facts> {
	const entries = ofPods.flatMap(name => {
		const [before = [], now = []]: (readonly Reply<unknown>[] | undefined)[] = [earlier[name], read[name]];
		const findEarlier = ({ endpoint }: Reply<unknown>) =>
			before.find(each => each.endpoint === endpoint && !isOmitted(each));
		const filled = now.map(reply => (isOmitted(reply) ? (findEarlier(reply) ?? reply) : reply));
		return filled.some((reply, index) => reply !== now[index]) ? [[name, filled]] : [];
	});
	return Object.fromEntries(entries);
}
