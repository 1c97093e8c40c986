import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { parseErrorChain } from '../../logs/error-chain.ts';
import { findConnectionFaults } from '../../model/connections/faults.ts';
import { conditionOf } from '../analysis/condition.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { presentLines } from '../analysis/last-log.ts';
import { componentIn, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { withUntested } from '../connections/untested.ts';
import { describeFault } from '../connections/words.ts';

/** etcd probes each peer every 5 s. */
const probeLine = 'prober detected unhealthy status';

const check = hostCheck({
	id: 'host/peers-unreachable',
	title: 'etcd cannot connect to its peers',
	remedy: 'Check whether the other hosts run. If they do, check the firewall and the routes for the peer port.',
	severity: 'error',
	layer: 'etcd',
	reads: ['logs'],
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const etcd = componentIn(state, 'etcd');
		const proved = findConnectionFaults(all).filter(
			({ from, connection }) => from.name === name && connection.service === 'etcd-peer',
		);
		// Connections that were opened before can still work.
		yield* proved.map((fault): Fault => ({ message: describeFault(fault), severity: 'warning' }));
		if (proved.length > 0 || !etcd?.process || etcd.process.isStopped || conditionOf(etcd, state) === 'works') {
			return;
		}
		const working = (state.connections ?? []).filter(({ outcome }) => outcome === 'works');
		const blocked = blockedPeers(presentLines(etcd, state), all).filter(({ address }) =>
			working.every(({ url }) => !url.endsWith(`//${address}`)),
		);
		const [first] = blocked;
		if (!first) {
			return;
		}
		const addresses = namesOf(blocked.map(({ address }) => address).toSorted());
		const network = t(
			'Check the routes and the firewalls between these hosts. They must allow {0}. Do not restore or replace a member for this.',
			addresses,
		);
		const look = t('Check whether the other members run. They may have quorum without this one.');
		yield {
			message: t('etcd on {0} cannot connect to {1}: {2}.', name, addresses, first.words),
			because: t('etcd cannot connect to its peers at {0}: {1}', addresses, first.words),
			disables: [etcd],
			explains: ['etcd/peer-inactive', 'etcd/peer-failures', 'kubernetes/etcd-calls-slow'],
			steps: [
				diagnoseHosts(look, blocked.map(({ host }) => host).toSorted()),
				byHand(machine, network, ['ip', 'route', 'get', first.host]),
			],
		};
	},
});

/** A member that is cut off looks as if it hangs, and the others look as if they were down. They may have quorum without it. */
export default withUntested(['etcd-peer'], check);

interface Peer {
	readonly address: string;
	readonly host: string;
	readonly words: string;
}

/** A refusal is that of a stopped member, unless its host shows that it listens. */
function blockedPeers(lines: readonly string[], all: readonly Machine[]): Peer[] {
	const errors = lines.filter(line => line.includes(probeLine));
	const latest = new Map(errors.map(parseErrorChain).map(chain => [chain?.address, chain]));
	return [...latest.values()].flatMap(chain => {
		const { address = '', failure = '', words = '' } = chain ?? {};
		const [, host = '', port] = /^\[?([^[\]]+)\]?:(\d+)$/.exec(address) ?? [];
		const listens = machineAt(host, all)?.state.listeners.some(each => each.port === Number(port));
		const isBlocked =
			failure === 'refused' ? listens === true : ['no-route', 'timeout'].includes(failure) && listens !== false;
		return host && isBlocked ? [{ address, host, words }] : [];
	});
}

function machineAt(host: string, all: readonly Machine[]): Machine | undefined {
	return all.find(({ state }) => state.addresses.includes(host));
}
