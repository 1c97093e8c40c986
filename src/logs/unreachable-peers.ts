import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import { manual } from '../model/action.ts';
import type { LogDigest } from '../model/log-facts.ts';
import { howToRecover } from '../procedures/member-remedies.ts';
import { composed, renderRemedy } from '../procedures/remedy.ts';
import { isAboutPeers, lacksQuorum } from './causes/log-findings.ts';
import { currentGroups, textsOf } from './log-reasons.ts';
import type { LogReason } from './reason.ts';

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
export function explainUnreachablePeers(log: LogDigest, name: string): UnreachablePeers | undefined {
	const peers = findUnreachablePeers(log);
	if (peers.length === 0) {
		return undefined;
	}
	const list = Array.from(
		Map.groupBy(peers, ({ why }) => why),
		([why, alike]) => describePeers(alike, why),
	).join('; ');
	const isAlone = lacksQuorum(log);
	const mayBeAlone = isAlone || peers.length > 1;
	return {
		because: isAlone ? t('{0} has no quorum, because {1}', name, list) : list,
		steps: at => [
			manual(t('Check whether etcd runs on these hosts, then the network path and the firewall to their peer ports.')),
			...(mayBeAlone ? [manual(renderRemedy(withoutMajority, at))] : []),
		],
		mayBeAlone,
	};
}

/** Each peer with the first reason that the log gives for it. */
export function findUnreachablePeers(log: LogDigest): UnreachablePeer[] {
	return currentGroups(log)
		.filter(isAboutPeers)
		.flatMap(textsOf)
		.flatMap(text => [...text.matchAll(/dial tcp ([^ ]+:\d+): (?:connect: )?([\w/ ]+)/g)])
		.map(([, address = '', why = '']) => ({ address, name: nameAt(address, log), why: why.trim() }))
		.filter((peer, index, all) => all.findIndex(({ name }) => name === peer.name) === index);
}

function describePeers(peers: readonly UnreachablePeer[], why: string): string {
	const names = namesOf(peers.map(({ name }) => name));
	return peers.length === 1 ? t('{0} is not reachable: {1}', names, why) : t('{0} are not reachable: {1}', names, why);
}

/** The name of the member with this peer address, if the log contains it. */
function nameAt(address: string, { initialCluster = '' }: LogDigest): string {
	const own = initialCluster.split(',').find(entry => entry.endsWith(`//${address}`));
	return own?.split('=')[0] ?? address;
}
