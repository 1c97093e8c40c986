import { hostOf, isHttp } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { HostState } from '../../model/host.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';
import { restart } from '../../procedures/restart.ts';
import { isOwnAddress } from '../analysis/condition.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, filesOf, placeOfFlag } from '../analysis/machine.ts';
import { byHand, starting } from '../analysis/steps.ts';
import { findPort } from '../connections/targets.ts';

/** Members find each other by the list in their databases. A change of their flags does not change that list. */
export default hostCheck({
	id: 'host/peer-url-not-served',
	title: 'Peer listen URL does not match the member list',
	remedy: 'Make --listen-peer-urls and the member list agree before you change another member.',
	needsRestart: true,
	severity: 'warning',
	layer: 'setup',
	reads: ['files', 'data', 'ports'],
	lacks(state) {
		// K3s and RKE2 choose the peer URLs themselves.
		const isNeeded = componentIn(state, 'etcd')?.process !== undefined && !state.rancher;
		return isNeeded && !state.etcdData?.members ? t('The member list in the database was not read.') : undefined;
	},
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const etcd = componentIn(state, 'etcd');
		const listed = findUnservedUrl(state);
		if (!etcd || listed === undefined) {
			return;
		}
		const read = all.filter(each => componentIn(each.state, 'etcd'));
		const isWhole = read.length === state.etcdData?.members?.length;
		const running = read.filter(each => componentIn(each.state, 'etcd')?.process);
		// Two members are connected as long as one of them listens as it should.
		const areAllCut = isWhole && running.length > 1 && running.every(each => findUnservedUrl(each.state) !== undefined);
		const text = t(
			'Set --listen-peer-urls back to {0} and port {1}, and keep the data. A peer URL can be changed only with quorum, one member at a time.',
			`${new URL(listed).protocol}//`,
			findPort(listed),
		);
		// With the same words for each host, the steps are printed once.
		const target = { component: 'etcd', name: t('this host'), host: name };
		yield {
			message: t(
				'The member list has {0} at {1}, but its --listen-peer-urls is {2}.',
				name,
				listed,
				etcd.flags['listen-peer-urls'] ?? '',
			),
			because: t('--listen-peer-urls has another scheme or port than the member list'),
			place: placeOfFlag(etcd, state, 'listen-peer-urls'),
			breaks: areAllCut ? [etcd] : [],
			steps: [byHand(machine, text), ...restart(installationOfHost(state), target).map(starting)],
		};
	},
});

/** At the address of a NAT, or at the port of another program, a proxy can pass the connections on. */
function findUnservedUrl(state: HostState): string | undefined {
	const etcd = componentIn(state, 'etcd');
	const process = etcd?.process;
	// A later edit is not in effect yet. The time of a start is rounded down by up to a second.
	if (!process || filesOf(etcd, state).some(({ modifiedAt }) => modifiedAt > process.startedAt + 1000)) {
		return undefined;
	}
	const { flags } = etcd;
	const members = state.etcdData?.members ?? [];
	const served = flags['listen-peer-urls']?.split(',') ?? [];
	const listed = members.find(({ name }) => name === flags['name'])?.peerUrls ?? [];
	if (members.length < 2 || served.length === 0 || ![...served, ...listed].every(isHttp)) {
		return undefined;
	}
	const isUnserved = (url: string): boolean => {
		const port = findPort(url);
		const atPort = served.filter(own => findPort(own) === port);
		const isOpen = state.listeners.some(
			each => each.port === port && (each.pid !== process.pid || atPort.length === 0),
		);
		const isHere = isOwnAddress(hostOf(url), state) || hostOf(url).split('.')[0] === state.hostname.split('.')[0];
		return isHere && !isOpen && atPort.every(own => new URL(own).protocol !== new URL(url).protocol);
	};
	return listed.every(isUnserved) ? listed[0] : undefined;
}
