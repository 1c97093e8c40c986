import { currentMembers, isStarted, withoutStrangers } from '../../../etcd/analysis/cluster.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { attendanceOf, votersOf } from '../../../etcd/analysis/quorum.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import type { Proposed } from '../../../engine/candidate.ts';
import { cause } from '../../../engine/cause.ts';
import { clusterIdOf, sameUrl } from '../../../model/members.ts';
import type { Finding } from '../../../model/finding.ts';
import type { Facts, From, Member } from '../../../model/facts.ts';
import { answersOf, failedReplies } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { listedMember } from '../../../etcd/analysis/votes.ts';
import {
	compareAllHosts,
	contentsInWords,
	hasMoreData,
	joinAgain,
	othersThan,
	stopAndReplace,
	type MemberFacts,
} from '../../../etcd/steps/member-steps.ts';
import { manual, type Step, type StepMember } from '../../../model/action.ts';
import { keepOneMember } from '../../../etcd/steps/keep-one-member.ts';
import { replaceTogether } from '../../../etcd/steps/replace-together.ts';
import { awaitVoters, respondingVoters, saveSnapshot } from '../../../etcd/steps/steps.ts';
import { contentsAt } from '../../../etcd/analysis/copies/contents.ts';

/**
 * A member was started from a snapshot, or with an empty data directory and `--initial-cluster-state=new`. It creates its
 * own cluster or waits for one. While it waits, only its peer port responds.
 */
export default cause({
	id: 'etcd/own-cluster',
	title: 'Member has started a cluster of its own',
	isProved: true,
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['peerConnections', 'metrics', 'manifests'],
	explains: [
		...outageSymptoms,
		'etcd/cluster-ids-differ',
		'etcd/member-lists-differ',
		'etcd/member-not-started',
		'etcd/endpoint-not-advertised',
		'etcd/data-differs',
		'etcd/revision-diverges',
	],
	*find(facts, findings) {
		const judged = clusterIdOf(facts);
		const all = findStrangers(facts);
		for (const stranger of all.filter(({ place }) => !isStarted(place))) {
			yield explainNewMember(stranger, facts, findings);
		}
		const strangers = all.filter(({ place }) => isStarted(place));
		const places = [...new Set(strangers.map(({ place }) => place))];
		const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
		const impact = isLost && places.some(({ isLearner }) => !isLearner) ? 'outage' : 'redundancy';
		if (places.length > 1) {
			const about = strangers.flatMap(({ from, place }) => [from, { ...from, memberId: place.id }]);
			yield {
				because: t('{0} belong to other clusters', namesOf(places.map(({ name, id }) => name || id))),
				evidence: contentsInWords([...places.map(listedMember), ...respondingVoters(facts).slice(-1)], facts),
				action: replaceTogether(places, facts, false),
				impact,
				anchor: etcdFlagAnchor(['initial-cluster-state', 'initial-cluster']),
				explains: findingsAbout(findings, about),
			};
			return;
		}
		for (const { from, clusterId, place } of strangers) {
			const name = place.name || nameOf(from);
			const member = { ...listedMember(place), endpoint: from.endpoint };
			const others = othersThan(member, facts);
			// A member that was forced into a new cluster keeps its data.
			const hasData = others.every(other => revisionAt(other.endpoint, facts) <= revisionAt(member.endpoint, facts));
			const started = hasData
				? t('{0} has started a cluster of its own', name)
				: t('{0} has started a new, empty cluster', name);
			yield {
				about: name,
				because: clusterId === judged ? started : t('{0} belongs to another cluster', name),
				evidence: [
					clusterId === judged
						? t('{0} lists only itself as a member and accepts writes, which the other members do not get.', name)
						: t('{0} responds with cluster ID {1}; the other members have {2}.', name, clusterId, judged),
					...contentsInWords([member, ...others.slice(-1)], facts),
				],
				action: actionOf(place, member, facts),
				impact,
				anchor: etcdFlagAnchor(['initial-cluster-state', 'initial-cluster'], { memberName: name }),
				explains: findingsAbout(findings, [
					{ ...from, memberId: place.id },
					from,
					// After a restore, the member list does not contain the client URL of a member that has not joined.
					...failedReplies(facts.statuses).filter(
						({ memberId }) => memberId === undefined && place.clientUrls.length === 0,
					),
				]),
			};
		}
	},
});

interface Stranger {
	readonly from: From;
	readonly clusterId: string;
	/** Its entry in the member list of the cluster. */
	readonly place: Member;
}

type StrangerFacts = Pick<Facts, 'statuses' | 'memberLists'> & Partial<Pick<Facts, 'peerConnections'>>;

/** The listed members that respond for another cluster. An endpoint that is not listed simply belongs to another one. */
export function findStrangers(facts: StrangerFacts): Stranger[] {
	const judged = clusterIdOf(facts);
	return (judged === '' ? [] : strangersIn(facts, judged)).flatMap(({ from, clusterId }) => {
		const place = currentMembers(facts).find(
			({ id, clientUrls }) => id === from.memberId || clientUrls.some(url => sameUrl(url, from.endpoint)),
		);
		return place ? [{ from, clusterId, place }] : [];
	});
}

/** After `member add`, etcd must start with the state `existing`. Its data directory keeps the cluster ID of its first start. */
function explainNewMember(
	{ from, clusterId, place }: Stranger,
	facts: MemberFacts,
	findings: readonly Finding[],
): Proposed {
	const url = place.peerUrls.join(',');
	const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
	const { possible, quorum } = attendanceOf(votersOf(facts));
	const isDecisive = isLost && !place.isLearner && possible + 1 >= quorum;
	// The list has no client URL of a new member, so the endpoint of no member can be its one.
	const unlisted = failedReplies(facts.statuses).filter(({ memberId }) => memberId === undefined);
	const about = findingsAbout(findings, [{ ...from, memberId: place.id }, from, ...unlisted]);
	return {
		because: t('the new member {0} has started a cluster of its own instead of joining', url),
		evidence: [t('{0} responds with cluster ID {1}; the other members have {2}.', url, clusterId, clusterIdOf(facts))],
		action: joinAgain(place, facts),
		impact: place.isLearner ? 'load' : isDecisive ? 'outage' : 'redundancy',
		anchor: etcdFlagAnchor(['initial-cluster-state', 'initial-cluster']),
		explains:
			isDecisive || !isLost
				? about
				: about.filter(({ subject }) => subject.kind === 'member' && subject.id === place.id),
	};
}

function strangersIn(facts: StrangerFacts, judged: string): { readonly from: From; readonly clusterId: string }[] {
	const isAlive = (id: string | undefined) => answersOf(facts.statuses).some(({ memberId }) => memberId === id);
	const waiting = answersOf(facts.peerConnections ?? []).flatMap(peer => {
		const { clusterId = judged } = peer.answer;
		const from = failedReplies(facts.statuses).find(({ memberId }) => memberId === peer.memberId) ?? peer;
		return clusterId === judged || isAlive(peer.memberId) ? [] : [{ from, clusterId }];
	});
	const inside = withoutStrangers(facts.statuses, facts);
	const alone = answersOf(facts.statuses).filter(each => !inside.includes(each));
	return [...alone.map(from => ({ from, clusterId: from.answer.clusterId })), ...waiting];
}

function revisionAt(endpoint: string, facts: MemberFacts): number {
	return contentsAt(endpoint, facts)?.revision ?? 0;
}

/** Members that lost their data together form the larger cluster. */
function actionOf(place: Member, member: StepMember, facts: MemberFacts): Step[] {
	if (hasMoreData(member, facts)) {
		return [compareAllHosts()];
	}
	const others = othersThan(member, facts).map(({ endpoint }) => endpoint);
	const isLed = answersOf(facts.statuses).some(
		({ endpoint, answer }) => others.includes(endpoint) && ![member.id, '0'].includes(answer.leaderId),
	);
	if (isLed) {
		return stopAndReplace(place, facts);
	}
	// A member with as much data as the others can be the result of a recovery.
	if (others.every(endpoint => revisionAt(endpoint, facts) <= revisionAt(member.endpoint, facts))) {
		return [compareAllHosts()];
	}
	const unlessRestored = manual(
		t(
			'Continue only if {0} was not restored from a snapshot on purpose. If it was, finish that restore instead.',
			member.name,
		),
	);
	const [kept, ...more] = currentMembers(facts).filter(({ id, isLearner }) => id !== place.id && !isLearner);
	if (!kept || more.length > 0) {
		return [unlessRestored, ...stopAndReplace(place, facts, awaitVoters(facts, member))];
	}
	// One of two voters never gets quorum again.
	const saved = [listedMember(kept), member].map(each => saveSnapshot(each, facts.now));
	return [unlessRestored, ...saved, ...keepOneMember(kept, [place], facts, false)];
}
