import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { formatDuration } from '../../../base/duration.ts';
import { answersOf, answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/**
 * Reading one key takes milliseconds. A serializable read uses only the member, a linearizable read also its leader.
 * Comparing them shows whether the member or its connection to the leader is slow.
 */
export default check({
	id: 'etcd/slow-read',
	title: 'Reads from a member are slow',
	remedy: 'Check for CPU starvation, a slow disk, very large requests, or a slow network path to the member.',
	severity: 'warning',
	symptomOf: ['outage', 'delay', 'waiting', 'load'],
	needs: [],
	helps: ['serializableReads', 'linearizableReads'],
	params: {
		warnMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'Maximum time to read one key, the fastest of three reads',
			source: 'Quorum default: twice the 500 ms after which etcd asks its leader again',
		},
	},
	*run({ serializableReads, linearizableReads }, { warnMs }) {
		const linear = yield* answered(linearizableReads, 'linearizableReads');
		for (const reply of yield* answered(serializableReads, 'serializableReads')) {
			if (reply.answer.tookMs > warnMs) {
				yield {
					message: t('A serializable read from {0} took {1}.', labelOf(reply), formatDuration(reply.answer.tookMs)),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
		const slowAlone = new Set(
			answersOf(serializableReads)
				.filter(({ answer }) => answer.tookMs > warnMs)
				.map(({ endpoint }) => endpoint),
		);
		for (const reply of linear.filter(each => each.answer.tookMs > warnMs && !slowAlone.has(each.endpoint))) {
			yield {
				message: t('A linearizable read from {0} took {1}.', labelOf(reply), formatDuration(reply.answer.tookMs)),
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['heartbeat-interval', 'data-dir'], reply),
			};
		}
	},
});
