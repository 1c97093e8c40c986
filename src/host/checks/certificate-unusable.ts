import { hostOf, isNamed } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { HostCertificate, HostComponent, HostState } from '../../model/host.ts';
import {
	adminKubeconfig,
	certificateAt,
	certificatesInUse,
	certificateSymptoms,
	hasSignedAny,
	kubeconfigOf,
	pathOf,
	shortName,
	usersOf,
} from '../analysis/certificates.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { componentIn, isRead, placeIn, type Machine } from '../analysis/machine.ts';
import { findOngoingErrors } from '../analysis/ongoing-errors.ts';
import { byHand } from '../analysis/steps.ts';

/** After a copy from another node or a manual renewal, a certificate can belong to another key or another CA. */
export default hostCheck({
	id: 'host/certificate-unusable',
	title: 'Certificate is unusable',
	remedy: 'Restore the certificate and its key from a backup, or issue new ones from the cluster CA.',
	severity: 'warning',
	layer: 'setup',
	reads: ['certificates'],
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const refusing = findRefusingAuthority(machine, all);
		const faultOf = (one: HostCertificate, because: string, steps: Step[]): Fault => {
			const users = usersOf(one, state);
			return {
				message: t('{0}: {1}.', name, because),
				because,
				place: users[0] && placeIn(users[0], state, one.path),
				breaks: users,
				files: [one.path],
				explains: certificateSymptoms,
				steps,
			};
		};
		for (const one of certificatesInUse(state)) {
			if (one.pair === 'differs' && !one.isAuthority) {
				const because = t('the key of {0} does not match the certificate', shortName(one));
				yield faultOf(one, because, replace(one, machine));
			} else if (
				!one.certificate &&
				(one.pair !== 'unknown' || isUnreadable(one, state) || one === refusing) &&
				one.path.endsWith('.crt')
			) {
				yield faultOf(one, t('{0} contains no certificate', shortName(one)), replace(one, machine));
			}
		}
		const etcd = componentIn(state, 'etcd');
		const peer = certificateAt(state, pathOf(etcd, 'peer-cert-file'));
		const [url = ''] = etcd?.flags['initial-advertise-peer-urls']?.split(',') ?? [];
		if (peer?.certificate && url.startsWith('https:') && !isNamed(hostOf(url), peer.certificate.names)) {
			const because = t('{0} is not valid for {1}, the address of this member', shortName(peer), hostOf(url));
			const text = t('Reissue {0} with this address, from the cluster CA.', peer.path);
			yield faultOf(peer, because, [byHand(machine, text)]);
		}
		const kubelet = componentIn(state, 'kubelet');
		const serving = certificateAt(state, '/var/lib/kubelet/pki/kubelet.crt');
		if (kubelet && serving && !serving.certificate && usersOf(serving, state).length === 0) {
			const text = t('Move it and kubelet.key aside. The kubelet signs a new one for itself.');
			const fault = faultOf(serving, t('{0} contains no certificate', serving.path), [byHand(machine, text)]);
			yield { ...fault, breaks: [kubelet] };
		}
		for (const { one, authority, verifier, isRefused } of isRead(state, 'certificates')
			? trustsOf(state, refusing !== undefined)
			: []) {
			if (one?.certificate && authority?.certificate && !isSignedBy(one, authority, state, isRefused)) {
				const because = t(
					'{0} is not signed by {1}, the CA that {2} trusts',
					shortName(one),
					shortName(authority),
					verifier,
				);
				const fault = faultOf(one, because, replace(one, machine));
				const distrusting = isRefused && verifier !== 'etcd' ? listDistrusting(state) : [];
				const isOfClient = /\.(?:conf|pem)$/.test(one.path);
				yield {
					...fault,
					...describeForeignAuthority(authority, machine),
					evidence: [t('Its issuer is "{0}".', one.certificate.issuer)],
					breaks: [
						...(fault.breaks ?? []),
						...state.components.filter(each => each.component === verifier && each.component !== 'etcd' && !isOfClient),
					],
					// They run on without access.
					disables: isOfClient ? fault.breaks : distrusting,
					effect: isOfClient ? t('Requests on {0} fail', name) : undefined,
				};
			}
		}
	},
});

/** Whether a program that uses the file finds no certificate either. An empty file has its own check. */
function isUnreadable(one: HostCertificate, state: HostState): boolean {
	return usersOf(one, state).some(
		({ paths, log }) =>
			paths.some(({ path, found }) => path === one.path && found === 'file') &&
			[...(log?.previous ?? []), ...(log?.lines ?? [])].some(line => line.includes('PEM data in certificate input')),
	);
}

/** The peer CA of etcd, if it has signed no certificate of its host, and etcd tells its peers that their CA is unknown. */
function findRefusingAuthority({ name, state }: Machine, all: readonly Machine[]): HostCertificate | undefined {
	const authority = certificateAt(state, pathOf(componentIn(state, 'etcd'), 'peer-trusted-ca-file'));
	const tests = all
		.flatMap(other => other.state.connections ?? [])
		.filter(({ service, target }) => service === 'etcd-peer' && target === name);
	const isRefusing = tests.length > 0 && tests.every(({ detail = '' }) => detail.includes('alert unknown ca'));
	return authority && isRefusing && !hasSignedAny(authority.path, state) ? authority : undefined;
}

/** A CA that has signed no certificate of its host is one fault, however many that concerns. */
function describeForeignAuthority(authority: HostCertificate, machine: Machine): Partial<Fault> {
	if (hasSignedAny(authority.path, machine.state)) {
		return {};
	}
	const text = t(
		'Compare {0} with that of another node or of a backup, and restore it if it differs. Otherwise, issue the certificates again from it. Do not create a new CA.',
		authority.path,
	);
	return {
		because: t('the CA {0} has signed none of the certificates of its host', authority.path),
		files: [authority.path],
		steps: [byHand(machine, text)],
	};
}

interface Trust {
	readonly one: HostCertificate | undefined;
	readonly authority: HostCertificate | undefined;
	readonly verifier: string;
	/** A test or a log shows that the verification fails. */
	readonly isRefused?: boolean;
}

/** Who verifies which certificate, as far as both are on this host. */
function trustsOf(state: HostState, refusesPeers: boolean): Trust[] {
	const [etcd, server] = [componentIn(state, 'etcd'), componentIn(state, 'kube-apiserver')];
	const at = (component: HostComponent | undefined, flag: string) => certificateAt(state, pathOf(component, flag));
	const peers = (state.connections ?? []).filter(({ service }) => service === 'etcd-peer');
	const clients = [adminKubeconfig(state), ...state.components.map(each => kubeconfigOf(each, state))];
	return [
		{ one: at(server, 'etcd-certfile'), authority: at(etcd, 'trusted-ca-file'), verifier: 'etcd' },
		{ one: at(etcd, 'cert-file'), authority: at(server, 'etcd-cafile'), verifier: 'kube-apiserver' },
		{
			one: at(etcd, 'peer-cert-file'),
			authority: at(etcd, 'peer-trusted-ca-file'),
			verifier: 'etcd',
			isRefused: refusesPeers || (peers.length > 0 && peers.every(({ outcome }) => outcome === 'untrusted')),
		},
		...findDistrustedServer(state, at(server, 'tls-cert-file'), at(server, 'client-ca-file')),
		...clients.map(client => ({
			one: certificateAt(state, client?.clientCertificate),
			authority: at(server, 'client-ca-file'),
			verifier: 'kube-apiserver',
		})),
	];
}

/** An API server can have other certificates for some names, so its own counts only if a client on this host refuses it. */
function findDistrustedServer(
	state: HostState,
	one: HostCertificate | undefined,
	authority: HostCertificate | undefined,
): Trust[] {
	// With another CA than that of the cluster, its kubeconfig is at fault.
	const client = listDistrusting(state).find(each => kubeconfigOf(each, state)?.trusts.includes(authority?.path ?? ''));
	return client ? [{ one, authority, verifier: client.component, isRefused: true }] : [];
}

function listDistrusting(state: HostState): HostComponent[] {
	return state.components.filter(each =>
		findOngoingErrors(each, state).some(({ reason }) => reason?.id === 'api-server/unknown-authority'),
	);
}

/** A certificate that no CA on the host has signed may come from an intermediate CA, unless it names that one as its issuer. */
function isSignedBy(one: HostCertificate, authority: HostCertificate, state: HostState, isRefused = false): boolean {
	const chain = new Set(one.signedBy);
	for (const path of chain) {
		certificateAt(state, path)?.signedBy.forEach(each => chain.add(each));
	}
	const isUnknown = !isRefused && chain.size === 0 && one.certificate?.issuer !== authority.certificate?.subject;
	return isUnknown || chain.has(authority.path);
}

function replace(one: HostCertificate, machine: Machine): Step[] {
	const text = t(
		'Compare the CA certificates with those of another node, and restore the files that differ from a backup. If the CA is right, issue {0} again from it. Do not create a new CA.',
		one.path,
	);
	return [byHand(machine, text)];
}
