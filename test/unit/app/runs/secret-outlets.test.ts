import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { stringify } from 'yaml';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { crashing, kubeEventOf, namespacedOf, podOf } from '../../../support/kubernetes-objects.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { leftOfSecret, plant, secretKinds } from '../../../support/secret-kinds.ts';
import { writeShopBundle } from '../../../support/shop-bundle.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const messages = Object.values(secretKinds).flat().map(plant);

const corefile = `.:53 {
    errors # old key zq9a
    forward . 10.0.0.2 tls://10.0.0.3:853 {
        max_concurrent 1000
    }
    etcd skydns.local {
        endpoint https://10.0.0.4:2379
        credentials root zq9b
    }
    tsig {
        secret transfer.example. zq9c
    }
    route53 example.org.:Z1 {
        aws_access_key zq9d "zq9 e"
    }
    ownplugin zq9f {
        to zq9g
        zq9h
    }
    grpc . app:zq9i@db:53
}
`;
const cluster = (variable: string): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
apiServer:
  extraArgs:
  - name: event-ttl
    value: 3h
  - name: own-login
    value: zq9a
  extraEnvs:
  - name: LICENSE
    value: ${variable}
  - name: SAME
    value: zq9c
  extraVolumes:
  - { name: audit, hostPath: /var/log/audit, mountPath: /audit }
# zq9d
ownField: zq9e
`;
const settings: Readonly<Record<string, Record<string, string>>> = {
	coredns: { Corefile: corefile, 'example.key': 'zq9' },
	'kubeadm-config': { ClusterConfiguration: cluster('zq9b') },
	'kubelet-config': {
		kubelet:
			'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\ncgroupDriver: systemd\nstaticPodURLHeader:\n  X-Tenant: [zq9]\n',
	},
	'kube-proxy': {
		'config.conf': 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: ipvs\nown: zq9\n',
		'kubeconfig.conf': 'clusters:\n- cluster:\n    server: https://cp:6443\nusers:\n- user:\n    username: zq9\n',
	},
	'kube-flannel-cfg': { 'net-conf.json': '{"Network":"10.244.0.0/16","Backend":{"Type":"wireguard","PSK":"zq9"}}' },
};
const database = namespacedOf(
	'example.com/v1',
	'Database',
	'orders',
	{
		spec: { address: 'app:zq9@db', username: 'app/zq9', login: { name: 'zq9' }, secretRef: { name: 'db' } },
		status: {
			phase: 'Failed',
			address: 'app/zq9',
			host: 'db:5432',
			userName: 'zq9',
			conditions: [{ message: messages[0] }],
		},
	},
	{ namespace: 'shop' },
);

const listOf = (items: readonly KubeObject[]): string =>
	stringify({ apiVersion: 'v1', kind: 'List', items }, { aliasDuplicateObjects: false, sortMapEntries: true });

function assertClean(text: string): void {
	assert.deepEqual(text.match(leftOfSecret) ?? [], []);
}

describe('Planted secrets of each kind', function () {
	this.timeout(120_000);
	const client = new Client({ name: 'test', version: '1' });
	let folder: string;
	let bundle: string;

	function write(name: string, text: string): void {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), text);
	}

	async function print(...args: readonly string[]): Promise<string> {
		const { stdout, stderr } = await runInProcess(args, folder);
		assert.doesNotMatch(stderr, /quorum:/);
		assertClean(stdout + stderr);
		return stdout;
	}

	async function call(name: string, input: Record<string, unknown>): Promise<string> {
		const answer = await client.callTool({ name, arguments: input });
		const text = JSON.stringify(answer.structuredContent ?? answer);
		assert.ok(!answer.isError, text);
		assertClean(JSON.stringify(answer));
		return text;
	}

	before(async () => {
		folder = makeTempDir('outlets');
		bundle = join(folder, 'bundle');
		writeShopBundle(bundle);
		const pods = messages.map((message, index) =>
			podOf(`app-${index}`, { namespace: 'apps', running: crashing({ message }), states: { Ready: 'False' } }),
		);
		const events = pods.map((pod, index) => kubeEventOf('Failed', pod, messages[index]));
		const maps = Object.entries(settings).map(([name, data]) =>
			namespacedOf('v1', 'ConfigMap', name, { data }, { namespace: 'kube-system' }),
		);
		const lines = messages.map(
			(message, index) => `Aug 20 11:58:00 w-1 kubelet[8]: E0820 11:58:00.000000 8 a.go:${index}] ${message}\n`,
		);
		write('bundle/namespaces/apps/core/pods.yaml', listOf(pods));
		write('bundle/namespaces/apps/core/events.yaml', listOf(events));
		write('bundle/namespaces/kube-system/core/configmaps.yaml', listOf(maps));
		write('bundle/namespaces/shop/example.com/databases/orders.yaml', stringify(database, { sortMapEntries: true }));
		write('bundle/nodes/w-1/w-1_logs_kubelet', lines.join(''));
		write('kubeadm.yaml', cluster('zq9other'));
		const cli = join(import.meta.dirname, '../../../../src/cli.ts');
		await client.connect(
			new StdioClientTransport({ command: process.execPath, args: [cli, 'mcp'], env: { HOME: folder } }),
		);
	});

	after(async () => {
		await client.close();
		removeTempDir(folder);
	});

	it('reach no report', async () => {
		for (const format of ['text', 'json', 'brief', 'markdown']) {
			assert.match(await print('diagnose', '--import', 'bundle', '--format', format), /app-\d/);
		}
	});

	it('reach no report of a single error', async () => {
		for (const [first] of Object.values(secretKinds)) {
			write('one.log', `E0820 11:58:00.000000 8 kubelet.go:1] ${plant(first ?? [''])}\n`.repeat(3));
			for (const format of ['text', 'json', 'brief']) {
				assert.match(await print('inspect', 'one.log', '--format', format), /\(removed\)/);
			}
		}
	});

	it('reach no recording, which still shows that a variable of kubeadm differs', async () => {
		const diagnose = async (...args: readonly string[]): Promise<string[] | null> =>
			(await print('diagnose', '--format', 'json', ...args)).match(/apiServer\.extra[^"]* ConfigMap[^"]*/g);
		const expected = [
			'apiServer.extraEnvs.LICENSE has different values in the kubeadm-config ConfigMap and in the file.',
		];
		assert.deepEqual(
			await diagnose('--import', 'bundle', '--manifests', 'kubeadm.yaml', '--record', 'run.json'),
			expected,
		);
		const text = readFileSync(join(folder, 'run.json'), 'utf8');
		assertClean(text);
		assert.match(text, /"apiServer.extraArgs.event-ttl":"3h"/);
		assert.deepEqual(await diagnose('--replay', 'run.json'), expected);
		// The recording does not have the values to compare with.
		assert.equal(await diagnose('--replay', 'run.json', '--manifests', 'kubeadm.yaml'), null);
	});

	it('reach no assistant from logs, events and the timeline', async () => {
		assert.match(await call('read_logs', { bundle, log: 'host/w-1/kubelet' }), /requirepass \(removed\)/);
		assert.match(await call('read_events', { bundle }), /requirepass \(removed\)/);
		assert.match(await call('read_timeline', { bundle }), /\(removed\)/);
		assert.match(await call('inspect_files', { paths: [bundle] }), /app-\d/);
		assert.match(await call('read_objects', { bundle, kind: 'Pod', name: 'app-0' }), /<password>\(removed\)/);
	});

	it('reach no assistant from the settings of the cluster, which keep their known values', async () => {
		for (const [name, kept] of Object.entries({
			coredns: /forward \. 10.0.0.2 tls:\/\/10.0.0.3:853 .*max_concurrent 1000.*credentials \(removed\)/,
			'kubeadm-config': /v1\.34\.3.*value: 3h.*name: LICENSE.*hostPath: \/var\/log\/audit/,
			'kubelet-config': /cgroupDriver: systemd/,
			'kube-proxy': /mode: ipvs.*server: https:\/\/cp:6443/,
			'kube-flannel-cfg': /10\.244\.0\.0\/16.*wireguard/,
		})) {
			assert.match(await call('read_objects', { bundle, kind: 'ConfigMap', name }), kept);
		}
	});

	it('reach no assistant from a custom resource, which keeps its references and its state', async () => {
		const text = await call('read_objects', { bundle, kind: 'Database', name: 'orders' });
		assert.match(text, /"secretRef":\{"name":"db"\}.*"host":"db:5432".*"phase":"Failed"/);
	});

	it('reach no fix of the check of an upgrade', async () => {
		const input = 'test/cases/encryption-flag-only-in-the-manifest/input';
		const manifest = readFileSync(`${input}/manifests/kube-apiserver.yaml`, 'utf8');
		write('node/kubeadm.yaml', readFileSync(`${input}/kubeadm.yaml`, 'utf8'));
		const flags = '--oidc-client-id=Xk7Pzq9vR2mW8bTn4LcY6hJd\n    - --event-ttl=3h';
		write('node/manifests/kube-apiserver.yaml', manifest.replace(/--encryption.*/, flags));
		const check = (format: string) => print('upgrade-check', '--to', '1.35', 'node', '--format', format);
		assert.match(await check('text'), /--oidc-client-id/);
		assert.match(await check('json'), /"fix":[^]*"3h"/);
		const command = ['kube-apiserver', '--oidc-client-idd=Xk7Pzq9vR2mW8bTn4LcY6hJd'];
		const spec = { containers: [{ name: 'kube-apiserver', image: 'registry.k8s.io/kube-apiserver:v1.34.3', command }] };
		write('own/api.yaml', stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'kube-apiserver' }, spec }));
		assert.match(await print('upgrade-check', '--to', '1.35', 'own', '--format', 'json'), /oidc-client-idd/);
	});
});
