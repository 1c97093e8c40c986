import { findingsAbout, nameOf } from '../analysis/names.ts';
import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { outageSymptoms } from '../analysis/symptoms.ts';
import { whoIs } from '../analysis/alarms.ts';
import { cause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';

const sources = ['etcd/data-differs', 'etcd/alarm-corrupt', 'etcd/revision-diverges'];

/** A member with different data returns different results. When etcd detects it, it rejects all requests. */
export default cause({
	id: 'etcd/data-corrupt',
	title: 'Data of a member is corrupt',
	needs: [],
	uses: ['statuses', 'memberLists'],
	explains: [...sources, ...outageSymptoms, 'etcd/database-sizes-differ'],
	*find({ statuses = [], memberLists = [] }, findings) {
		const seen = findings.filter(({ check }) => sources.includes(check));
		const ids = new Set(seen.flatMap(({ subject }) => (subject.kind === 'member' && subject.id ? [subject.id] : [])));
		const isRefused = seen.some(({ check }) => check === 'etcd/alarm-corrupt');
		for (const id of [...ids].filter(each => each !== '0')) {
			const who = whoIs(id, { statuses, memberLists });
			const name = nameOf(who) || id;
			yield {
				because: t('{0} has other data than the majority', name),
				evidence: seen
					.filter(({ subject }) => subject.kind === 'member' && subject.id === id)
					.map(({ message }) => message),
				action: t(
					'Save a snapshot of {0} and of another member: if the others lost their data before, only {0} has it. Otherwise, replace {0}: `etcdctl member remove {1}`, delete its data directory, `etcdctl member add`.',
					name,
					id,
				),
				// Until then, clients of this member read and write other data.
				impact: isRefused ? 'outage' : 'writes',
				anchor: etcdFlagAnchor(['data-dir'], who),
				explains: isRefused ? findings : findingsAbout(findings, [who]),
			};
		}
	},
});
