import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';
import { findPlace, withoutCopies } from '../../../src/saved/layouts/place-files.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const uid = '0b6c7a52-3f0e-4c55-9a41-6f1d2c8e7b90';
const id = 'ab12'.repeat(16);
const klog = (level: string, message: string) => `${level}0112 08:00:00.000001       1 main.go:1] ${message}`;
const etcd = (level: string, msg: string) =>
	JSON.stringify({ level, ts: '2026-01-12T08:00:00.000Z', caller: 'embed/serve.go:1', msg });
const journal = (unit: string, line: string) => `Jan 12 08:00:00 kind-control-plane ${unit}[7]: ${line}`;

const kubelet = [
	klog('I', '"Kubelet version" kubeletVersion="v1.34.0"'),
	klog('I', '"Started kubelet"'),
	klog('E', '"Container runtime network not ready" networkReady="NetworkReady=false"'),
	klog('I', '"Successfully registered node" node="kind-control-plane"'),
].map(line => journal('kubelet', line));
const containerd = [
	journal('containerd', 'time="2026-01-12T08:00:00Z" level=info msg="containerd successfully booted in 0.03s"'),
];

/** The layout of `kind export logs`, with lines written for this test. */
function exportKind(changed: Readonly<Record<string, readonly string[]>> = {}): string {
	const pods = {
		etcd: [etcd('info', 'starting an etcd server'), etcd('info', 'ready to serve client requests')],
		'kube-apiserver': [klog('I', 'Version: v1.34.0'), klog('I', 'Serving securely on [::]:6443')],
		'kube-scheduler': [
			klog('I', 'Serving securely on 127.0.0.1:10259'),
			klog('E', '"Failed to watch" err="not yet"'),
			klog('I', '"Caches are synced"'),
		],
		'kube-proxy': [
			klog('E', '"Kube-proxy configuration may be incomplete or incorrect"'),
			klog('I', '"Caches are synced"'),
		],
		coredns: ['.:53', '[INFO] plugin/reload: Running configuration', 'CoreDNS-1.12.1'],
		kindnet: [klog('E', 'Failed to get nodes, retrying'), klog('I', 'Handling node with IPs: map[172.18.0.2:{}]')],
		provisioner: [klog('I', 'Started provisioner controller')],
		...changed,
	};
	const files: Record<string, readonly string[]> = {
		'kubelet.log': kubelet,
		'containerd.log': containerd,
		'journal.log': [...containerd, ...kubelet],
		'serial.log': ['INFO: starting init', 'Welcome to Debian GNU/Linux 12 (bookworm)!'],
		'images.log': ['IMAGE TAG IMAGE ID SIZE'],
	};
	for (const [name, lines] of Object.entries(pods)) {
		const written = lines.map(line => `2026-01-12T08:00:00.1Z stderr F ${line}`);
		files[`pods/kube-system_${name}-a_${uid}/${name}/0.log`] = written;
		files[`containers/${name}-a_kube-system_${name}-${id}.log`] = written;
	}
	const folder = makeTempDir('kind');
	for (const [name, lines] of Object.entries(files)) {
		const path = join(folder, 'kind-control-plane', name);
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, `${lines.join('\n')}\n`);
	}
	return folder;
}

async function packed(files: Readonly<Record<string, string>>): Promise<string> {
	const [tar, folder] = [pack(), makeTempDir('packed')];
	Object.entries(files).forEach(([name, content]) => tar.entry({ name }, content));
	tar.finalize();
	writeFileSync(join(folder, 'a.tar'), await buffer(tar as AsyncIterable<Buffer>));
	return folder;
}

async function logsRead(folder: string): Promise<string[]> {
	const { stdout } = await runInProcess(['inspect', '.', '--format', 'json'], folder);
	return stdout
		.trim()
		.split('\n')
		.flatMap(line => JSON.parse(line).log ?? []);
}

describe('The folder that `kind export logs` writes', () => {
	it('has a short report if the cluster is healthy', async () => {
		const { code, stdout } = await runInProcess(['inspect', '.'], exportKind());
		assert.doesNotMatch(stdout, /No known cause|Cause:|could not run/);
		assert.match(stdout, /^No errors found\.[^]*whether their program runs: 5 of 12\.[^]*Read 12 logs\./);
		assert.ok(stdout.split('\n').length < 20, stdout);
		assert.equal(code, 0);
	});

	it('lists every log with --details', async () => {
		const { stdout } = await runInProcess(['inspect', '.', '--details'], exportKind());
		assert.equal(stdout.match(/^log: /gm)?.length, 12);
	});

	it('is not healthy if an add-on ends with an error, or etcd does not finish its start', async () => {
		for (const changed of [
			{ kindnet: [klog('E', 'never seen')] },
			{ etcd: [etcd('info', 'starting an etcd server')] },
		]) {
			const { code, stdout } = await runInProcess(['inspect', '.'], exportKind(changed));
			assert.match(stdout, /^(?:No known cause\.|Quorum does not know .*never seen)\n/);
			assert.equal(code, 2);
		}
	});

	it('has each pod log once, whether the second is a copy or a link', async () => {
		const folder = exportKind();
		symlinkSync('kubelet.log', join(folder, 'kind-control-plane', 'again.log'));
		const read = await logsRead(folder);
		assert.deepEqual([read.length, read.filter(path => /containers|again/.test(path))], [12, []]);
	});

	it('calls an unknown program by its pod, and has one cause for pods with the same error', async () => {
		const failing = [klog('F', 'dial tcp: lookup db.example.com: no such host')];
		const { stdout } = await runInProcess(['inspect', '.'], exportKind({ kindnet: failing, provisioner: failing }));
		assert.match(stdout, /^kube-system\/kindnet-a cannot resolve the name of db\.example\.com\./);
		assert.doesNotMatch(stdout, /^2\. /m);
	});
});

describe('A folder of logs in an archive', () => {
	it('has each pod log once', async () => {
		const line = `${etcd('info', 'ready to serve client requests')}\n`;
		const path = await packed({ [`pods/a_etcd_${uid}/etcd/0.log`]: line, [`containers/etcd_a_etcd-${id}.log`]: line });
		assert.equal((await runInProcess(['inspect', 'a.tar'], path)).stdout.match(/^log: /gm)?.length, 1);
	});

	it('is refused in whole lines if it has no log', async () => {
		const { stderr, code } = await runInProcess(['inspect', 'a.tar'], await packed({ 'a.txt': 'a', 'b.txt': 'b' }));
		assert.match(stderr, /no etcd files and no logs\.\n {2}To read one of its files/);
		assert.equal(code, 2);
	});
});

describe('The path of a pod log', () => {
	for (const path of [
		`/var/log/pods/shop_web-1_${uid}/app/0.log.20260112-080000.gz`,
		`C:/logs/containers/web-1_shop_app-${id}.log`,
		'gather/namespaces/shop/pods/web-1/app/app/logs/previous.log',
		'cluster-resources/pods/logs/shop/web-1/app.log',
		'10.0.0.1/kubernetes-logs/shop/web-1-exited.log',
	]) {
		it(`names the pod in ${path.slice(0, 30)}`, () => {
			const { namespace, pod } = findPlace(path);
			assert.deepEqual([namespace, pod], ['shop', 'web-1']);
		});
	}

	it('is kept in containers/ if only another node has it in pods/', () => {
		const paths = [`a/containers/web-1_shop_app-${id}.log`, `b/pods/shop_web-1_${uid}/app/0.log`];
		const files = paths.map(path => ({ place: findPlace(path) }));
		assert.deepEqual(withoutCopies(files), files);
	});
});
