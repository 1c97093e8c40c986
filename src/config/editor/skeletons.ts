import { t } from '../../base/localize.ts';
import { parseVersion } from '../../base/version.ts';
import type { Targets } from '../../model/facts.ts';
import { newestApi } from '../schema/kubeadm-migration.ts';
import { newestKubernetes } from '../schema/kubernetes-versions.ts';
import { tabStop, withTabStops, type Completion, type Completions } from './completion-item.ts';

/** Fewer letters are also the start of other files. */
const minLetters = 3;

/**
 * Whole documents for an empty file, or for an empty document of a kubeadm file. Most empty files become something else, so a
 * skeleton is offered only before anything is typed, or for the start of a word of its label. Undefined elsewhere.
 */
export function skeletonsAt(text: string, offset: number, targets: Targets): Completions | undefined {
	const start = text.slice(0, offset).lastIndexOf('\n') + 1;
	const typed = text.slice(start, offset);
	const [above, below] = [text.slice(0, start).split(/^---.*$/m), text.slice(offset).split(/^---/m)];
	const isEmpty = (part = ''): boolean => !/^[ \t]*[^\s#]/m.test(part);
	if (!/^[a-z]*$/i.test(typed) || !isEmpty(above.at(-1)) || !isEmpty(below[0])) {
		return undefined;
	}
	const isAlone = [...above, ...below].every(isEmpty);
	const [, ownApi] = /^apiVersion:\s*["']?(kubeadm\.k8s\.io\/\w+)/m.exec(text) ?? [];
	if (!isAlone && ownApi === undefined) {
		return undefined;
	}
	const present = text.match(/^kind: \w+/gm) ?? [];
	const isMissing = ({ insert }: Completion): boolean =>
		isAlone || (insert.startsWith('apiVersion') && !present.some(kind => insert.includes(kind)));
	const isMeant = ({ label }: Completion): boolean =>
		typed === '' || (typed.length >= minLetters && new RegExp(`\\b${typed}`, 'i').test(label));
	const key: Completion = { label: 'apiVersion', kind: 'field', insert: 'apiVersion: ', detail: '', asksForMore: true };
	const items = [...Object.values(makeSkeletons(targets, ownApi)).filter(isMissing), key].filter(isMeant);
	return { range: { start, end: offset }, items };
}

/** A whole file for kubeadm. `snippet` has tab stops, in the syntax of VS Code. */
export interface Template {
	readonly title: string;
	readonly kinds: readonly string[];
	readonly snippet: string;
}

export function listKubeadmTemplates(targets: Targets): Template[] {
	const { stacked, external, init, join, kubelet } = makeSkeletons(targets, undefined);
	const template = (first: Completion, ...others: readonly Completion[]): Template => {
		const snippet = [first, ...others].map(each => each.snippet).join('---\n');
		return { title: first.detail, kinds: snippet.match(/(?<=^kind: )\w+/gm) ?? [], snippet };
	};
	return [template(stacked, init, kubelet), template(external, init, kubelet), template(join), template(kubelet)];
}

type Skeletons = Record<'stacked' | 'external' | 'init' | 'join' | 'kubelet' | 'etcd', Completion>;

function makeSkeletons(targets: Targets, ownApi: string | undefined): Skeletons {
	const { minor, patch } = parseVersion(targets.kubernetes ?? '') ?? newestKubernetes;
	const api = ownApi ?? newestApi(minor) ?? newestApi(newestKubernetes.minor);
	const head = (kind: string): string[] => [`apiVersion: ${api}`, `kind: ${kind}`];
	const cluster = [
		...head('ClusterConfiguration'),
		`kubernetesVersion: ${tabStop(1, `v1.${minor}.${patch}`)}`,
		`controlPlaneEndpoint: ${tabStop(2, 'api.example.com')}:6443`,
		'networking:',
		`  podSubnet: ${tabStop(3, '10.244.0.0/16')}`,
		`  serviceSubnet: ${tabStop(4, '10.96.0.0/12')}`,
	];
	const external = [
		'etcd:',
		'  external:',
		'    endpoints:',
		...[1, 2, 3].map(member => `      - https://${tabStop(4 + member, `etcd-${member}.example.com`)}:2379`),
		'    caFile: /etc/kubernetes/pki/etcd/ca.crt',
		'    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt',
		'    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key',
	];
	const node = ['nodeRegistration:', `  criSocket: ${tabStop(9, 'unix:///run/containerd/containerd.sock')}`];
	const discovery = [
		'discovery:',
		'  bootstrapToken: # From: kubeadm token create --print-join-command',
		`    apiServerEndpoint: ${tabStop(1, 'api.example.com')}:6443`,
		`    token: ${tabStop(2, 'xxxxxx.xxxxxxxxxxxxxxxx')}`,
		'    caCertHashes:',
		`      - sha256:${tabStop(3, '0'.repeat(64))}`,
	];
	const kubelet = [
		'apiVersion: kubelet.config.k8s.io/v1beta1',
		'kind: KubeletConfiguration',
		`cgroupDriver: ${tabStop(10, 'systemd')}`,
		`maxPods: ${tabStop(11, '110')}`,
	];
	return {
		stacked: skeleton('kubeadm ClusterConfiguration', t('Cluster with stacked etcd'), cluster),
		external: skeleton('ClusterConfiguration of kubeadm with external etcd', t('Cluster with external etcd'), [
			...cluster,
			...external,
		]),
		init: skeleton('kubeadm InitConfiguration', t('First control plane node'), [...head('InitConfiguration'), ...node]),
		join: skeleton('kubeadm JoinConfiguration', t('Node that joins a cluster'), [
			...head('JoinConfiguration'),
			...discovery,
			...node,
		]),
		kubelet: skeleton('KubeletConfiguration', t('Kubelet settings for all nodes'), kubelet),
		etcd: skeleton('etcd --config-file', t('One of three members, with TLS'), etcdMember()),
	};
}

function etcdMember(): string[] {
	const [name, address] = [tabStop(1, 'etcd-1'), tabStop(2, '192.0.2.1')];
	const peers = [
		`${name}=https://${address}:2380`,
		`${tabStop(3, 'etcd-2')}=https://${tabStop(4, '192.0.2.2')}:2380`,
		`${tabStop(5, 'etcd-3')}=https://${tabStop(6, '192.0.2.3')}:2380`,
	];
	const tls = (file: string): string[] => [
		`  cert-file: /etc/etcd/pki/${file}.crt`,
		`  key-file: /etc/etcd/pki/${file}.key`,
		'  trusted-ca-file: /etc/etcd/pki/ca.crt',
		'  client-cert-auth: true',
	];
	return [
		`name: ${name}`,
		'data-dir: /var/lib/etcd',
		`listen-client-urls: https://${address}:2379,https://127.0.0.1:2379`,
		`advertise-client-urls: https://${address}:2379`,
		`listen-peer-urls: https://${address}:2380`,
		`initial-advertise-peer-urls: https://${address}:2380`,
		`initial-cluster: ${peers.join(',')}`,
		'client-transport-security:',
		...tls('server'),
		'peer-transport-security:',
		...tls('peer'),
	];
}

function skeleton(label: string, detail: string, lines: readonly string[]): Completion {
	const texts = withTabStops(`${lines.join('\n')}\n`);
	return { label, kind: 'skeleton', detail, ...texts, documentation: `\`\`\`yaml\n${texts.insert}\`\`\`` };
}
