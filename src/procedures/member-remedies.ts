import { t } from '../base/localize.ts';
import { inWords } from './in-words.ts';
import { recover } from './recover.ts';
import { byInstallation, composed, discarding, onlyIf, unlessManaged, type Remedy } from './remedy.ts';
import { addMember, replaceMember } from './replace-member.ts';
import { noPlanText } from './stateful-set.ts';
import { anyTarget } from './target.ts';

// A remedy first says what is harmless. A part that discards data follows, with its condition in `onlyIf`.

export const howToReplace = byInstallation({
	usual: discarding(
		unlessManaged(
			'To replace the member, run `quorum member replace NAME`. Its plan moves the data directory aside.',
			at => t('To replace the member NAME: {0}', inWords(replaceMember(at, anyTarget()))),
		),
	),
	statefulSet: noPlanText,
});

/** For a member that was removed. */
export const howToRejoin = byInstallation({
	usual: discarding(
		unlessManaged(
			'To use a removed member again, move its data directory aside, and run `quorum member add NAME PEER-URL`.',
			at => t('To use the removed member NAME again: {0}', inWords(addMember(at, anyTarget()))),
		),
	),
	statefulSet: noPlanText,
});

export const howToGrow = byInstallation({
	usual: unlessManaged(
		'To add a member, run `quorum member add NAME PEER-URL`.',
		'To add a member, join another control plane node, which adds its member by itself.',
	),
	statefulSet: noPlanText,
});

export const howToRemove = byInstallation({
	usual: discarding('To remove a member, run `quorum member remove ID`.'),
	statefulSet: noPlanText,
});

/** For a member that still runs. Its node would bring it back. */
export const howToShrink = byInstallation({
	usual: unlessManaged(
		howToRemove,
		discarding(
			'To remove a member, take its node out of the control plane as the vendor describes. Continue only if the other members have quorum.',
		),
	),
	statefulSet: noPlanText,
});

export const howToRecover = byInstallation({
	usual: at => t('To recover the cluster: {0}', inWords(recover(at))),
	statefulSet: noPlanText,
});

/** For a member whose machine may no longer exist. */
export const removeIfGone = onlyIf('Continue only if the machine of that member is gone for good.', howToRemove);

/** For a member that is down for a reason that is not known. */
export const replaceIfLost = onlyIf(
	'Continue only if the member cannot start because its data is lost or damaged.',
	howToReplace,
);

const keepFiles = composed(
	'Keep these files. If the other members have no quorum, compare the data of all members first.',
	howToRecover,
);

/** For a member whose files were read, and are damaged. */
export const replaceOrRecover = composed(keepFiles, howToReplace);

/** For a member whose log calls its files damaged. */
export const replaceIfDamaged = composed(
	keepFiles,
	onlyIf(
		'Read the data directory of the member with `quorum inspect`. Continue only if that finds the damage, too, or if each start ends with this error on a disk that works.',
		howToReplace,
	),
);

/** For members with different data. */
export const replaceWrongSide = composed(
	byInstallation({
		usual:
			'Save a snapshot of each side with `quorum snapshot save --member NAME`: the majority may be the side that lost data.',
		statefulSet: 'Save a snapshot of each side: the majority may be the side that lost data.',
	}),
	onlyIf(
		'Compare them with `quorum inspect PATH diff OTHER`. Continue only for a member whose data is wrong, one at a time.',
		howToReplace,
	),
);

/** For the alarm NOSPACE. The plan needs a direct connection to etcd. */
export function freeSpace(byPlan: Remedy): Remedy {
	return byInstallation({
		usual: byPlan,
		statefulSet:
			'Save a snapshot. Then use etcdctl in the pods to compact, to defragment one member at a time, and to disarm the alarm. Compaction permanently deletes older values of keys.',
		talos:
			'Save a snapshot with `talosctl --nodes=NODE etcd snapshot FILE`. Run `talosctl --nodes=NODE etcd defrag` on one node at a time, and then `talosctl --nodes=NODE etcd alarm disarm`. If all data is in use, first raise quota-backend-bytes in cluster.etcd.extraArgs of each control plane node, and apply it with `talosctl --nodes=NODE reboot`, one node at a time.',
	});
}

/** What the plan for a defragmentation does. */
export const defragmentInSet = composed(
	'Use etcdctl in the pods to defragment one member at a time, the leader last, and only while all voters are healthy. Each member blocks requests meanwhile.',
);

/** For a member that has logged its removal, which only the member list can confirm. */
export const keepAndRejoin = composed(
	'Keep its data, and look for it in the member list of the other members. If it is still there, it was not removed: etcd also logs this if a proxy refuses its peer connections with 403, so check HTTP_PROXY and NO_PROXY.',
	'If it is not in the list, keep it stopped: if another member was started with --force-new-cluster, only this one may have all data. Compare with a snapshot of the cluster: `quorum inspect PATH diff OTHER`.',
	howToRejoin,
);

/** For advice to promote a learner. */
export function promote(byPlan: Remedy): Remedy {
	const bySelf = composed(
		'This installation promotes a learner when it has caught up. If it does not, read its log, and check its network.',
	);
	return byInstallation({
		usual: unlessManaged(byPlan, bySelf),
		statefulSet: composed('Promote it once it is in sync.', noPlanText),
	});
}
