import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { Member } from '../../model/facts.ts';
import { answersOf, dataStateOf, isAssessed, type Assessment } from './assessment.ts';
import { isHostOf } from './stored-members.ts';

/** A host or voter whose data is not known. */
export interface Unread {
	readonly name: string;
	readonly reason: string;
	/** The host or its etcd responds, so its data can probably be read. */
	readonly responds: boolean;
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
	const hasAnswered = ({ clientUrls }: Member) => answers.some(({ url }) => clientUrls.includes(url));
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
		const responds = isAssessed(each) || each.responds || members.some(one => isHostOf(each, one) && hasAnswered(one));
		return data.kind === 'unknown'
			? [{ name: each.host.name, reason: data.reason, responds, isLost: each.host.isLost ?? isCopied(each) }]
			: [];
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
			reason: forFrontEnd({
				commandLine: t(
					'No host of the hosts file is known to be this voter ({0}). Add its host.',
					member.peerUrls.join(', '),
				),
				editor: t('None of the hosts is known to be this voter ({0}). Add its host.', member.peerUrls.join(', ')),
			}),
			responds: hasAnswered(member),
			isLost: nameless.length >= voters.length,
		})),
	];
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
