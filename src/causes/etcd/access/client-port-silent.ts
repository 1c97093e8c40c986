import { increasesOf, newestOf, sampleValue, samplesOf, totalOf, watchOf } from '../../../etcd/analysis/counters.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findHistory } from '../../../etcd/analysis/history/member-history.ts';
import { findDisconnected, linkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { isHeard, readMemberViews } from '../../../etcd/analysis/links/member-view.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { usesPeerTls } from '../../../etcd/analysis/peer-reach.ts';
import { classifyRefusal, explainRefusal } from '../../../etcd/analysis/process/explain-refusal.ts';
import { findRunningMembers, mayBeEtcd } from '../../../etcd/analysis/process/running-member.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { isDown, isPortClosed } from '../../../etcd/analysis/quorum.ts';
import { manualCause } from '../../../engine/cause.ts';
import type { Facts } from '../../../model/facts.ts';
import { answersOf, failedReplies, type FailedReply } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { manual, type ManualStep } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { diagnoseMembers } from '../../../etcd/steps/host-steps.ts';
import { giveCpu } from '../../../etcd/steps/slowness-steps.ts';
import type { Explanation } from '../../../model/cause.ts';

/**
 * The process of a member runs, but its client port is closed or does not respond. It still votes if its peers receive
 * data from it.
 */
export default manualCause({
	id: 'etcd/client-port-silent',
	title: 'Member is running, but not serving clients',
	needs: ['statuses', 'metrics'],
	uses: [...linkFacts, 'now', 'hosts', 'presence'],
	explains: outageSymptoms,
	*find(facts, findings) {
		const { statuses, metrics, peerConnections = [] } = facts;
		const running = findRunningMembers(facts);
		for (const [refusal, alike] of Map.groupBy(running, classifyRefusal)) {
			const replies = alike.map(({ reply }) => reply);
			yield {
				about: namesOf(replies.map(nameOf)),
				...explainRefusal(refusal, alike),
				mayBeSetting: { members: replies, errors: replies.map(({ silence }) => silence.message) },
				impact: statuses.every(isDown) ? 'outage' : 'load',
				reliesOn: { silent: replies },
				anchor: etcdFlagAnchor(['listen-client-urls'], replies[0]),
				explains: findingsAbout(findings, replies),
			};
		}
		// Such a member waits for its peers, and its port is not the fault.
		const disconnected = findDisconnected(facts);
		const silent = failedReplies(statuses).filter(each => isDown(each) && each.silence.stage !== 'dns');
		for (const reply of silent.filter(({ memberId }) => memberId !== undefined)) {
			const name = nameOf(reply);
			const { state, lastEnd = -Infinity, stoppedAt = -Infinity, at = 0 } = findHistory(reply, facts) ?? {};
			if (
				state === 'crash-loop' ||
				disconnected.has(reply.memberId ?? '') ||
				running.some(each => each.reply === reply)
			) {
				continue;
			}
			// Its peers can have received the data before it failed.
			const windowMs = Math.max(0, ...answersOf(metrics).map(({ answer }) => answer.windowMs));
			const hasJustFailed = at - Math.max(lastEnd, stoppedAt) < windowMs;
			// If both ports are closed, the process ended during the diagnosis, for example because it restarts repeatedly.
			const peerPort = failedReplies(peerConnections).find(({ memberId }) => memberId === reply.memberId);
			const hasEnded = peerPort !== undefined && [reply, peerPort].every(isPortClosed);
			const isVoting = !hasJustFailed && !hasEnded && isHeard(reply.memberId ?? '', readMemberViews(facts));
			const peer = answersOf(peerConnections).find(({ memberId }) => memberId === reply.memberId);
			// A process that hangs does not finish a TLS handshake either.
			const peerPortResponds =
				peer !== undefined &&
				(peer.answer.status !== undefined || (reply.silence.stage === 'deadline' && mayBeEtcd(peer.answer)));
			const isPeerPortSilent = peer?.answer.status === undefined && reply.silence.stage === 'deadline';
			if (isVoting && isPeerPortSilent && isSlowForPeers(reply.memberId, metrics)) {
				yield {
					about: name,
					because: t('the etcd process on {0} is short of CPU or is paused, or its network is overloaded', name),
					evidence: [`${name}: ${reply.silence.message}`, t('Its peers receive data from it, but late.')],
					action: giveCpu([reply], { statuses }),
					impact: 'workloads',
					anchor: etcdFlagAnchor(['name'], reply),
					explains: findingsAbout(findings, [reply]),
				};
			} else if (isVoting || peerPortResponds) {
				yield {
					about: name,
					...(isVoting
						? explainVoter(reply)
						: explainNotJoined(reply, peer?.endpoint ?? '', usesPeerTls({ peerConnections }))),
					reliesOn: { silent: [reply] },
					anchor: etcdFlagAnchor(['listen-client-urls'], reply),
					explains: findingsAbout(findings, [reply]),
				};
			}
		}
	},
});

type Explained = Pick<Explanation<ManualStep>, 'because' | 'evidence' | 'action' | 'impact'>;

function explainVoter(reply: FailedReply): Explained {
	const name = nameOf(reply);
	const isClosed = isPortClosed(reply);
	const advice = isClosed
		? t('Compare {0} with the `--listen-client-urls` of this member.', reply.endpoint)
		: t(
				'Check the firewall in front of {0}, and the number of open files and connections of etcd (`ls /proc/PID/fd | wc -l`). If it has reached its limit, raise the limit and restart it. Otherwise, check whether the process is short of CPU (`vmstat 1`).',
				reply.endpoint,
			);
	return {
		because: isClosed
			? t('nothing is listening on the client URL of {0}, although the member is running', name)
			: t('the client port of {0} is not responding, although the member is running', name),
		evidence: [`${name}: ${reply.silence.message}`, t('Its peers receive data from it.')],
		action: [manual(advice, { members: [stepMember(reply)], effect: 'interrupts' })],
		// Clients leave a closed port at once, but wait at one that hangs.
		impact: reply.silence.stage === 'deadline' ? 'workloads' : 'load',
	};
}

function explainNotJoined(reply: FailedReply, peerUrl: string, hasPeerTls: boolean): Explained {
	const name = nameOf(reply);
	const advice = hasPeerTls
		? t('The end of its log shows what it is waiting for. Check the peer ports and peer certificates.')
		: t('The end of its log shows what it is waiting for. Check the peer ports.');
	return {
		because: t('{0} has started, but has not joined the cluster', name),
		evidence: [`${name}: ${reply.silence.message}`, t('Its peer port {0} responds.', peerUrl)],
		action: [{ ...diagnoseMembers(advice, [stepMember(reply)]), effect: 'restores' }],
		impact: 'redundancy',
	};
}

/** The default of `etcd/slow-peer-round-trip`. */
const slowRoundTripSeconds = 0.15;

/** A member with a blocked port or without file descriptors still serves the connections that its peers have. */
function isSlowForPeers(id: string | undefined, metrics: Facts['metrics']): boolean {
	return answersOf(metrics).some(reply => {
		const samples = newestOf(reply);
		const [sum = 0, count = 0] = ['sum', 'count'].map(end =>
			totalOf(
				samplesOf(samples, `etcd_network_peer_round_trip_time_seconds_${end}`).filter(
					({ labels }) => labels['To'] === id,
				),
			),
		);
		// Followers send their leader about the same.
		const watch = sampleValue(samples, 'etcd_server_is_leader') === 1 ? watchOf(reply) : undefined;
		const received = watch ? increasesOf(watch, 'etcd_network_peer_received_bytes_total') : [];
		const own = totalOf(received.filter(({ labels }) => labels['From'] === id));
		return sum > slowRoundTripSeconds * count || received.some(({ value }) => value > 4 * own);
	});
}
