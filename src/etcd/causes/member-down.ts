import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { findingsAbout, nameOf, namesOf } from '../analysis/names.ts';
import { isDown, isPortClosed, unqueriedDown, votersOf } from '../analysis/quorum.ts';
import { outageSymptoms } from '../analysis/symptoms.ts';
import { cause } from '../../engine/cause.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { silencesOf, type Silent } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** Used if the reason why members do not respond is not known. */
export default cause({
	id: 'etcd/member-down',
	title: 'Members do not respond',
	needs: ['statuses'],
	uses: ['memberLists', 'peerConnections', 'metrics'],
	explains: outageSymptoms,
	isFallback: true,
	*find(known, findings) {
		const facts = { memberLists: [], ...known };
		const queried = silencesOf(facts.statuses).filter(reply => isDown(reply) && reply.silence.cause === undefined);
		const silent = [...queried, ...unqueriedDown(facts)];
		// A learner does not vote, so it is not the reason if voters are down.
		const learners = currentMembers(facts).filter(({ isLearner }) => isLearner);
		const voters = silent.filter(({ memberId }) => learners.every(({ id }) => id !== memberId));
		const down = voters.length > 0 ? voters : silent;
		const [first] = down;
		if (!first) {
			return;
		}
		const isAll = queried.length === facts.statuses.length && queried.length > 1;
		const isLost = isAll || findings.some(({ check }) => check === 'etcd/quorum-lost');
		yield {
			because: isAll ? noneOf(down) : reasonOf(down),
			evidence: [...Map.groupBy(down, ({ silence }) => silence.message)].map(([message, alike]) =>
				t('{0}: {1}', namesOf(alike.map(nameOf)), message),
			),
			action: actionOf(down, down.find(isPortClosed) ?? first, isLost),
			impact: isLost ? 'outage' : voters.length > 0 ? 'redundancy' : 'load',
			anchor: etcdFlagAnchor(['listen-client-urls'], first),
			// Without quorum, findings of all members follow; otherwise those of the unreachable members and their peers.
			explains: isLost || votersOf(facts).length === 0 ? findings : findingsAbout(findings, down),
		};
	},
});

/** A closed port means that the process has ended; an open one without a response, that it hangs or waits. */
function isStopped(down: readonly Silent[]): boolean {
	return down.every(isPortClosed);
}

function isUnresolved(down: readonly Silent[]): boolean {
	return down.every(({ silence }) => silence.stage === 'dns');
}

function isHanging(down: readonly Silent[]): boolean {
	return down.every(({ silence }) => silence.stage === 'deadline');
}

function noneOf(down: readonly Silent[]): string {
	return isStopped(down)
		? t('etcd is not running at any of the {0} endpoints', down.length)
		: isHanging(down)
			? t('all {0} members accept connections, but do not respond', down.length)
			: t('none of the {0} endpoints is reachable', down.length);
}

function reasonOf(down: readonly Silent[]): string {
	const names = namesOf(down.map(nameOf));
	if (isUnresolved(down)) {
		return t('the host name of {0} cannot be resolved', names);
	}
	if (isStopped(down) && down.every(({ memberName }) => !memberName)) {
		return t('etcd is not running at {0}', names);
	}
	if (isStopped(down)) {
		return down.length === 1 ? t('{0} is not running', names) : t('{0} are not running', names);
	}
	return down.length === 1 ? t('{0} does not respond', names) : t('{0} do not respond', names);
}

function actionOf(down: readonly Silent[], first: Silent, isLost: boolean): string {
	if (isUnresolved(down)) {
		return t('Correct the endpoint, or check the DNS server.');
	}
	const log = t('`journalctl -u etcd`, or `crictl logs` for a static pod');
	if (isHanging(down)) {
		return isLost
			? t(
					'Check whether they can connect to each other: peer ports, peer certificates, and the end of a log ({0}). Do not restore a snapshot yet.',
					log,
				)
			: t(
					'Check CPU, memory and disk of {0} and the end of its log ({1}). Then restart etcd on it.',
					nameOf(first),
					log,
				);
	}
	return isLost
		? t(
				'Start {0} again with its data. The end of its log shows why it stopped ({1}). Do not restore a snapshot yet, and start no member with an empty data directory: its vote can lose acknowledged writes.',
				nameOf(first),
				log,
			)
		: t('Start {0} again. The end of its log shows why it stopped ({1}).', nameOf(first), log);
}
