import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { manual } from '../../model/action.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { howToRecover } from '../../procedures/member-remedies.ts';
import { composed, renderRemedy } from '../../procedures/remedy.ts';
import { isAboutPeers, lacksQuorum } from '../log-findings.ts';
import { currentGroups, textsOf } from '../log-reasons.ts';
import type { LogReason } from '../reason.ts';
import { namePeer, type NamingFacts } from './member-names.ts';

export interface UnreachablePeer {
	readonly address: string;
	readonly name: string;
	readonly why: string;
}

/** The log of one member does not show whether the others have quorum without it. */
const withoutMajority = composed(
	'The cluster works again as soon as a majority of the members is connected, so keep their data and addresses. Recover the cluster only if a majority is lost for good.',
	howToRecover,
);

export interface UnreachablePeers extends Pick<LogReason, 'because' | 'steps'> {
	readonly mayBeAlone: boolean;
}

/** All peers to which a member of etcd fails to connect. `name` is what the sentence calls that member. */
export function explainUnreachablePeers(
	log: LogDigest,
	name: string,
	facts: NamingFacts = { logs: [log] },
): UnreachablePeers | undefined {
	const peers = findUnreachablePeers(log, facts);
	if (peers.length === 0) {
		return undefined;
	}
	const list = Array.from(
		Map.groupBy(peers, ({ why }) => why),
		([why, alike]) => describePeers(alike, why),
	).join('; ');
	const isAlone = lacksQuorum(log);
	const mayBeAlone = isAlone || peers.length > 1;
	const mayBeLost = mayBeAlone && stateOf(facts)?.reads !== 'work';
	return {
		because: isAlone ? t('{0} has no quorum: {1}', name, list) : list,
		steps: at => [
			manual(t('Check whether etcd runs on these hosts, then the network path and the firewall to their peer ports.')),
			...(mayBeLost ? [manual(renderRemedy(withoutMajority, at))] : []),
		],
		mayBeAlone,
	};
}

/** Each peer with the first reason that the log gives for it. */
export function findUnreachablePeers(log: LogDigest, facts: NamingFacts): UnreachablePeer[] {
	return currentGroups(log)
		.filter(isAboutPeers)
		.flatMap(textsOf)
		.flatMap(text => [...text.matchAll(/dial tcp ([^ ]+:\d+): (?:connect: )?([\w/ ]+)/g)])
		.map(([, address = '', why = '']) => ({ address, name: namePeer(address, log, facts), why: why.trim() }))
		.filter(({ address, why }) => why !== 'connection refused' || !hasReturned(address, log, facts.logs ?? []))
		.filter((peer, index, all) => all.findIndex(({ name }) => name === peer.name) === index);
}

function describePeers(peers: readonly UnreachablePeer[], why: string): string {
	const names = namesOf(peers.map(({ name }) => name));
	return peers.length === 1 ? t('{0} is not reachable: {1}', names, why) : t('{0} are not reachable: {1}', names, why);
}

/** Whether the member at this address has started while `witness` logged, and both have quorum. Its port was closed until then. */
function hasReturned(address: string, witness: LogDigest, logs: readonly LogDigest[]): boolean {
	const { first = Infinity, missedPeers = [] } = witness;
	const hasStarted = ({ tail = [] }: LogDigest): boolean =>
		tail.some(({ phase, time = 0 }) => phase === 'ready' && time > first);
	return (
		!lacksQuorum(witness) &&
		missedPeers.every(peer => !peer.addresses.includes(address)) &&
		logs.some(log => log.addresses?.includes(address) && log.isRunning && hasStarted(log) && !lacksQuorum(log))
	);
}
