import type { Candidate } from '../../../engine/candidate.ts';
import { listEtcdAt, listLinksOf, type Component } from '../../../engine/component.ts';
import { installationOf } from '../../../procedures/find-installation.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findHistory, type HistoryFacts } from '../../../etcd/analysis/history/member-history.ts';
import { findUnheard, linkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { findingsAbout, findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { allNamesOf, namesOf } from '../../../base/name-list.ts';
import { isCutOffFromMajority, isDown, isPortClosed, unqueriedDown, votersOf } from '../../../etcd/analysis/quorum.ts';
import {
	describeAllDown,
	describeSomeDown,
	describeUnlisted,
	isHanging,
	isStopped,
	isUnresolved,
	titleDown,
} from '../../../etcd/analysis/links/describe-absence.ts';
import { peerEvidence, usesPeerTls } from '../../../etcd/analysis/peer-reach.ts';
import { findHostState } from '../../../etcd/analysis/process/running-flags.ts';
import { isReadyOnHost, isRunning } from '../../../etcd/analysis/process/running-member.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { areAllVoters } from '../../../etcd/analysis/whole-cluster.ts';
import { cause } from '../../../engine/cause.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { isAtServerWithoutData } from '../../../model/rancher.ts';
import { failedReplies, type FailedReply } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { diagnoseMembers, findWhyDown, recoverIfGone } from '../../../etcd/steps/host-steps.ts';
import { findWhetherRuns, makeNamesResolve } from '../../../etcd/steps/name-steps.ts';
import { lookUpPeers, withUnresolved } from './peer-names.ts';
import { etcdctl, quorum, readLog, respondingVoters, restart, start } from '../../../etcd/steps/steps.ts';

/** Members do not respond, and no other cause shows why. */
export default cause({
	id: 'etcd/member-down',
	title: 'Members are not responding',
	needs: ['statuses'],
	uses: [...linkFacts, 'endpoints', 'now', 'hosts', 'presence'],
	explains: outageSymptoms,
	isFallback: true,
	*find(known, all, listRestored) {
		const facts = { memberLists: [], ...known };
		// A crash loop has its own cause, and a start does not cure it.
		const loops = all.filter(({ check }) => check === 'etcd/member-crash-loop');
		const findings = all.filter(finding => !loops.includes(finding));
		const queried = failedReplies(facts.statuses).filter(
			reply =>
				isDown(reply) &&
				reply.silence.cause === undefined &&
				findingsOfMember(loops, reply).length === 0 &&
				!isRunning(reply, facts) &&
				!isReadyOnHost(reply, facts),
		);
		const restored = listRestored();
		const silent = [...queried, ...unqueriedDown(facts)].filter(reply => !restored.has(stepMember(reply).id));
		// A learner does not vote, so it is not the reason if voters are down.
		const learners = currentMembers(facts).filter(({ isLearner }) => isLearner);
		const voters = silent.filter(({ memberId }) => learners.every(({ id }) => id !== memberId));
		const down = voters.length > 0 ? voters : silent;
		const [first] = down;
		if (!first) {
			return;
		}
		const isAll = queried.length === facts.statuses.length && queried.length > 1 && silent.length >= queried.length;
		const isLost = isAll || findings.some(({ check }) => check === 'etcd/quorum-lost');
		const hanging = down.filter(each => isHanging([each]));
		// The error of this connection then only follows from their absence.
		const unheard = findUnheard(facts);
		const isAbsent = (isLost && !isAll) || down.every(({ memberId = '' }) => unheard.has(memberId));
		const storedVoters = currentMembers(facts).length === 0 ? votersOf(facts).length : 0;
		const startable = down.filter(each => !isPortClosed(each) || !isAtServerWithoutData(each.endpoint, facts.hosts));
		const mayRun = isUnresolved(down) && !isAbsent;
		const dropOuts = down.flatMap(each => describeDropOuts(each, facts));
		const ifGone = isLost
			? [recoverIfGone(facts.statuses.map(({ endpoint }) => endpoint))]
			: adviseIfGone(isAbsent ? down : [], facts);
		yield {
			variant: { id: 'etcd/member-down', title: titleDown(down) },
			because: withUnresolved(
				isAll ? describeAllDown(down, storedVoters, areAllVoters(down, facts)) : describeSomeDown(down, isAbsent),
				hanging,
				facts,
			),
			evidence: [
				...[...Map.groupBy(down, ({ silence }) => silence.message)].map(([message, alike]) =>
					t('{0}: {1}', namesOf(alike.map(nameOf)), message),
				),
				...dropOuts,
				...(currentMembers(facts).length > 0
					? peerEvidence(
							down.filter(each => queried.includes(each) && !isPortClosed(each)),
							facts,
						)
					: describeUnlisted(hanging, facts)),
			],
			action: [
				...lookUpPeers(hanging, facts),
				...(isLost ? [] : unlessWaiting(down, facts)),
				...(mayRun ? [makeNamesResolve(down, facts.endpoints ?? [])] : []),
				...(mayRun && !isLost ? [] : actionOf(startable, isLost, usesPeerTls(facts), dropOuts.length > 0)),
				...(isCutOffFromMajority(silent, votersOf(facts), facts.hosts) ? [] : ifGone),
			],
			reliesOn: { silent: down },
			breaks: down.flatMap(each => listEtcdAt(listAddresses(each, facts))),
			// The cause on its host follows from this one if a member only hangs.
			...(hanging.length === 0 && { followsFrom: other => explainsAll(other, down, isLost) }),
			misses: hanging.length === down.length && !isLost ? listAwaitedLinks(down) : listStoppedOnHosts(down, facts),
			impact: isLost ? 'outage' : voters.length > 0 ? 'redundancy' : 'load',
			anchor: etcdFlagAnchor(['listen-client-urls'], first),
			// Without quorum, findings of all members follow; otherwise those of the unreachable members and their peers.
			explains: isLost || votersOf(facts).length === 0 ? findings : findingsAbout(findings, down),
		};
	},
});

/** A log can show the reason as well as a host. But it has no steps for a lost quorum, so it does not take that finding. */
function explainsAll(
	{ proposed, isFallback, findings }: Candidate,
	down: readonly FailedReply[],
	isLost: boolean,
): boolean {
	const hasReason = proposed.isObserved
		? !isFallback
		: !isLost && proposed.leadsTo?.includes('etcd/member-down') === true;
	return hasReason && down.every(each => findingsOfMember(findings, each).length > 0);
}

/** A member that cannot connect to its peers serves no client after its start. A restart does not cure that. */
function listAwaitedLinks(hanging: readonly FailedReply[]): Component[] {
	const links = listLinksOf(hanging.map(({ memberId = '' }) => ({ id: memberId })));
	return links.map(link => ({ ...link, needsReason: true }));
}

/** The etcd of each member on its host. Empty unless all have stopped, and all their hosts were read. */
function listStoppedOnHosts(down: readonly FailedReply[], facts: Partial<Facts>): Component[] {
	const nodes = down.flatMap(member => {
		const state = findHostState(member, facts);
		return state?.nodeName ?? facts.hosts?.find(host => 'state' in host && host.state === state)?.name ?? [];
	});
	return isStopped(down) && nodes.length === down.length
		? nodes.map(node => ({ program: 'etcd', node, needsReason: true }))
		: [];
}

/** Hosts with ports, as the logs of clients and peers have them. */
function listAddresses({ endpoint, memberId }: FailedReply, facts: Pick<Facts, 'statuses' | 'memberLists'>): string[] {
	const { peerUrls = [] } = currentMembers(facts).find(({ id }) => id === memberId) ?? {};
	return [endpoint, ...peerUrls].map(url => url.replace(/^\w+:\/\//, ''));
}

/** A machine that is off refuses no connection. Only the user knows whether it will return. */
function adviseIfGone(down: readonly FailedReply[], facts: Pick<Facts, 'statuses' | 'memberLists'>): Step[] {
	const gone = down.filter(each => each.silence.stage === 'tcp' && !isPortClosed(each));
	// Other installations remove a member with its node or pod.
	const isOfUser = ['unit', 'unknown', 'kubeadm'].includes(installationOf(facts).kind);
	const voters = respondingVoters(facts);
	if (!isOfUser || gone.length === 0 || voters.length === 0) {
		return [];
	}
	const names = allNamesOf(gone.map(nameOf));
	const check = t('Continue only if {0} cannot return: the machine or its disk is gone for good.', names);
	const text = t('Remove each such member, one at a time. Then add new ones.');
	const ids = gone.flatMap(({ memberId }) => memberId ?? []);
	return [
		manual(check, { isProof: true }),
		manual(text, {
			members: gone.map(stepMember),
			calls: ids.map(id => quorum(voters, 'member', 'remove', id)),
			byHand: [manual(text, { calls: ids.map(id => etcdctl(voters.at(-1), 'member', 'remove', id)) })],
			intent: { to: 'remove' },
		}),
	];
}

/** A member that waits for its next start in a crash loop looks like one that was stopped. */
function describeDropOuts(down: FailedReply, facts: HistoryFacts): string[] {
	const { ends = 0, dropOuts } = findHistory(down, facts) ?? {};
	return dropOuts && ends > 2
		? [
				t(
					'{0} has dropped out {1} {1|time|times} since {2} started, so it may be crashing.',
					nameOf(down),
					ends,
					nameOf(dropOuts.peer),
				),
			]
		: [];
}

/** A member that starts without quorum does not respond, and only a member list shows whether that is the case. */
function unlessWaiting(down: readonly FailedReply[], facts: Pick<Facts, 'statuses' | 'memberLists'>): Step[] {
	if (!isHanging(down) || currentMembers(facts).length > 0) {
		return [];
	}
	const text = t(
		'{0} may just be waiting for quorum. If the cluster has other members, start those that are stopped, with their existing data, and diagnose again with all endpoints instead of the next steps.',
		namesOf(down.map(nameOf)),
	);
	return [manual(text)];
}

function actionOf(down: readonly FailedReply[], isLost: boolean, hasTls: boolean, mayCrash: boolean): Step[] {
	const members = down.map(stepMember);
	const hanging = down.filter(({ silence }) => silence.stage === 'deadline').map(stepMember);
	const stopped = members.filter(({ id }) => hanging.every(each => each.id !== id));
	const ended = down.filter(({ silence }) => silence.stage !== 'deadline');
	const steps: Step[] = [];
	if (stopped[0]) {
		const warning = t(
			'Do not restore a snapshot yet. Do not start any member with an empty data directory: its vote can lose acknowledged writes.',
		);
		const names = allNamesOf(stopped.map(({ name }) => name));
		const text = mayCrash
			? t(
					'Starting it does not fix the crash. After the fix, start {0} with the existing data, unless it starts by itself.',
					names,
				)
			: t('Start {0} again with the existing data.', names);
		steps.push(
			isUnresolved(ended) ? findWhetherRuns(ended) : findWhyDown(stopped, isStopped(ended)),
			start(stopped, text, { warning: isLost ? warning : undefined }),
		);
	}
	if (hanging[0] && isLost && stopped.length > 0) {
		steps.push(
			readLog(
				hanging[0],
				t('{0} may just be waiting for quorum. If it still does not respond, read its log.', hanging[0].name),
			),
		);
	} else if (hanging[0] && isLost) {
		const text = hasTls
			? t(
					'Check whether they can connect to each other: peer ports, peer certificates, and the end of a log. Do not restore a snapshot yet.',
				)
			: t(
					'Check whether they can connect to each other: peer ports, and the end of a log. Do not restore a snapshot yet.',
				);
		steps.push({ ...diagnoseMembers(text, hanging), effect: 'restores' });
	} else if (hanging[0]) {
		steps.push(
			diagnoseMembers(t('Check CPU, memory and disk of {0}, and the end of its log.', hanging[0].name), hanging),
			restart(hanging),
		);
	}
	return steps;
}
