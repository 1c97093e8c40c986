import { check } from '../../engine/check.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import { diskLabel, diskSubject } from '../analysis/disks.ts';
import { parseVersion } from '../../base/version.ts';
import { t } from '../../base/localize.ts';

/**
 * Up to 3.5, etcd reads its membership from the v2 store, from 3.6 on from the database. Bugs in 3.5 let the two
 * diverge: after the upgrade, removed members reappear, or a voter is a learner again.
 */
export default check({
	id: 'disk/member-stores-differ',
	title: 'Member lists of v2 store and database differ',
	remedy:
		'Before you upgrade to 3.6, update every member to the latest 3.5 patch release, which fixes the lists at startup. Restart one member at a time, and only while the cluster tolerates a failure.',
	// Source: pull requests 20387, 20793 and 20995 of etcd
	severity: 'error',
	needs: ['disks'],
	*run({ disks }) {
		const meant = disks.filter(isBefore36);
		if (meant.length === 0) {
			yield { notApplicable: t('No raft snapshot files from etcd 3.5 or earlier found.') };
		}
		for (const disk of meant) {
			if (!disk.snap?.v2) {
				yield { unknown: t('{0}: the v2 store cannot be decoded.', diskLabel(disk)), missing: ['disks'] };
			} else if ((disk.log?.lastChangeIndex ?? 0) > disk.snap.index) {
				yield {
					unknown: t('{0}: the membership changed after the last raft snapshot file.', diskLabel(disk)),
					missing: ['disks'],
				};
			} else {
				for (const message of differencesOf(disk)) {
					yield { message: `${diskLabel(disk)}: ${message}`, subject: diskSubject(disk) };
				}
			}
		}
	},
});

function isBefore36({ database, snap }: MemberDisk): boolean {
	const version = parseVersion(database?.clusterVersion ?? '');
	return snap !== undefined && version !== undefined && version.minor < 6;
}

function* differencesOf({ snap, database }: MemberDisk): Generator<string> {
	const old = new Map((snap?.v2?.members ?? []).map(member => [member.id, member]));
	for (const { id, isLearner } of database?.members ?? []) {
		const before = old.get(id);
		if (!before) {
			yield t('member {0} is in the database but not in the v2 store: it would reappear in 3.6.', id);
		} else if (isLearner && !before.isLearner) {
			yield t('member {0} is a voter in the v2 store but a learner in the database: 3.6 would not count its vote.', id);
		}
		old.delete(id);
	}
	for (const id of old.keys()) {
		yield t('member {0} is in the v2 store but not in the database: it would be missing in 3.6.', id);
	}
}
