import { compareVersions, parseVersion } from '../../base/version.ts';
import { fieldAt } from '../analysis/config-tree.ts';
import { urlWith, type Configuration } from './configuration.ts';
import { findArgument, type Flag } from './extra-args.ts';
import { concat, joinPath, readField, readList, unknown, type Value } from './value.ts';

/** The flags that kubeadm sets itself, by name. Source: `phases/controlplane` and `phases/etcd` of kubeadm. */
export type DefaultFlags = Readonly<Record<string, string | Value | undefined>>;

export function etcdFlags(configuration: Configuration, imageTag: Value): DefaultFlags {
	const { address, loopback, nodeName, certificatesDir, isJoin } = configuration;
	const [client, peer] = [urlWith('https', address, '2379'), urlWith('https', address, '2380')];
	const file = (name: string) => joinPath(certificatesDir, `etcd/${name}`);
	const members = unknown('members');
	return {
		name: nodeName,
		'data-dir': configuration.dataDir,
		'listen-client-urls': concat(urlWith('https', loopback, '2379'), ',', client),
		'advertise-client-urls': client,
		'listen-peer-urls': peer,
		'initial-advertise-peer-urls': peer,
		'initial-cluster': isJoin ? members : { ...concat(nodeName, '=', peer), onOtherNodes: members.text },
		'initial-cluster-state': isJoin ? 'existing' : undefined,
		'listen-metrics-urls': urlWith('http', loopback, '2381'),
		'cert-file': file('server.crt'),
		'key-file': file('server.key'),
		'trusted-ca-file': file('ca.crt'),
		'client-cert-auth': 'true',
		'peer-cert-file': file('peer.crt'),
		'peer-key-file': file('peer.key'),
		'peer-trusted-ca-file': file('ca.crt'),
		'peer-client-cert-auth': 'true',
		'snapshot-count': '10000',
		...etcdFeatureFlags(configuration, imageTag),
	};
}

function etcdFeatureFlags({ release }: Configuration, imageTag: Value): DefaultFlags {
	const { minor } = release.version;
	const etcd = parseVersion(imageTag.text);
	const isOldEtcd = etcd !== undefined && compareVersions(etcd, { major: 3, minor: 6, patch: 0 }) < 0;
	return minor >= 36 || (minor >= 34 && !isOldEtcd)
		? { 'feature-gates': 'InitialCorruptCheck=true', 'watch-progress-notify-interval': '5s' }
		: {
				'experimental-initial-corrupt-check': 'true',
				'experimental-watch-progress-notify-interval': minor >= 25 ? '5s' : undefined,
			};
}

export function apiServerFlags(
	configuration: Configuration,
	own: readonly Flag[],
	ofEtcd: readonly Flag[],
): DefaultFlags {
	const file = (name: string) => joinPath(configuration.certificatesDir, name);
	const hasAuthorizationFile = configuration.release.version.minor >= 30 && findArgument(own, 'authorization-config');
	return {
		'advertise-address': configuration.address,
		'secure-port': configuration.bindPort,
		'service-cluster-ip-range': configuration.serviceSubnet,
		'allow-privileged': 'true',
		'authorization-mode': hasAuthorizationFile ? undefined : 'Node,RBAC',
		'enable-admission-plugins': 'NodeRestriction',
		'enable-bootstrap-token-auth': 'true',
		'client-ca-file': file('ca.crt'),
		'tls-cert-file': file('apiserver.crt'),
		'tls-private-key-file': file('apiserver.key'),
		'kubelet-client-certificate': file('apiserver-kubelet-client.crt'),
		'kubelet-client-key': file('apiserver-kubelet-client.key'),
		'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
		'service-account-issuer': concat('https://kubernetes.default.svc.', configuration.dnsDomain),
		'service-account-key-file': file('sa.pub'),
		'service-account-signing-key-file': file('sa.key'),
		'proxy-client-cert-file': file('front-proxy-client.crt'),
		'proxy-client-key-file': file('front-proxy-client.key'),
		'requestheader-allowed-names': 'front-proxy-client',
		'requestheader-client-ca-file': file('front-proxy-ca.crt'),
		'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
		'requestheader-group-headers': 'X-Remote-Group',
		'requestheader-username-headers': 'X-Remote-User',
		...storageFlags(configuration, ofEtcd),
	};
}

function storageFlags(
	{ externalEtcd, certificatesDir, loopback }: Configuration,
	ofEtcd: readonly Flag[],
): DefaultFlags {
	if (!externalEtcd) {
		return {
			'etcd-servers': findArgument(ofEtcd, 'advertise-client-urls') ?? urlWith('https', loopback, '2379'),
			'etcd-cafile': joinPath(certificatesDir, 'etcd/ca.crt'),
			'etcd-certfile': joinPath(certificatesDir, 'apiserver-etcd-client.crt'),
			'etcd-keyfile': joinPath(certificatesDir, 'apiserver-etcd-client.key'),
		};
	}
	const [certificate, key] = [readField(externalEtcd, 'certFile'), readField(externalEtcd, 'keyFile')];
	const endpoints = readList(fieldAt(externalEtcd, 'endpoints'));
	return {
		'etcd-servers': endpoints.text === '' ? unknown('endpoints', [externalEtcd]) : endpoints,
		'etcd-cafile': readField(externalEtcd, 'caFile'),
		...(certificate && key && { 'etcd-certfile': certificate, 'etcd-keyfile': key }),
	};
}

export function controllerManagerFlags(configuration: Configuration): DefaultFlags {
	const { podSubnet, serviceSubnet } = configuration;
	const file = (name: string) => joinPath(configuration.certificatesDir, name);
	return {
		...clientFlags('/etc/kubernetes/controller-manager.conf'),
		'cluster-name': configuration.clusterName,
		controllers: '*,bootstrapsigner,tokencleaner',
		'client-ca-file': file('ca.crt'),
		'root-ca-file': file('ca.crt'),
		'cluster-signing-cert-file': file('ca.crt'),
		'cluster-signing-key-file': file('ca.key'),
		'requestheader-client-ca-file': file('front-proxy-ca.crt'),
		'service-account-private-key-file': file('sa.key'),
		'use-service-account-credentials': 'true',
		...(podSubnet && {
			'allocate-node-cidrs': { ...podSubnet, text: 'true' },
			'cluster-cidr': podSubnet,
			'service-cluster-ip-range': serviceSubnet,
		}),
	};
}

export function schedulerFlags(): DefaultFlags {
	return clientFlags('/etc/kubernetes/scheduler.conf');
}

function clientFlags(kubeconfig: string): DefaultFlags {
	return {
		'bind-address': '127.0.0.1',
		'leader-elect': 'true',
		kubeconfig,
		'authentication-kubeconfig': kubeconfig,
		'authorization-kubeconfig': kubeconfig,
	};
}
