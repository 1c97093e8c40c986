import { check } from '../../engine/check.ts';
import type { StoredDatabase } from '../../model/disk-facts.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/**
 * etcd updates raft's list of voters and the member list together. If they differ, raft counts a vote of a member that
 * does not exist, or ignores the vote of one that does.
 */
export default check({
	id: 'disk/membership-inconsistent',
	title: 'Raft voters and the member list differ',
	remedy:
		'Do not start a cluster from these files until you know the cause. Another member or a snapshot may be intact.',
	severity: 'error',
	guards: 'identity',
	needs: ['disks'],
	*run({ disks }) {
		const seen = yield* withDatabase(disks);
		const telling = seen.filter(({ database }) => database.confState !== undefined);
		if (seen.length > 0 && telling.length === 0) {
			yield { notApplicable: t('Before version 3.5, etcd does not store the raft voters in the database.') };
		}
		for (const disk of telling.filter(({ database, log }) => log || !isOfRestoredCluster(database))) {
			for (const message of differencesOf(disk.database)) {
				yield { message: `${diskLabel(disk)}: ${message}`, subject: diskSubject(disk) };
			}
		}
	},
});

/** A restore keeps the old voters in the database until the members change. Only the log has the new ones. */
function isOfRestoredCluster({ confState, members }: StoredDatabase): boolean {
	return members.length > 0 && !members.some(({ id }) => confState?.voters.includes(id));
}

function* differencesOf({ confState, members }: StoredDatabase): Generator<string> {
	const { voters = [], learners = [] } = confState ?? {};
	const ids = new Set(members.map(({ id }) => id));
	for (const id of [...voters, ...learners].filter(each => !ids.has(each))) {
		yield t('raft counts {0}, which is not in the member list.', id);
	}
	for (const { id, isLearner } of members) {
		if (!voters.includes(id) && !learners.includes(id)) {
			yield t('member {0} is not in the raft configuration.', id);
		} else if (isLearner === voters.includes(id)) {
			yield isLearner
				? t('member {0} is a learner, but raft counts its vote.', id)
				: t('member {0} is a voter, but raft does not count its vote.', id);
		}
	}
}
