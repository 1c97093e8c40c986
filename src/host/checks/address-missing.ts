import { parseAddress } from '../../base/formats/ip.ts';
import { canonicalHost, hostOf, isOwnAddress } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { isMemberOfServer } from '../../model/rancher.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';
import { restart } from '../../procedures/restart.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { agentOf, isRead, placeOfFlag, type Machine } from '../analysis/machine.ts';
import { byHand, starting } from '../analysis/steps.ts';

const listenFlags = ['listen-client-urls', 'listen-peer-urls', 'listen-metrics-urls', 'bind-address'];

/** kubeadm writes the address of the node into manifests, certificates and kubeconfigs. With a new address, for example from DHCP, the control plane does not start. */
export default hostCheck({
	id: 'host/address-missing',
	title: 'Configured IP address is not on the host',
	remedy:
		'Give the host its former address again, and make it static, unless another machine has it or the configuration is wrong.',
	severity: 'error',
	layer: 'host',
	reads: ['addresses', 'files'],
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const own = state.addresses.map(canonicalHost);
		const isMissing = (host: string): boolean =>
			parseAddress(host) !== undefined && !/^(?:127\.|0\.0\.0\.0$|::1?$)/.test(host) && !own.includes(host);
		yield* isRead(state, 'addresses') ? findMovedServer(machine, isMissing) : [];
		const uses = state.components.flatMap(component =>
			addressesOf(component).flatMap(([flag, host]) => (isMissing(host) ? [{ component, flag, host }] : [])),
		);
		for (const [address, alike] of Map.groupBy(isRead(state, 'addresses') ? uses : [], ({ host }) => host)) {
			const [first] = alike;
			const owner = all.find(other => other.state.addresses.map(canonicalHost).includes(address));
			const { because, text } = describeMissing(address, `--${first?.flag}`, name, owner?.name);
			yield {
				message: t('{0} does not have the address {1}, which its configuration uses.', name, address),
				because,
				evidence: [listAddresses(state)],
				place: first && placeOfFlag(first.component, state, first.flag),
				breaks: alike.map(({ component }) => component),
				// A running member keeps its socket at the lost address, and passes a probe at the loopback address.
				disables: alike
					.filter(({ flag }) => flag === 'listen-peer-urls' && state.listeners.some(each => each.address === address))
					.map(({ component }) => component),
				steps: [byHand(machine, text, ['ip', 'address'])],
			};
		}
	},
});

/** Two hosts with one address take each other off the network. */
function describeMissing(
	address: string,
	flag: string,
	host: string,
	owner: string | undefined,
): { because: string; text: string } {
	if (owner !== undefined) {
		return {
			because: t('{0} has the address {1}, which belongs to {2}', flag, address, owner),
			text: t(
				'If {0} was copied from {1}, set it to the address of {2}. If the hosts have swapped addresses, swap them back. Never give two hosts the same address.',
				flag,
				owner,
				host,
			),
		};
	}
	return {
		because: t('the host does not have the address {0} in {1}', address, flag),
		text: t(
			'Give {0} the address {1} again, and make it static, unless another machine has it or {2} is wrong. A new address also needs new certificates and a new peer URL of etcd.',
			host,
			address,
			flag,
		),
	};
}

function listAddresses({ addresses }: HostState): string {
	const present = addresses.map(canonicalHost).filter(isOwnAddress);
	return t('Its addresses are: {0}.', present.slice(0, 4).join(', ') || t('none'));
}

/** K3s and RKE2 choose an address at each start, and do not start if the member list has another one. */
function findMovedServer(machine: Machine, isMissing: (host: string) => boolean): Fault[] {
	const { name, state } = machine;
	const [service, { members = [], etcd, settings } = {}] = [agentOf(state), state.rancher];
	const listed = hostOf(members.find(member => isMemberOfServer(member, state))?.peerUrls[0] ?? '');
	const chosen = hostOf(etcd?.['advertise-client-urls'] ?? '');
	const given = settings?.['node-ip']?.values.flatMap(each => each.split(',')).map(canonicalHost) ?? [];
	const isGone = isMissing(listed);
	const isOther =
		listed !== '' && chosen !== '' && chosen !== listed && (service?.process !== undefined || !given.includes(listed));
	if (!service || parseAddress(listed) === undefined || !(isGone || isOther)) {
		return [];
	}
	const giveBack = t(
		'Give {0} the address {1} again, and make it static, unless another machine has it. If that is not possible, `quorum recover assess --hosts hosts.json` shows the safe way to keep the new one.',
		name,
		listed,
	);
	const [source] = settings?.['node-ip']?.sources ?? [];
	const file = source?.path || state.rancher?.configFile || '';
	const pin = byHand(machine, t('Set `node-ip` to {0} in {1}.', listed, file));
	return [
		{
			message: isGone
				? t('{0} does not have the address {1}, at which the member list has it.', name, listed)
				: t('{0} uses the address {1}, but the member list has it at {2}.', name, chosen, listed),
			because: isGone
				? t('the host no longer has the address {0}', listed)
				: t('its address has changed from {0} to {1}', listed, chosen),
			evidence: [listAddresses(state)],
			place: source && { path: source.path, text: source.name },
			breaks: [service],
			steps: [
				...(isGone ? [byHand(machine, giveBack, ['ip', 'address'])] : []),
				...(given.includes(listed) || (isGone && !source) ? [] : [pin]),
				...restart(installationOfHost(state), { component: service.component, name, host: name }).map(starting),
			],
		},
	];
}

/** An advertised address can be that of a NAT. It counts only if the kubelet's probe, which uses it, reaches no host. */
function addressesOf({ flags, health, component }: HostComponent): (readonly [flag: string, host: string])[] {
	const isKnown = component === 'etcd' || component.startsWith('kube-');
	const isProbed =
		health && ['timeout', 'error'].includes(health.outcome) && hostOf(health.url) === flags['advertise-address'];
	return [...(isKnown ? listenFlags : []), ...(isProbed ? ['advertise-address'] : [])].flatMap(flag =>
		(flags[flag]?.split(',') ?? []).map(
			value => [flag, value.includes('://') ? hostOf(value) : canonicalHost(value)] as const,
		),
	);
}
