import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { Facts } from '../../model/facts.ts';
import { quotaOf } from '../../model/members.ts';
import { answersOf, isAnswered, labelOf } from '../../model/reply.ts';

/** Uses the space quota that the user gave for the members that report none. A member knows its own quota better. */
export function withGivenQuota(
	facts: Partial<Facts>,
	quotaBytes: number | undefined,
): { readonly facts: Partial<Facts>; readonly notes: readonly string[] } {
	const { statuses, metrics = [] } = facts;
	if (!quotaBytes || !statuses) {
		return { facts, notes: [] };
	}
	const lacking = answersOf(statuses).filter(reply => quotaOf(reply, metrics) === undefined);
	const differing = answersOf(statuses).filter(reply => (quotaOf(reply, metrics) ?? quotaBytes) !== quotaBytes);
	const [size, unknown, known] = [formatBytes(quotaBytes), lacking.map(labelOf), differing.map(labelOf)];
	const notes = [
		unknown.length > 0 &&
			t('The space quota of {0} is taken from --etcd-storage-quota-bytes: {1}.', unknown.join(', '), size),
		known.length > 0 &&
			t('--etcd-storage-quota-bytes ({1}) is not used for {0}: etcd reports another quota.', known.join(', '), size),
	];
	const completed = statuses.map(reply =>
		isAnswered(reply) && lacking.includes(reply) ? { ...reply, answer: { ...reply.answer, quotaBytes } } : reply,
	);
	return { facts: { ...facts, statuses: completed }, notes: notes.filter(note => note !== false) };
}
