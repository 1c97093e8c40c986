import { hostOf, isNamed } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { HostCertificate, HostComponent, HostState } from '../../model/host.ts';
import {
	adminKubeconfig,
	certificateAt,
	certificatesInUse,
	certificateSymptoms,
	kubeconfigOf,
	pathOf,
	shortName,
	usersOf,
} from '../analysis/certificates.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { componentIn, isRead, placeIn, type Machine } from '../analysis/machine.ts';
import { findOngoingErrors } from '../analysis/ongoing-errors.ts';
import { byHand, run } from '../analysis/steps.ts';

/** After a copy from another node or a manual renewal, a certificate can belong to another key or another CA. */
export default hostCheck({
	id: 'host/certificate-unusable',
	title: 'Certificate is damaged, or does not match its key, CA or host',
	remedy: 'Restore the certificate and its key from a backup, or issue new ones from the CA of the cluster.',
	severity: 'warning',
	layer: 'setup',
	reads: ['certificates'],
	*faults(machine) {
		const { name, state } = machine;
		const faultOf = (one: HostCertificate, because: string, steps: Step[]): Fault => {
			const users = usersOf(one, state);
			return {
				message: t('{0}: {1}.', name, because),
				because,
				place: users[0] && placeIn(users[0], state, one.path),
				breaks: users,
				explains: certificateSymptoms,
				steps,
			};
		};
		for (const one of certificatesInUse(state)) {
			const authority = certificateAt(state, one.signedBy[0]);
			if (one.pair === 'differs' && !one.isAuthority) {
				const because = t('the key of {0} does not match the certificate', shortName(one));
				yield faultOf(one, because, replace(one, authority, machine));
			} else if (
				!one.certificate &&
				(one.pair !== 'unknown' || isUnreadable(one, state)) &&
				one.path.endsWith('.crt')
			) {
				yield faultOf(one, t('{0} contains no certificate', shortName(one)), replace(one, undefined, machine));
			}
		}
		const etcd = componentIn(state, 'etcd');
		const peer = certificateAt(state, pathOf(etcd, 'peer-cert-file'));
		const [url = ''] = etcd?.flags['initial-advertise-peer-urls']?.split(',') ?? [];
		if (peer?.certificate && url.startsWith('https:') && !isNamed(hostOf(url), peer.certificate.names)) {
			const because = t('{0} is not valid for {1}, the address of this member', shortName(peer), hostOf(url));
			const text = t('Issue {0} again with this address, from the CA of the cluster.', peer.path);
			yield faultOf(peer, because, [byHand(machine, text)]);
		}
		const kubelet = componentIn(state, 'kubelet');
		const serving = certificateAt(state, '/var/lib/kubelet/pki/kubelet.crt');
		if (kubelet && serving && !serving.certificate && usersOf(serving, state).length === 0) {
			const text = t('Move it and kubelet.key aside. The kubelet signs a new one for itself.');
			const fault = faultOf(serving, t('{0} contains no certificate', serving.path), [byHand(machine, text)]);
			yield { ...fault, breaks: [kubelet] };
		}
		for (const { one, authority, verifier, isRefused } of isRead(state, 'certificates') ? trustsOf(state) : []) {
			if (one?.certificate && authority?.certificate && !isSignedBy(one, authority, state, isRefused)) {
				const because = t(
					'{0} is not signed by {1}, the CA that {2} trusts',
					shortName(one),
					shortName(authority),
					verifier,
				);
				const fault = faultOf(one, because, replace(one, authority, machine));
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

/** A CA that has signed no certificate of its host is one fault, however many that concerns. */
function describeForeignAuthority(authority: HostCertificate, machine: Machine): Partial<Fault> {
	const { certificates } = machine.state;
	if (certificates.some(({ isAuthority, signedBy }) => !isAuthority && signedBy.includes(authority.path))) {
		return {};
	}
	const text = t(
		'Compare {0} with that of another node or of a backup, and restore it if it differs. Otherwise, issue the certificates again from it. Do not create a new CA.',
		authority.path,
	);
	return {
		because: t('the CA {0} has signed none of the certificates of its host', authority.path),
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
function trustsOf(state: HostState): Trust[] {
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
			isRefused: peers.length > 0 && peers.every(({ outcome }) => outcome === 'untrusted'),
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

/** Unless it has signed most of the other certificates that it should have, the CA may be the file that was replaced. */
function isOfCluster(authority: HostCertificate, faulty: HostCertificate, state: HostState): boolean {
	const others = state.certificates.filter(each => each !== faulty && !each.isAuthority);
	const signed = others.filter(({ signedBy }) => signedBy.includes(authority.path));
	const expected = trustsOf(state).flatMap(trust => (trust.authority === authority ? [trust.one] : []));
	return signed.length > others.filter(each => expected.includes(each) && !signed.includes(each)).length;
}

/** What `kubeadm certs renew` calls its files. It keeps the names in a certificate, and creates a new key. */
const renewable =
	/^\/etc\/kubernetes\/(?:pki\/(apiserver|apiserver-(?:etcd|kubelet)-client|front-proxy-client|etcd\/(?:server|peer))\.crt|((?:admin|controller-manager|scheduler)\.conf))$/;

function replace(one: HostCertificate, authority: HostCertificate | undefined, machine: Machine): Step[] {
	const { state } = machine;
	const [, certificate, kubeconfig] = renewable.exec(one.path) ?? [];
	const name = certificate?.replace('/', '-') ?? kubeconfig;
	// A copy of another server's certificate has the wrong names.
	const hasOwnNames = one.pair === 'differs' || !one.certificate?.serverAuth;
	if (name === undefined || authority?.pair !== 'matches' || !isOfCluster(authority, one, state) || !hasOwnNames) {
		const text = t(
			'Compare the CA certificates with those of another node, and restore the files that differ from a backup. If the CA is right, issue {0} again from it. Do not create a new CA.',
			one.path,
		);
		return [byHand(machine, text)];
	}
	const backup = `/etc/kubernetes/backup-${state.now}`;
	const backUp = run(
		machine,
		t('Back up the certificates.'),
		['mkdir', '-m', '700', '-p', backup],
		['cp', '-a', '-n', kubeconfig === undefined ? '/etc/kubernetes/pki' : one.path, backup],
	);
	return [
		{ ...backUp, intent: { to: 'follow-recipe' } },
		run(machine, t('Issue a new certificate and key.'), ['kubeadm', 'certs', 'renew', name]),
	];
}
