import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { parseRecording } from '../../../../src/report/recording.ts';
import { ownSpecsOf, sortFiles } from '../../../../src/config/belonging/sort-files.ts';
import { locate, specsOf } from '../../../../src/config/parse/index.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { etcdPod, flag, setOf } from '../parse/sample.ts';

type Known = Partial<Facts>;

const given = (...urls: string[]): Known => ({ endpoints: urls.map(url => ({ url, source: 'given' })) });

/** Members cp-1, cp-2 … at these hosts, queried at their client URLs. */
function etcdAt(hosts: string[], port = 2379): Known {
	const members = hosts.map((host, index) => ({
		id: `${index}`,
		name: `cp-${index + 1}`,
		clientUrls: [`https://${host}:${port}`],
		peerUrls: [`https://${host}:${port + 1}`],
		isLearner: false,
	}));
	const urls = members.flatMap(({ clientUrls }) => clientUrls);
	return { ...given(...urls), memberLists: [{ endpoint: urls[0] ?? '', answer: { clusterId: 'c', members } }] };
}

function kubernetesWith(fields: Record<string, string>): Known {
	const metadata = { name: 'cp-1', uid: '1' };
	const node = { apiVersion: 'v1', kind: 'Node', metadata, status: { addresses: [{ address: '10.0.0.1' }] } };
	return { kubeadmConfig: { config: { apiVersion: '', fields } }, nodes: { served: true, objects: [node] } };
}

const production = etcdAt(['10.0.0.1', '10.0.0.2']);

const member = (name: string, host: string, port = 2379, ...more: string[]) =>
	etcdPod(
		`--name=${name}`,
		`--advertise-client-urls=https://${host}:${port}`,
		`--initial-advertise-peer-urls=https://${host}:${port + 1}`,
		`--listen-client-urls=https://127.0.0.1:${port}`,
		...more,
	);
const component = (name: string, ...flags: string[]) => etcdPod(...flags).replaceAll(/\betcd\b(?!-)/g, name);
const kubeadm = (lines = '', kind = 'Cluster') =>
	`apiVersion: kubeadm.k8s.io/v1beta4\nkind: ${kind}Configuration\n${kind === 'Cluster' ? 'etcd: {local: {}}\n' : ''}${lines}\n`;
const init = (address: string) => kubeadm(`localAPIEndpoint: {advertiseAddress: ${address}}`, 'Init');
const clusterApi = (name: string) => `apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: ${name}}
spec: {controlPlaneRef: {name: ${name}-cp}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: ${name}-cp}
spec:
  kubeadmConfigSpec:
    clusterConfiguration:
      etcd: {local: {extraArgs: {data-dir: /${name}}}}
`;

function answers(
	files: Record<string, string>,
	facts: Known,
	said: (path: string) => boolean | undefined = () => undefined,
) {
	return sortFiles(setOf(files), facts, said)
		.files.map(({ answer }) => answer)
		.join(' ');
}

describe('Whether a file belongs to a cluster', () => {
	const tunnel = { ...production, ...given('https://127.0.0.1:12379') };
	const named = kubernetesWith({ clusterName: 'kubernetes', controlPlaneEndpoint: 'prod.example:6443' });
	const apiServer = (...flags: string[]) => component('kube-apiserver', ...flags);
	const local = '--etcd-servers=https://127.0.0.1:2379';
	const peers = '--initial-cluster=cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380';
	const lastKnown: Known = { endpoints: [{ url: 'https://10.0.0.1:2379', source: 'discovered', memberName: 'cp-1' }] };
	const cases: [string, string, Known, string][] = [
		['a last known member', member('cp-1', '10.0.0.1'), lastKnown, 'yes'],
		['none of the last known members', member('cp-1', '10.9.0.1'), lastKnown, 'no'],
		['the URLs of a member', member('cp-1', '10.0.0.1'), production, 'yes'],
		['the same name at another address', member('cp-1', '10.9.0.1'), production, 'no'],
		['a second etcd on the same host', member('cp-1', '10.0.0.1', 2479), production, 'no'],
		['only the name of a member', etcdPod('--name=cp-1'), production, 'unknown'],
		['only another name', etcdPod('--name=other'), production, 'no'],
		['placeholders', member('cp-1', '$(POD_IP)'), production, 'unknown'],
		['a new address and the old peers', member('cp-1', '10.9.0.1', 2379, peers), production, 'unknown'],
		['the address of a member with another name', member('x', '10.0.0.1'), production, 'unknown'],
		['a member behind a tunnel', member('cp-1', '10.0.0.1'), tunnel, 'yes'],
		['a local etcd at the port of a tunnel', member('cp-1', '127.0.0.1', 12379), tunnel, 'no'],
		['loopback with the usual ports', member('cp-1', 'localhost'), etcdAt(['localhost']), 'unknown'],
		['loopback with its own ports', member('cp-1', 'localhost', 4711), etcdAt(['127.0.0.1'], 4711), 'yes'],
		[
			'loopback of another machine',
			member('cp-1', '127.0.0.1', 4711),
			{ ...etcdAt(['127.0.0.1'], 4711), ...given('https://127.0.0.1:5000') },
			'unknown',
		],
		['IPv6', member('cp-1', '[fd00::1]'), etcdAt(['[fd00::1]']), 'yes'],
		['the endpoint of a connection', member('cp-1', '10.0.0.1'), given('10.0.0.1:2379'), 'yes'],
		['a peer on the host of a connection', member('cp-1', '10.0.0.1', 2379, peers), given('10.0.0.2:2379'), 'yes'],
		['another host, without a member list', member('cp-1', '10.0.0.1'), given('10.0.0.2:2379'), 'unknown'],
		['kubeadm without addresses', kubeadm('clusterName: staging'), production, 'unknown'],
		['kubeadm with the default name', kubeadm('clusterName: kubernetes'), named, 'unknown'],
		['kubeadm with another name', kubeadm('clusterName: staging'), named, 'no'],
		['kubeadm with a name of its own', kubeadm('clusterName: a'), kubernetesWith({ clusterName: 'a' }), 'yes'],
		['kubeadm with the endpoint', kubeadm('controlPlaneEndpoint: prod.example'), named, 'yes'],
		['kubeadm with another endpoint', kubeadm('controlPlaneEndpoint: staging.example:6443'), named, 'no'],
		['kubeadm with the address of a node', `${init('10.0.0.1')}---\n${kubeadm()}`, production, 'yes'],
		['kubeadm with another node', `${init('10.9.0.1')}---\n${kubeadm()}`, named, 'no'],
		['Cluster API without addresses', clusterApi('a'), production, 'unknown'],
		['an API server that uses a member', apiServer('--etcd-servers=https://10.0.0.2:2379'), production, 'yes'],
		['an API server that uses other members', apiServer('--etcd-servers=https://10.9.0.2:2379'), production, 'no'],
		['an API server that uses a host name', apiServer('--etcd-servers=https://etcd:2379'), production, 'unknown'],
		['an API server on any host', apiServer(local), production, 'unknown'],
		['an API server beside a member', apiServer(local, '--advertise-address=10.0.0.1'), production, 'yes'],
	];
	for (const [title, text, facts, expected] of cases) {
		it(`is ${expected} for ${title}`, () => assert.equal(answers({ 'a.yaml': text }, facts), expected));
	}

	it('is unknown for two files that fit the same member, until the user excludes one', () => {
		const files = { 'a/etcd.yaml': member('cp-1', '10.0.0.1'), 'b/etcd.yaml': member('cp-1', '10.0.0.1') };
		assert.equal(answers(files, production), 'unknown unknown');
		assert.equal(
			answers(files, production, path => (path.startsWith('a') ? false : undefined)),
			'no yes',
		);
	});

	it('follows the static pods in the same folder, but not for kubeadm, and not if they disagree', () => {
		const [own, other, scheduler] = [
			member('cp-1', '10.0.0.1'),
			member('cp-1', '10.9.0.1'),
			component('kube-scheduler'),
		];
		const apart = {
			'p/etcd': own,
			'p/s': scheduler,
			'p/k': kubeadm(),
			's/etcd': other,
			's/s': scheduler,
			's/k': kubeadm(),
		};
		assert.equal(answers(apart, production), 'yes yes unknown no no no');
		assert.equal(answers({ own, other, scheduler }, production), 'yes no unknown');
	});

	it('is decided for each document of a file with two clusters', () => {
		for (const [text, facts] of [
			[`${clusterApi('a')}---\n${clusterApi('b')}`, kubernetesWith({ clusterName: 'b' })],
			[
				`${member('cp-1', '10.9.0.1', 2379, '--data-dir=/a')}---\n${member('cp-1', '10.0.0.1', 2379, '--data-dir=/b')}`,
				production,
			],
		] as const) {
			for (const said of [undefined, true]) {
				const { own } = sortFiles(setOf({ both: text }), facts, () => said);
				const place = locate(flag('data-dir', 'cp-1'), own);
				assert.match(text.slice(place?.start, place?.end), /^(?:--)?data-dir.*\/b$/);
				assert.doesNotMatch(JSON.stringify(specsOf(own)), /"\/a"/);
			}
		}
	});

	it('is what the user said, unless a named file fits better', () => {
		const [own, moved] = [member('cp-1', '10.0.0.1'), member('cp-2', '10.9.0.2')];
		assert.equal(
			answers({ own }, production, () => false),
			'no',
		);
		assert.equal(
			answers({ own, moved, kubeadm: kubeadm() }, production, () => true),
			'yes yes yes',
		);
		assert.equal(
			answers({ own, staging: member('cp-1', '10.9.0.1'), x: member('x', '10.9.0.3') }, production, () => true),
			'yes no no',
		);
	});

	it('is yes for the manifests of real kubeadm nodes, and no for a copy with other addresses', () => {
		const packed = readFileSync(new URL('../../../recordings/lab/etcd-flag.json.gz', import.meta.url));
		const saved: Record<string, string> = JSON.parse(gunzipSync(packed).toString());
		const { facts } = parseRecording(saved['recording.json'] ?? '');
		const pods = Object.entries(saved).filter(([path]) => /manifests\/(?:etcd|kube-(?!vip)).*yaml$/.test(path));
		const copies = pods.map(([path, text]) => [
			`staging/${path}`,
			text.replaceAll(/\b(?!127)\d+(\.\d+\.\d+\.\d+)/g, '99$1'),
		]);
		assert.equal(pods.length, 12);
		assert.equal(
			answers(Object.fromEntries([...pods, ...copies]), facts),
			[...pods.map(() => 'yes'), ...pods.map(() => 'no')].join(' '),
		);
	});

	it('decides what the checks get, and keeps the settings of running pods', () => {
		const set = setOf({ own: member('cp-1', '10.0.0.1'), other: member('cp-1', '10.9.0.1'), unknown: kubeadm() });
		const manifests = [...specsOf(set), { document: 'kube-system/etcd-cp-1', component: 'etcd', flags: {} }];
		assert.deepEqual(
			ownSpecsOf(set, { ...production, manifests }, () => undefined).map(({ document }) => document),
			['own', 'kube-system/etcd-cp-1'],
		);
	});
});
