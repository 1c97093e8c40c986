import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { Member } from '../../model/facts.ts';
import { quorumOf } from '../../model/members.ts';
import { answersOf, dataStateOf, hasNoMember, isAssessed, type Assessment } from './assessment.ts';
import { isHostOf } from './stored-members.ts';

/** A host or voter whose data is not known. */
export interface Unread {
	readonly name: string;
	readonly reason: string;
	/** The host or its etcd responds, so its data can probably be read. */
	readonly responds: boolean;
	/** It counts as responding, but nothing there can be read: its SSH port refuses, or its data directory is empty. */
	readonly mayBeLost?: boolean;
	/** The user has given up its data, or supplied a copy instead. */
	readonly isLost: boolean;
}

/** Voters on which no plan can stop etcd, because no SSH host is known to be theirs. */
export function unlistedOf(assessments: readonly Assessment[], members: readonly Member[]): Member[] {
	return members
		.filter(member => !member.isLearner && !assessments.some(each => 'ssh' in each.host && isHostOf(each, member)))
		.map(member => ({ ...member, name: member.name || member.id }));
}

export function unreadOf(assessments: readonly Assessment[], members: readonly Member[]): Unread[] {
	const answers = answersOf(assessments);
	const openPeers = assessments.filter(isAssessed).flatMap(each => each.openPeers ?? []);
	const hasAnswered = ({ clientUrls, peerUrls }: Member): boolean =>
		answers.some(({ url }) => clientUrls.includes(url)) || peerUrls.some(url => openPeers.includes(url));
	const withOpenPeer = (reason: string, own: readonly Member[]): string => {
		const url = own.flatMap(({ peerUrls }) => peerUrls).find(each => openPeers.includes(each));
		return url === undefined ? reason : `${reason.replace(/\.?$/, '.')} ${t('etcd runs there: {0} responds.', url)}`;
	};
	const isRead = (member: Member) =>
		assessments.some(each => dataStateOf(each).kind === 'read' && isHostOf(each, member));
	// The user has added a copy of its files. Without a name, that is certain only if the files of all members were read.
	const isCopied = (each: Assessment) => {
		const own = members.filter(member => isHostOf(each, member));
		return (
			members.length > 0 &&
			(own.length > 0 ? own : members).every(isRead) &&
			assessments.some(({ host }) => 'folder' in host)
		);
	};
	const hosts = assessments.flatMap((each): Unread[] => {
		const data = dataStateOf(each);
		if (data.kind !== 'unknown') {
			return [];
		}
		const own = members.filter(member => isHostOf(each, member));
		const responds = isAssessed(each) || each.responds === true || own.some(hasAnswered);
		const onlyRefuses = !responds && !isAssessed(each) && each.refuses === true;
		return [
			{
				name: each.host.name,
				reason: withOpenPeer(data.reason, own),
				responds: responds || onlyRefuses,
				...(onlyRefuses && { mayBeLost: true }),
				isLost: each.host.isLost ?? isCopied(each),
			},
		];
	});
	const voters = unlistedOf(assessments, members).filter(member => !assessments.some(each => isHostOf(each, member)));
	// A host that cannot be read does not show which member it is.
	const nameless = assessments.filter(
		each => 'ssh' in each.host && each.host.isLost && !members.some(member => isHostOf(each, member)),
	);
	return [
		...hosts,
		...voters.map(member => ({
			name: member.name,
			reason: withOpenPeer(
				forFrontEnd({
					commandLine: t(
						'No host of the hosts file is known to be this voter ({0}). Add its host.',
						member.peerUrls.join(', '),
					),
					editor: t('None of the hosts is known to be this voter ({0}). Add its host.', member.peerUrls.join(', ')),
				}),
				[member],
			),
			responds: hasAnswered(member),
			isLost: nameless.length >= voters.length,
		})),
	];
}

/**
 * A majority rarely loses its data at once. Disks that are not mounted look the same, and have the latest writes. `members` are
 * those of a database that is left.
 */
export function emptyMajorityOf(assessments: readonly Assessment[], members: readonly Member[]): Unread[] {
	const voters = members.filter(({ isLearner }) => !isLearner);
	const empty = assessments
		.filter(isAssessed)
		.filter(({ look }) => !look?.state || !hasNoMember(look.state))
		.filter(each => dataStateOf(each).kind === 'none' && voters.some(member => isHostOf(each, member)));
	const reason = t('Its data directory is empty, like those of most voters. Check that its disk is mounted.');
	return voters.length > 0 && empty.length >= quorumOf(voters.length)
		? empty
				.filter(({ host }) => !host.isLost)
				.map(({ host }) => ({ name: host.name, reason, responds: true, mayBeLost: true, isLost: false }))
		: [];
}

/** Why methods are not offered, and how to get them. */
export function withheldText(unread: readonly Unread[]): string {
	const names = unread.map(({ name }) => name);
	return forFrontEnd({
		commandLine: t(
			'The data of {0} is not known, and a recovery could discard it. Make it readable: correct the hosts file, or add a copy of the data directory as "folder". Only if it is gone for good, add: {1}',
			names.join(', '),
			shellCommand(names.flatMap(name => ['--lost', name])),
		),
		editor: t('The data of {0} is not known, and a recovery could discard it.', names.join(', ')),
	});
}
