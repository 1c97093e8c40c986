import { t } from '../../../base/localize.ts';
import { askAll } from '../../../etcd/client/ask.ts';
import { calls, type SeenValue } from '../../../etcd/client/calls.ts';
import { answersOf } from '../../../model/reply.ts';
import type { Difference } from '../../gate/comparison.ts';
import type { MemberReader } from './member-reader.ts';

/** Names two members that had different values of this key at one revision, if there are any. A later write is no difference. */
export async function compareValue(clients: readonly MemberReader[], key: string): Promise<Difference[]> {
	const replies = answersOf(await askAll(clients, client => client.call(calls.value(key))));
	for (const one of replies) {
		const { revision } = one.answer;
		const other = replies.find(({ answer }) => heldAt(answer, revision) && !isSame(answer, one.answer));
		if (other) {
			const message = t(
				'The value of {0} at revision {1} differs between {2} and {3}.',
				key,
				revision,
				one.endpoint,
				other.endpoint,
			);
			return [{ about: 'data', message }];
		}
	}
	return [];
}

/** A value has held since its last change. Of a missing key, only the present is known. */
function heldAt({ revision, changedAt = revision }: SeenValue, wanted: number): boolean {
	return changedAt <= wanted && wanted <= revision;
}

function isSame({ value: one }: SeenValue, { value: other }: SeenValue): boolean {
	return one && other ? Buffer.compare(one, other) === 0 : one === other;
}
