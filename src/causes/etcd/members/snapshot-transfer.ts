import { formatBytes } from '../../../base/bytes.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import { manual, onHost } from '../../../model/action.ts';
import type { Explanation } from '../../../model/cause.ts';
import { answersOf } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { linkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { findTransfers, type Transfer } from '../../../etcd/analysis/links/snapshot-transfers.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { findPeerProxy, peerEvidence, type PeerFacts } from '../../../etcd/analysis/peer-reach.ts';
import { delaySymptoms, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { listedAs, listedMember } from '../../../etcd/analysis/votes.ts';
import { checkProxy, checkThroughput, testLargePackets } from '../../../etcd/steps/link-steps.ts';
import { hostOf, readLog } from '../../../etcd/steps/steps.ts';

type Explained = Pick<Explanation, 'because' | 'evidence' | 'action'>;

/**
 * A member is too far behind for the raft log, and gets the whole database from the leader. Until then, it serves no
 * client. A restart begins the transfer again. It is a fault only if the transfer fails or never suffices.
 */
export default cause({
	id: 'etcd/snapshot-transfer',
	title: 'Member is receiving a snapshot',
	needs: ['statuses', 'memberLists', 'metrics'],
	uses: linkFacts,
	explains: [
		...new Set([...outageSymptoms, ...delaySymptoms]),
		...(['etcd/packets-lost', 'etcd/database-sizes-differ', 'etcd/learner-not-promoted'] as const),
	],
	*find(facts, findings) {
		for (const transfer of findTransfers(facts)) {
			const { from, to, course } = transfer;
			const own = findingsAbout(findings, [listedAs(to)]);
			const failures = findings.filter(({ check }) => check === 'etcd/snapshot-transfer-failing');
			const losesLarge = answersOf(facts.peerConnections ?? []).some(
				({ memberId, answer }) => memberId === to.id && answer.losesLargeRequests,
			);
			const isFault = course !== 'runs' || losesLarge;
			yield {
				...(isFault && { variant: { id: 'etcd/snapshot-transfer', title: t('Member cannot catch up') } }),
				about: to.name,
				...(course === 'fails' || losesLarge
					? explainFailing(transfer, losesLarge, facts)
					: course === 'repeats'
						? explainRepeating(transfer)
						: explainRunning(transfer)),
				// It sends heartbeats, but acknowledges no write.
				impact: to.isLearner ? 'load' : 'redundancy',
				anchor: etcdFlagAnchor(['snapshot-catchup-entries'], listedAs(from)),
				explains: [...new Set([...own, ...failures])],
				reliesOn: { oneLife: [listedAs(to)] },
			};
		}
	},
});

function explainRunning({ from, to, sizeBytes, bytesPerSecond }: Transfer): Explained {
	const member = listedMember(to);
	const size = formatBytes(sizeBytes);
	const duration = bytesPerSecond && formatDuration(Math.ceil(sizeBytes / bytesPerSecond) * 1000);
	const text = t(
		'Wait until {0} responds again, and do not restart it or {1}: that would begin the transfer again. Interrupt no other member until then.',
		member.name,
		from.name,
	);
	return {
		because: duration
			? t('{0} is receiving a snapshot of {1}, which takes about {2} in all', member.name, size, duration)
			: t('{0} is receiving a snapshot of {1}', member.name, size),
		evidence: [
			t(
				'It has missed more entries than the leader {0} keeps, and serves no client until it has caught up.',
				from.name,
			),
			...(bytesPerSecond
				? [
						t(
							'The host of {0} is sending {1}/s that the etcd metrics do not count, as it does during a snapshot transfer.',
							from.name,
							formatBytes(Math.round(bytesPerSecond)),
						),
					]
				: []),
		],
		action: [{ kind: 'wait', text, members: [member] }],
	};
}

function explainFailing({ from, to, sizeBytes, failures }: Transfer, losesLarge: boolean, facts: PeerFacts): Explained {
	const path = { from: listedMember(from), to: listedMember(to), peerUrl: to.peerUrls[0] ?? '' };
	const [name, size] = [path.to.name, formatBytes(sizeBytes)];
	const proxy = findPeerProxy([listedAs(to)], facts);
	const log = readLog(
		path.from,
		t('Read the error of "failed to send database snapshot" in the log of {0}.', from.name),
	);
	const space = manual(t('Check that the data directory of {0} has room for {1} more.', name, size), {
		host: hostOf(path.to),
		calls: [onHost('df', '-h')],
	});
	const tests =
		proxy === undefined ? [log, space, testLargePackets(path), checkProxy()] : [checkProxy(proxy), log, space];
	const warning = t('A restart or a replacement of {0} does not help, because it then needs the same transfer.', name);
	return {
		because: losesLarge
			? t('{0} needs a snapshot of {1}, and its network loses large packets', name, size)
			: failures === 1
				? t('{0} needs a snapshot of {1}, and the transfer has failed once', name, size)
				: t('{0} needs a snapshot of {1}, and the transfer has failed {2} times', name, size, failures),
		evidence: [
			t(
				'It has missed more entries than the leader {0} keeps, and serves no client until it has caught up.',
				from.name,
			),
			...peerEvidence([listedAs(to)], facts),
		],
		action: (losesLarge ? [testLargePackets(path)] : tests).map((step, index) =>
			index > 0 ? step : { ...step, members: [path.to], effect: 'restores', warning },
		),
	};
}

function explainRepeating({ from, to, sizeBytes, successes }: Transfer): Explained {
	const path = { from: listedMember(from), to: listedMember(to), peerUrl: to.peerUrls[0] ?? '' };
	const text = t(
		'Reduce the writes until {0} has caught up. To keep more entries, raise --snapshot-catchup-entries on all members afterward.',
		path.to.name,
	);
	return {
		because: t(
			'{0} has received {1} {1|snapshot|snapshots}, and needs another one after each',
			path.to.name,
			successes,
		),
		evidence: [
			t('During a transfer of {0}, clients write more entries than {1} keeps.', formatBytes(sizeBytes), from.name),
		],
		action: [manual(text, { members: [path.to], effect: 'restores' }), checkThroughput(path)],
	};
}
