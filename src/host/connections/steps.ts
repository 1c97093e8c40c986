import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { manual, onHost, type ManualStep } from '../../model/action.ts';
import type { HostService } from '../../model/host.ts';
import { pathOf } from '../analysis/certificates.ts';
import { componentIn, type Machine } from '../analysis/machine.ts';
import { readLog } from '../analysis/steps.ts';
import { programs } from './listening.ts';
import { findAddress } from './targets.ts';
import { describePairs, listPorts, nameTarget, type Faults } from './words.ts';

/** What cures faults of one kind. Each command only shows the present settings. */
export function cureFaults(faults: Faults, all: readonly Machine[]): ManualStep[] {
	const [{ kind, from, connection }] = faults;
	const sources = namesOf(faults.map(each => each.from.name));
	const targets = namesOf(faults.map(each => nameTarget(each.connection)));
	const [ports, name, address] = [listPorts(faults), hostOf(connection.url), findAddress(connection)];
	const onSource = (text: string, ...commands: readonly string[][]) => showOn(from.name, text, commands);
	const onTarget = (text: string, ...commands: readonly string[][]) => showOn(nameTarget(connection), text, commands);
	switch (kind) {
		case 'unresolved':
		case 'other-address':
			return [onSource(t('Correct the name in DNS or in /etc/hosts of {0}.', sources), ['getent', 'hosts', name])];
		case 'no-route': {
			const text = t(
				'Restore the route from {0} to {1}. If it exists, look for a firewall rule that rejects these connections.',
				sources,
				targets,
			);
			return [onSource(text, ['ip', 'route', 'get', address], ['ip', 'route', 'show'])];
		}
		case 'only-small': {
			const text = t(
				'Set the MTU of {0} to what the path carries, or raise that of the path. Allow the ICMP message "fragmentation needed". This ping tests an MTU of 1500: change its size to find the limit.',
				namesOf(faults.flatMap(each => [each.from.name, nameTarget(each.connection)])),
			);
			const size = address.includes(':') ? '1452' : '1472';
			return [onSource(text, ['ip', 'link', 'show'], ['ping', '-M', 'do', '-s', size, '-c', '3', '-W', '1', address])];
		}
		case 'refused':
		case 'rejected':
		case 'dropped': {
			const text = t(
				'Allow TCP port {0} {1}. The rule can be in the firewall of either host, or in a security group between them. If there is none, check the routes in both directions.',
				ports,
				describePairs(faults),
			);
			return [showOn(findSuspect(faults), text, [['iptables-save'], ['nft', 'list', 'ruleset']])];
		}
		case 'other-program': {
			const text = t(
				'Find out which machine and program have {0}. Correct the address, or move that program.',
				connection.url,
			);
			return [onSource(text, ['ip', 'route', 'get', address], ['ip', 'neighbor', 'show', address])];
		}
		case 'closed': {
			const program = programs[connection.service];
			const text = t('Look for the reason in the log of {0} on {1}, and check its TLS settings.', program, targets);
			const machine = all.find(each => each.name === connection.target);
			const server = machine && componentIn(machine.state, program);
			return [server ? readLog(server, machine, text) : manual(text)];
		}
		case 'no-tls':
			return [onTarget(t('Make port {0} of {1} use TLS, as its URL {2} says.', ports, targets, connection.url))];
		case 'wrong-name': {
			const text = t(
				'Issue a certificate for {0} that has {1} as a SAN, with the same CA.',
				nameTarget(connection),
				name,
			);
			return [onTarget(text, ...showCertificate(findServerCertificate(faults, all)))];
		}
		case 'untrusted': {
			const text = t(
				'Check the dates and the issuer of this certificate. Issue it again with the CA of the cluster, or give {0} that CA if it has another one.',
				sources,
			);
			return [onTarget(text, ...showCertificate(findServerCertificate(faults, all)))];
		}
		case 'certificate-refused': {
			const text = t(
				'Check that this certificate is from the CA that {0} trusts, and allows client authentication. A peer certificate must also have the address from which {1} connects as a SAN. Then issue a new one.',
				targets,
				from.name,
			);
			return [onSource(text, ...showCertificate(connection.certificate))];
		}
	}
}

/** The host that the most of these connections have in common; a target goes first. A load balancer is no host. */
function findSuspect(faults: Faults): string {
	const ends = [...faults.flatMap(({ connection }) => connection.target ?? []), ...faults.map(({ from }) => from.name)];
	const count = (name: string): number => ends.filter(each => each === name).length;
	return ends.toSorted((a, b) => count(b) - count(a))[0] ?? '';
}

function showOn(host: string, text: string, commands: readonly string[][]): ManualStep {
	return manual(text, { host, calls: commands.map(words => onHost(...words)) });
}

/** A kubeconfig is no file for openssl. */
function showCertificate(path: string | undefined): string[][] {
	return path === undefined || path.endsWith('.conf') ? [] : [['openssl', 'x509', '-noout', '-text', '-in', path]];
}

const serverFlags: Readonly<Record<HostService, string>> = {
	'etcd-peer': 'peer-cert-file',
	'etcd-client': 'cert-file',
	endpoint: 'tls-cert-file',
	'api-server': 'tls-cert-file',
	kubelet: 'tls-cert-file',
};

function findServerCertificate([{ connection }]: Faults, all: readonly Machine[]): string | undefined {
	const state = all.find(({ name }) => name === connection.target)?.state;
	return state && pathOf(componentIn(state, programs[connection.service]), serverFlags[connection.service]);
}
