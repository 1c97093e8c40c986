import { hostOf, isLoopback } from '../../../base/hosts.ts';
import { currentMembers, isStarted } from '../../../etcd/analysis/cluster.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { attendanceOf, votersOf } from '../../../etcd/analysis/quorum.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import { listLinksOf } from '../../../engine/component.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step } from '../../../model/action.ts';
import type { ComponentSpec, Facts, Member } from '../../../model/facts.ts';
import { sameUrl } from '../../../model/members.ts';
import { exceptOthersDown, findingsOfMember } from '../../../etcd/analysis/names.ts';
import { listedMember } from '../../../etcd/analysis/votes.ts';
import { diagnoseMembers } from '../../../etcd/steps/host-steps.ts';
import { joinFlags } from '../../../etcd/steps/member-steps.ts';
import { etcdctl, quorum, respondingVoters, saveSnapshot, start } from '../../../etcd/steps/steps.ts';
import { failedReplies } from '../../../model/reply.ts';
import { findStrangers } from './own-cluster.ts';

/**
 * A member was added, but has never joined. A new voter counts for quorum at once, so a cluster of one stops until the
 * second member runs.
 */
export default cause({
	id: 'etcd/member-never-started',
	title: 'New member has not joined',
	isProved: true,
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['manifests', 'peerConnections'],
	explains: [...outageSymptoms, 'etcd/member-not-started', 'etcd/even-member-count', 'etcd/too-many-members'],
	*find(facts, findings) {
		const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
		const added = currentMembers(facts).filter(member => !isStarted(member));
		const attendance = attendanceOf(votersOf(facts));
		// The list has no client URL of a new member, so the endpoint of no member can be its one.
		const unlisted = failedReplies(facts.statuses).filter(({ memberId }) => memberId === undefined);
		const own = unlisted.length <= added.length ? unlisted : [];
		const loops = findings.filter(({ check }) => check === 'etcd/member-crash-loop');
		// A start does not cure one that has formed a cluster of its own.
		const strangers = findStrangers(facts).map(({ place }) => place.id);
		for (const listed of added.filter(({ id }) => !strangers.includes(id))) {
			const { id, peerUrls, isLearner } = listed;
			const named = listedMember(listed);
			const isRemote = !isLoopback(named.endpoint);
			const member = isRemote ? { ...named, name: hostOf(named.endpoint) } : named;
			const crashes = [{ memberId: id, endpoint: member.endpoint }, ...(added.length === 1 ? own : [])].flatMap(each =>
				findingsOfMember(loops, each),
			);
			const isCrashing = crashes.length > 0;
			const others = currentMembers(facts).filter(each => each.id !== id);
			const file = facts.manifests?.find(({ flags }) =>
				flags['initial-advertise-peer-urls']?.split(',').some(url => peerUrls.some(own => sameUrl(own, url))),
			);
			const mistake = file && findJoinMistake(file, currentMembers(facts));
			const starting = start([member], describeStart(file?.memberName !== undefined, isLost), {
				setFlags: joinFlags({ name: file?.memberName ?? 'NAME', peerUrls }, others),
			});
			const fix = isCrashing
				? [diagnoseMembers(t('Find out why the new member exits at each start.'), [member]), starting]
				: [starting, ...(isRemote ? [diagnoseMembers(t('If it exits at startup, find out why.'), [member])] : [])];
			const voters = respondingVoters(facts);
			const text = t('Only if the new member is not wanted, remove it instead.');
			const removal = manual(text, {
				calls: [quorum(voters, 'member', 'remove', id)],
				byHand: [manual(text, { calls: [etcdctl(voters.at(-1), 'member', 'remove', id)] })],
			});
			// If more voters are missing, starting this one does not restore quorum.
			const isDecisive = !isLearner && attendance.possible + added.length >= attendance.quorum;
			yield {
				variant: {
					id: 'etcd/member-never-started',
					title: isCrashing ? t('New member exits at each start') : t('New member has not joined'),
				},
				because: mistake
					? t('the new member {0} cannot join: {1}', file.memberName ?? peerUrls.join(','), mistake)
					: isCrashing
						? t('the new member {0} exits at each start, and has never joined', peerUrls.join(','))
						: t('the new member {0} has never joined', peerUrls.join(',')),
				evidence: [
					...crashes.map(({ message }) => message),
					...(isLearner ? [] : [t('It has counted toward quorum since `etcdctl member add`.')]),
				],
				action: [...fix, ...(isLost ? undoByForce(listed, others, facts) : [removal])],
				breaks: listLinksOf([listed]),
				reliesOn: { silent: [{ memberId: id, endpoint: member.endpoint }] },
				impact: isLearner ? 'load' : isLost && isDecisive ? 'outage' : 'redundancy',
				anchor: etcdFlagAnchor(['initial-cluster'], file),
				explains: isDecisive
					? exceptOthersDown(findings, [{ memberId: id, endpoint: member.endpoint }, ...own])
					: findings.filter(({ subject }) => subject.kind === 'member' && subject.id === id),
			};
		}
	},
});

function describeStart(isNamed: boolean, isLost: boolean): string {
	if (isNamed) {
		return isLost
			? t('Start the new member, because it cannot be removed without quorum.')
			: t('Start the new member.');
	}
	return isLost
		? t('Replace NAME with its --name. Start the new member, because it cannot be removed without quorum.')
		: t('Replace NAME with its --name. Start the new member.');
}

/** etcd compares --initial-cluster with the member list. Two URLs can resolve to one address, so only the count is certain. */
function findJoinMistake({ flags }: ComponentSpec, members: readonly Member[]): string | undefined {
	const list = flags['initial-cluster'] ?? '';
	const names = new Set(list.split(',').flatMap(entry => (entry.includes('=') ? [entry.split('=')[0]] : [])));
	return names.size === 0 || names.size === members.length || /[${}<>]/.test(list)
		? undefined
		: t('the cluster has {0} {0|member|members}, but its --initial-cluster has {1}', members.length, names.size);
}

/** A formerly single member has every acknowledged write. With more members, another one can have later writes. */
function undoByForce(added: Member, others: readonly Member[], facts: Pick<Facts, 'statuses' | 'now'>): Step[] {
	const kept = respondingVoters(facts).find(({ id }) => id === others[0]?.id);
	if (!kept || others.length > 1 || added.isLearner) {
		return [];
	}
	const text = t(
		'Only if the new member cannot start, for example because its peer URL is wrong: save this snapshot, restart etcd on {0} with `--force-new-cluster`, then remove that flag and restart it again.',
		kept.name,
	);
	const intent = { to: 'rebuild', lead: t('Do this only if the new member cannot start.') } as const;
	return [manual(text, { members: [kept], calls: saveSnapshot(kept, facts.now).calls, intent })];
}
