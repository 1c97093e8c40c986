import { t } from '../base/localize.ts';
import type { Layer } from '../model/layer.ts';
import type { ErrorChain } from './error-chain.ts';
import { remedies } from './rules/remedies.ts';
import type { Target } from './rules/rule.ts';

/** What an error means. Without a layer, the configuration of the program itself is wrong. */
export interface Meaning {
	readonly because: string;
	readonly remedy: string;
	readonly layer?: Layer | undefined;
	readonly isSymptom?: boolean | undefined;
}

const layersOfTargets: Readonly<Record<Target, Layer>> = {
	etcd: 'etcd',
	'etcd-peer': 'etcd',
	'api-server': 'api-server',
	kubelet: 'kubelet',
	runtime: 'runtime',
	registry: 'setup',
	webhook: 'admission',
	file: 'setup',
};

/** Explains an error by its target and its last link. `name` is the program that reports it. */
export function chainMeaning(chain: ErrorChain, name: string): Meaning | undefined {
	return hostMeaning(chain, name) ?? credentialMeaning(chain, name) ?? connectionMeaning(chain, name);
}

function hostMeaning({ failure, words, address, path, target }: ErrorChain, name: string): Meaning | undefined {
	const ofFile =
		path === undefined ? t('{0} cannot use a file: {1}', name, words) : t('{0} cannot use {1}: {2}', name, path, words);
	switch (failure) {
		case 'no-space':
			return {
				layer: 'host',
				because:
					path === undefined
						? t('the disk of {0} is full', name)
						: t('{0} cannot write {1}, because the disk is full', name, path),
				remedy: t(
					'Check `df -h` and `df -i`, and free space on that file system, for example old logs and unused images. Do not delete files in the data directory of etcd.',
				),
			};
		case 'read-only':
			return {
				layer: 'host',
				because: ofFile,
				remedy: t(
					'In a pod, check that a volume without readOnly is mounted there. On the host, read `dmesg`: the kernel makes a file system read-only after disk errors.',
				),
			};
		case 'io-error':
			return {
				layer: 'host',
				because: ofFile,
				remedy: t(
					'Read `dmesg` for errors of the disk or the file system. Copy the data to another disk before you repair it.',
				),
			};
		case 'too-many-files':
			return {
				layer: 'host',
				because: t('{0} has too many open files', name),
				remedy: t(
					'Raise LimitNOFILE of its unit, or of the container runtime. Also check fs.inotify.max_user_instances.',
				),
			};
		case 'address-in-use':
			return {
				layer: 'setup',
				because: t('{0} cannot listen on {1}, because another process uses it', name, address ?? t('its port')),
				remedy: t('Check which process uses {0} (`ss -ltnp`).', address ?? t('its port')),
			};
		case 'no-address':
			return {
				layer: 'host',
				because: t(
					'{0} cannot listen on {1}, because this host does not have that address',
					name,
					address ?? t('its port'),
				),
				remedy: t(
					'Compare it with `ip address`. If the address of the host changed, restore the old one: certificates and the other members depend on it. Otherwise, correct the listen address.',
				),
			};
		case 'not-found':
		case 'permission':
			if (target === 'runtime' && failure === 'permission') {
				return {
					because: t('{0} cannot use {1}: {2}', name, address ?? '', words),
					remedy: t('Run the command as root.'),
				};
			}
			return path === undefined
				? undefined
				: {
						because: t('{0} cannot read {1}: {2}', name, path, words),
						remedy:
							failure === 'permission'
								? t(
										'Compare the user of the program, such as runAsUser of a pod, with the owner of the file and its folders. Also check the SELinux label. Keep private keys unreadable for others.',
									)
								: t('Check that the file exists, and that it is mounted if the component runs in a pod.'),
					};
		default:
			return undefined;
	}
}

function credentialMeaning(chain: ErrorChain, name: string): Meaning | undefined {
	const { failure, words, target } = chain;
	const server = serverOf(chain);
	const isEtcd = target === 'etcd' || target === 'etcd-peer';
	switch (failure) {
		case 'not-yet-valid':
			return {
				layer: 'host',
				because: t('the certificate of {0} is not valid yet, according to the clock of {1}', server, name),
				remedy: t(
					'Compare the clocks of both hosts with `timedatectl`, and synchronize them. A new certificate does not help.',
				),
			};
		case 'expired':
			return {
				layer: 'setup',
				because: t('the certificate of {0} has expired', server),
				remedy: isEtcd
					? say('certificateExpired')
					: target === undefined
						? t('Renew the certificate of that server. If it is new, check the clocks.')
						: say('renewAll'),
			};
		case 'wrong-name': {
			const [, names, wanted] = /valid for (.*), not (\S*)/.exec(words) ?? [];
			return {
				layer: 'setup',
				because:
					names === undefined
						? t('the certificate of {0} has no SAN for this address', server)
						: t('the certificate of {0} is valid for {1}, but not for {2}', server, names, wanted ?? ''),
				remedy:
					target === 'kubelet'
						? t(
								'The kubelet uses a self-signed certificate. Set serverTLSBootstrap: true in KubeletConfiguration, restart kubelet, and approve its CertificateSigningRequest.',
							)
						: target === 'api-server'
							? t(
									'Connect to an address that is in the certificate. Or, with kubeadm, add this one to apiServer.certSANs in the configuration FILE of the cluster. Then, on one control plane node at a time, move apiserver.crt and apiserver.key aside, and run `kubeadm init phase certs apiserver --config FILE`.',
								)
							: say('certificateNames'),
			};
		}
		case 'unknown-authority':
			return {
				layer: 'setup',
				because: t('{0} does not trust the CA of {1}', name, server),
				remedy: target === 'api-server' ? kubeconfigRemedy(name) : say('certificateAuthority'),
			};
		case 'client-rejected':
			return {
				layer: 'setup',
				because: t('{0} rejects the client certificate of {1}', server, name),
				remedy: isEtcd
					? t(
							'Use a client certificate that the CA of etcd issued and that has not expired. With kubeadm, `kubeadm certs renew apiserver-etcd-client` issues that of the API server. The log of etcd names the reason.',
						)
					: t('Check the dates and the CA of the client certificate. The log of the server names the reason.'),
			};
		case 'wrong-scheme':
			return {
				because: t('{0} and {1} do not agree on TLS', name, server),
				remedy: t('Check the port, and whether the URL must start with http:// or https://.'),
			};
		case 'unauthorized':
			return target === undefined && chain.address === undefined
				? undefined
				: {
						layer: 'setup',
						because: t('{0} does not accept the credentials of {1}', server, name),
						remedy: t(
							'The client certificate or token has expired, or is from another cluster. With kubeadm, run `kubeadm certs check-expiration`. After a renewal, restart the component, or copy the new admin.conf to ~/.kube/config.',
						),
					};
		case 'not-admitted':
			return target === 'api-server'
				? {
						layer: 'admission',
						because: t('{0} does not admit the request: {1}', server, words),
						remedy: t('Change the object as the message says, or ask the owner of the policy.'),
					}
				: undefined;
		case 'forbidden':
			return target === 'api-server'
				? {
						layer: 'admission',
						because: t('{0} denies a request of {1}', server, name),
						remedy: t(
							'Check the user in the line, and grant it the permission with RBAC. The user system:anonymous means that no credentials were sent. If the line names no user, check HTTPS_PROXY and NO_PROXY.',
						),
					}
				: undefined;
		default:
			return undefined;
	}
}

function connectionMeaning(chain: ErrorChain, name: string): Meaning | undefined {
	const { failure, words, target, address } = chain;
	if (target === 'file' || (target === undefined && address === undefined)) {
		return undefined;
	}
	const server = serverOf(chain);
	if (failure === 'proxy') {
		return {
			because: t(
				'{0} connects to {1} through a proxy, which fails: {2}',
				name,
				server,
				words.replace(/^proxyconnect tcp: (?:dial tcp: )?|^connect to the server: /, ''),
			),
			remedy: t(
				'Check HTTPS_PROXY. Add the addresses of the nodes, the control plane endpoint, and the service and pod networks to NO_PROXY.',
			),
		};
	}
	if (failure === 'unknown-host') {
		return {
			layer: 'host',
			because: t('{0} cannot resolve the name of {1}', name, server),
			remedy: t('Check the name, the DNS servers in /etc/resolv.conf, and /etc/hosts on this host.'),
		};
	}
	if (target === 'runtime') {
		return {
			layer: 'runtime',
			isSymptom: true,
			because: t('the container runtime does not respond to {0} at {1}', name, address ?? ''),
			remedy: say('startRuntime'),
		};
	}
	if (!['refused', 'no-route', 'timeout', 'closed'].includes(failure)) {
		return undefined;
	}
	const isRefused = failure === 'refused';
	const network = isRefused
		? []
		: [t('Check the address, the route, the firewall and any proxy or load balancer in between.')];
	return {
		layer: target && layersOfTargets[target],
		isSymptom: target !== undefined,
		because: t('{0} cannot reach {1}: {2}', name, server, isRefused ? 'connection refused' : words),
		remedy: [...network, serverRemedy(target)].join(' '),
	};
}

/** A component must not get the rights of an administrator. */
function kubeconfigRemedy(name: string): string {
	return /^kube(?:let|-)/.test(name)
		? t(
				'Compare the CA in its kubeconfig with /etc/kubernetes/pki/ca.crt, here and on another node, and restore the one that differs. Do not create a new CA. Also check NO_PROXY.',
			)
		: t(
				'The kubeconfig is from another or an earlier cluster, or a proxy intercepts the connection. Use a current kubeconfig, such as /etc/kubernetes/admin.conf, and check KUBECONFIG and NO_PROXY.',
			);
}

function serverRemedy(target: Target | undefined): string {
	switch (target) {
		case 'api-server':
			return `${t('Check that kube-apiserver is running on this address.')} ${say('diagnoseNode')}`;
		case 'etcd':
		case 'etcd-peer':
			return `${t('Check that etcd is running on this address, and read its log.')} ${say('diagnoseNode')}`;
		case 'kubelet':
			return `${t('Check that the kubelet is running, and read `journalctl -u kubelet`.')} ${say('diagnoseNode')}`;
		default:
			return t('Check that the server is running on this address.');
	}
}

function serverOf({ target, address }: ErrorChain): string {
	const server =
		target === 'api-server'
			? t('the API server')
			: target === 'kubelet'
				? t('the kubelet')
				: target === 'etcd' || target === 'etcd-peer'
					? 'etcd'
					: undefined;
	return server !== undefined && address !== undefined
		? t('{0} at {1}', server, address)
		: (server ?? address ?? t('the server'));
}

function say(name: keyof typeof remedies): string {
	const row = { remedy: remedies[name] };
	return t(row.remedy);
}
