import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import { explainFailures } from '../../../etcd/analysis/request-explanations.ts';
import type { CheckId } from '../../../model/check-ids.ts';

/** With one of these, the failures are a symptom of a fault that another cause names. */
const faults: readonly CheckId[] = [
	...outageSymptoms.filter(
		id =>
			!['etcd/requests-failing', 'etcd/slow-requests', 'etcd/proposals-failing', 'etcd/read-indexes-failing'].includes(
				id,
			),
	),
	'etcd/alarm-nospace',
	'etcd/alarm-corrupt',
	'etcd/slow-wal-fsync',
	'etcd/one-slow-disk',
	'etcd/defragmentation-running',
];

/** Requests fail in a member, and no other cause shows why. */
export default cause({
	id: 'etcd/requests-fail',
	title: 'Client requests are failing',
	needs: ['metrics'],
	explains: ['etcd/requests-failing', ...faults],
	isFallback: true,
	find: (facts, findings) =>
		findings.some(({ check, severity }) => faults.includes(check) && severity !== 'info')
			? []
			: explainFailures(facts, findings),
});
