import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { unasked } from '../../analysis/cluster.ts';
import { quotasOf } from '../../analysis/quotas.ts';
import { raisedQuotaOf } from '../../analysis/quota-proposal.ts';
import { t } from '../../../base/localize.ts';

/** The smallest quota applies to the whole cluster: the first member that reaches its quota stops all writes. */
export default check({
	id: 'etcd/quotas-differ',
	title: 'Members have different space quotas',
	remedy: 'Set --quota-backend-bytes to the same value on every member.',
	needsRestart: true,
	severity: 'error',
	needs: ['statuses'],
	helps: ['metrics', 'memberLists'],
	*run(facts) {
		const quotas = yield* quotasOf(facts);
		yield* unasked(facts, 'statuses');
		const [smallest] = quotas.toSorted(([, a], [, b]) => a - b);
		if (smallest && new Set(quotas.map(([, quota]) => quota)).size > 1) {
			const each = quotas.map(([reply, quota]) => `${reply.memberName ?? reply.endpoint} ${sizeOf(quota)}`);
			yield {
				message: t('The space quotas differ: {0}.', each.join(', ')),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['quota-backend-bytes'], smallest[0]),
				...raisedQuotaOf(facts, smallest[1]),
			};
		}
	},
});

function sizeOf(quota: number): string {
	return quota < 0 ? t('none') : formatBytes(quota);
}
