import { currentMembers, isLeftover, labelOfMember, ofCluster } from '../../../etcd/analysis/cluster.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { isLoopback, isUnspecified } from '../../../base/hosts.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import type { Member, Status } from '../../../model/facts.ts';
import { sameUrl } from '../../../model/members.ts';
import { answersOf, failedReplies, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { listedMember } from '../../../etcd/analysis/votes.ts';
import { swappedMembers } from '../../../etcd/analysis/swapped-members.ts';
import { compareData, inspectData, replaceByHand, type MemberFacts } from '../../../etcd/steps/member-steps.ts';
import { respondingVoters, start, stop } from '../../../etcd/steps/steps.ts';
import type { Step } from '../../../model/action.ts';

/**
 * Two processes have the same member ID, because one started with a copy of the data directory, such as from a cloned
 * machine. The last one that started sets the name and client URLs of both in the member list.
 */
export default cause({
	id: 'etcd/copied-data',
	title: 'Member was started with the data directory of another member',
	isProved: true,
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['manifests', 'metrics', 'peerConnections'],
	explains: [
		...outageSymptoms,
		'etcd/member-name-ambiguous',
		'etcd/endpoint-not-advertised',
		'etcd/advertised-url-unusable',
	],
	*find(facts, findings) {
		const swapped = swappedMembers(facts).flatMap(({ moved, other }) => [moved.id, other.id]);
		const members = currentMembers(facts).filter(member => !isLeftover(member, facts) && !swapped.includes(member.id));
		const alive = answersOf(ofCluster(facts.statuses, facts.statuses));
		for (const lost of members.filter(({ id }) => alive.every(({ answer }) => answer.memberId !== id))) {
			const source = members.find(other => other.id !== lost.id && isCopied(other, lost, alive));
			if (source) {
				yield {
					because: t('{0} was started with the data directory of another member', lost.name),
					evidence: [
						t(
							'{0} is also the address of the member {1}, which has another peer URL.',
							lost.clientUrls.join(','),
							source.id,
						),
					],
					action: actionOf(lost, source, facts),
					reliesOn: { silent: [{ memberId: lost.id, endpoint: '' }] },
					impact: 'redundancy',
					anchor: etcdFlagAnchor(['data-dir'], { memberName: lost.name }),
					explains: findingsAbout(findings, [
						...[lost, source].map(({ id, clientUrls: [endpoint = ''] }) => ({ memberId: id, endpoint })),
						// The member list no longer contains the address of the original member.
						...failedReplies(facts.statuses).filter(({ memberId }) => memberId === undefined),
					]),
				};
			}
		}
	},
});

/** Whether a running member has taken the name and address of the lost one, or responds at the address of the lost one. */
function isCopied(other: Member, lost: Member, alive: readonly Answered<Status>[]): boolean {
	const own = alive.filter(({ answer }) => answer.memberId === other.id);
	const has = (member: Member, url: string) => member.clientUrls.some(each => sameUrl(each, url));
	return (
		(own.length > 0 && other.name === lost.name && other.clientUrls.some(url => has(lost, url))) ||
		own.some(({ endpoint }) => has(lost, endpoint) && !has(other, endpoint) && canLeadTo(lost, endpoint))
	);
}

/** A local address leads to the member on the machine that asks, whichever member advertises it. */
function canLeadTo({ peerUrls }: Member, endpoint: string): boolean {
	return !(isLoopback(endpoint) || isUnspecified(endpoint)) || peerUrls.some(url => isLoopback(url));
}

/**
 * Observed: the leader takes what the copy has confirmed for the progress of the source, which then panics at each start
 * until there is a new term. The start also makes the source publish its own name and client URLs again.
 */
function actionOf(lost: Member, source: Member, facts: MemberFacts): Step[] {
	// Both members can have the same name and client URLs in the list.
	const copy = { ...listedMember(lost), name: labelOfMember(lost) };
	const [peerUrl = ''] = source.peerUrls;
	const original = { id: source.id, name: t('the member at {0}', peerUrl), endpoint: peerUrl };
	const asked = respondingVoters(facts).findLast(({ id }) => id !== source.id);
	const restarted = asked ? [original, asked] : [original];
	// With swapped directories, the start would bring up the member that a later step removes.
	const check = t(
		'Continue only if the data of {0} has the member ID {1}. If it has {2}, the two data directories are swapped: stop both members, swap the directories back, and start both. Reads and writes can fail until then.',
		original.name,
		source.id,
		lost.id,
	);
	return [
		inspectData(original, facts, check),
		stop([copy, ...restarted]),
		start(restarted, t('Start {0} again with the existing data.', namesOf(restarted.map(({ name }) => name)))),
		compareData(copy, asked, facts),
		...replaceByHand(lost, facts, asked, copy),
	];
}
