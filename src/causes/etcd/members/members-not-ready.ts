import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { cause } from '../../../engine/cause.ts';
import { manual, type Step } from '../../../model/action.ts';
import type { Facts, From } from '../../../model/facts.ts';
import { toPeerAddress } from '../../../model/members.ts';
import type { FailedReply } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { describeNotRunning, isStopped, isUnresolved } from '../../../etcd/analysis/links/describe-absence.ts';
import { findWaiting, type Waiting } from '../../../etcd/analysis/links/waiting-members.ts';
import { nameInStep } from '../../../etcd/analysis/names.ts';
import { describePeerPorts, usesPeerTls } from '../../../etcd/analysis/peer-reach.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { diagnoseMembers, findWhyDown, recoverIfGone } from '../../../etcd/steps/host-steps.ts';
import { checkProxy, testLargePackets, testSmallRequest, warnOfRecovery } from '../../../etcd/steps/link-steps.ts';
import { compareAllHosts, type MemberFacts } from '../../../etcd/steps/member-steps.ts';
import { findWhetherRuns } from '../../../etcd/steps/name-steps.ts';
import { names, start } from '../../../etcd/steps/steps.ts';
import { bootstrapAgain, correctPeerPorts } from '../../../etcd/steps/waiting-steps.ts';
import { lookUpPeers, withUnresolved } from './peer-names.ts';

type Known = MemberFacts & Pick<Facts, 'peerConnections'>;

/**
 * Members have started, and serve no client until they have quorum. Their peer ports show why they have none: members are
 * absent, have different cluster IDs, or do not listen as their peer URLs say.
 */
export default cause({
	id: 'etcd/members-not-ready',
	title: 'Members are waiting for quorum',
	needs: ['statuses', 'peerConnections', 'now'],
	uses: ['memberLists', 'versions'],
	explains: outageSymptoms,
	*find(known) {
		const facts = { memberLists: [], ...known };
		const found = findWaiting(facts);
		if (!found) {
			return;
		}
		const { because, action, flags } = explainReason(found, facts);
		yield {
			because,
			evidence: [
				t(
					'{0}: the client port accepts connections, but is not responding. etcd does this after a start, until it has quorum.',
					nameAll(found.waiting),
				),
				...describePeerPorts(facts.peerConnections),
			],
			action,
			impact: 'outage',
			anchor: etcdFlagAnchor(flags, found.waiting[0]),
			isFallback: found.reason.kind === 'unreached',
			reliesOn: {
				silent: found.waiting,
				oneLife: found.waiting,
				stopped: found.reason.kind === 'absent' ? found.reason.absent : [],
			},
			followsFrom: ({ id }) => id === 'etcd/peer-certificate',
		};
	},
});

interface Explained {
	readonly because: string;
	readonly action: readonly Step[];
	readonly flags: readonly string[];
}

function nameAll(members: readonly From[]): string {
	return namesOf(members.map(nameInStep));
}

function explainReason(found: Waiting, facts: Known): Explained {
	const { reason, listed } = found;
	const ports = 'ports' in reason ? reason.ports : [];
	const wrong = nameAll(ports);
	const correct = (because: string, text: string): Explained => ({
		because,
		action: correctPeerPorts(ports, text),
		flags: ['listen-peer-urls', 'initial-advertise-peer-urls'],
	});
	switch (reason.kind) {
		case 'no-tls':
			return correct(
				t('the peer URL of {0} begins with https://, but the peer port does not use TLS', wrong),
				t('Use https:// in --listen-peer-urls, and set --peer-cert-file, --peer-key-file and --peer-trusted-ca-file.'),
			);
		case 'only-tls':
			return correct(
				t('the peer URL of {0} begins with http://, but the peer port requires TLS', wrong),
				t('Use http:// in --listen-peer-urls. Change the member list to https:// only while the cluster has quorum.'),
			);
		case 'other-program':
			return correct(
				t('a program other than etcd responds at the peer URL of {0}', wrong),
				t(
					'Make the peer URL lead to the address in --listen-peer-urls: correct that flag, or the proxy in front of it.',
				),
			);
		case 'not-listening':
			return correct(
				t('the members are waiting for quorum, and the peer port of {0} refuses connections', wrong),
				t(
					'If etcd listens for peers only on localhost, which is its default, put the address of its peer URL into --listen-peer-urls. If it listens at its peer URL, check the firewall instead, and stop here.',
				),
			);
		case 'tokens':
			return {
				because: t('{0} were started with different values of --initial-cluster-token, and reject each other', wrong),
				action: bootstrapAgain(reason.ports, listed, facts),
				flags: ['initial-cluster-token'],
			};
		case 'lists':
			return {
				because: t('{0} were started with different values of --initial-cluster, and reject each other', wrong),
				action: bootstrapAgain(reason.ports, listed, facts),
				flags: ['initial-cluster'],
			};
		case 'data':
			return {
				because: t('{0} have the data directories of different clusters, and reject each other', wrong),
				action: [compareAllHosts()],
				flags: ['data-dir'],
			};
		case 'absent':
			return explainAbsent(found, reason.absent);
		case 'unreached':
			return explainUnreached(found, reason.isMoved, facts);
	}
}

function explainAbsent({ waiting, isNew }: Waiting, absent: readonly FailedReply[]): Explained {
	const members = absent.map(stepMember);
	const state = describeNotRunning(absent);
	const warning = t(
		'Do not restore a snapshot yet. Do not start any member with an empty data directory: its vote can lose acknowledged writes.',
	);
	return {
		because:
			waiting.length === 1
				? t('{0}, and {1} is waiting for quorum', state, nameAll(waiting))
				: t('{0}, and {1} are waiting for quorum', state, nameAll(waiting)),
		action: [
			...(isUnresolved(absent) ? [findWhetherRuns(absent)] : [findWhyDown(members, isStopped(absent))]),
			...(isNew
				? [start(members, t('Start {0} with the same --initial-cluster and --initial-cluster-token.', names(members)))]
				: [start(members, t('Start {0} again with the existing data.', names(members)), { warning }), recoverIfGone()]),
		],
		flags: ['initial-cluster'],
	};
}

function explainUnreached({ waiting, listed }: Waiting, isMoved: boolean, facts: Known): Explained {
	const members = waiting.map(stepMember);
	const [from] = members;
	const peers = listed.flatMap(({ name, peerUrls }) => peerUrls.map(endpoint => ({ endpoint, memberName: name })));
	const target = [...peers, ...facts.peerConnections].find(
		peer => toPeerAddress(peer.endpoint) !== toPeerAddress(from?.endpoint ?? '') && nameInStep(peer) !== from?.name,
	);
	const path = from && target && { from, to: stepMember(target), peerUrl: target.endpoint };
	const text = usesPeerTls(facts)
		? t(
				'Find out why {0} cannot connect to its peers. "rejected connection" means a wrong peer certificate or CA.',
				from?.name ?? '',
			)
		: t('Find out why {0} cannot connect to its peers.', from?.name ?? '');
	const warning = warnOfRecovery();
	const moved = t(
		'If the addresses of the hosts have changed, give them their former ones again, unless another machine has one: the member list cannot be changed without quorum. Then change one peer URL at a time.',
	);
	const because = isMoved
		? t(
				'{0} have started at other addresses than the peer URLs in their member list, and wait for quorum',
				nameAll(waiting),
			)
		: waiting.length === 1
			? t('{0} has started, but has not joined the cluster', nameAll(waiting))
			: t('{0} have started, but are not serving clients, and seem to be waiting for quorum', nameAll(waiting));
	return {
		because: withUnresolved(because, peers, facts),
		action: [
			...(isMoved ? [manual(moved)] : []),
			{ ...diagnoseMembers(text, members), effect: 'restores', warning },
			...lookUpPeers([...waiting, ...peers], facts),
			...(path && target
				? [testSmallRequest(path, nameAll([...waiting, target])), testLargePackets(path), checkProxy()]
				: []),
		],
		flags: ['initial-advertise-peer-urls', 'listen-peer-urls'],
	};
}
