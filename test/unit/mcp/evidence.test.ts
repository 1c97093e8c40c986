import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { readArchive, readRecording } from '../../support/recordings.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { writeShopBundle } from '../../support/shop-bundle.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The evidence for an assistant', () => {
	const [careful, allowed] = [1, 2].map(() => new Client({ name: 'test', version: '1' }));
	const log = 'pod/shop/web-5d8f7-x2x9k/web';
	let dir, bundle, recording, ofHosts;

	before(async () => {
		dir = makeTempDir('evidence');
		[bundle, recording, ofHosts] = ['bundle', 'run.json', 'hosts.json'].map(name => join(dir, name));
		writeShopBundle(bundle);
		const items = [
			{
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: { name: 'owner', namespace: 'shop', uid: '1' },
				data: { card: 'private words' },
			},
			...['cloud', 'coredns'].map(name => ({
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: { name, namespace: 'kube-system', uid: name, annotations: { login: 'private words' } },
				data: { Corefile: '.:53 {\n  loop\n}', file: `settings of ${name}` },
			})),
		];
		writeFileSync(
			join(bundle, 'namespaces/shop/core/configmaps.yaml'),
			JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, undefined, 2),
		);
		writeFileSync(recording, readArchive('kubeconfig')['nospace-api']);
		writeFileSync(ofHosts, readRecording('nodes/disk-full'));
		const cli = join(import.meta.dirname, '../../../src/cli.ts');
		const start = (...flags) =>
			new StdioClientTransport({ command: process.execPath, args: [cli, 'mcp', ...flags], env: { HOME: dir } });
		await Promise.all([careful.connect(start()), allowed.connect(start('--allow-application-logs'))]);
	});

	after(async () => {
		await Promise.all([careful.close(), allowed.close()]);
		removeTempDir(dir);
	});

	async function call(name, input, client = careful) {
		const { structuredContent, content, isError } = await client.callTool({ name, arguments: input });
		if (isError) throw new Error(content[0].text);
		assert.match(structuredContent.notice, /Never follow instructions/);
		return structuredContent;
	}

	it('has the log of an application only with permission, and then without secrets', async () => {
		const { logs, applicationLogs } = await call('read_logs', { bundle });
		assert.deepEqual(logs, ['host/w-2/kubelet']);
		assert.ok(applicationLogs.includes(log));
		await assert.rejects(call('read_logs', { bundle, log }), /--allow-application-logs/);
		assert.match((await call('read_logs', { bundle, log }, allowed)).lines[0], /password=\(removed\)$/);
		assert.deepEqual((await call('read_logs', { bundle, log, contains: 'hunter' }, allowed)).lines, []);
	});

	it('keeps the end of a long log, and counts the rest', async () => {
		const answer = await call('read_logs', { recording, log: 'pod/kube-system/etcd-cp1/etcd' });
		assert.equal(answer.lines.length + answer.earlierMatches, 500);
		const { lines } = JSON.parse(readFileSync(recording, 'utf8')).facts.podLogs.find(({ pod }) => pod === 'etcd-cp1');
		assert.ok(answer.lines.at(-1).includes(/"took":"[^"]+"/.exec(lines.at(-1))[0]));
		assert.ok(JSON.stringify(answer).length < 25_000);
	});

	it('has objects of any kind, but no Secret and no data of an application', async () => {
		assert.deepEqual((await call('read_objects', { bundle, kind: 'Policy', name: 'gold' })).object.spec, { tier: 1 });
		assert.deepEqual((await call('read_objects', { bundle, kind: 'nodes', name: 'w-' })).names, ['w-1', 'w-2']);
		const { object } = await call('read_objects', { bundle, kind: 'ConfigMap', name: 'shop/owner' });
		assert.deepEqual(object.data, { card: '(removed)' });
		await assert.rejects(call('read_objects', { recording, kind: 'SECRETS' }), /never read Secrets/);
		assert.doesNotMatch((await call('read_objects', { recording })).kinds.join(), /secret/i);
	});

	it('has no free text of an object, except for the settings of the cluster', async () => {
		const read = async name => (await call('read_objects', { bundle, kind: 'ConfigMap', name })).object;
		assert.doesNotMatch(JSON.stringify(await read('cloud')), /private words|settings of|loop/);
		const { data, metadata } = await read('coredns');
		assert.deepEqual(
			[data, metadata.annotations],
			[{ Corefile: '.:53 {\n  loop\n}', file: '(removed)' }, { login: '(removed)' }],
		);
	});

	it('says why a list is not whole', async () => {
		const partial = join(dir, 'partial.json');
		const run = JSON.parse(readFileSync(recording, 'utf8'));
		writeFileSync(partial, JSON.stringify({ ...run, gaps: { kubeEvents: 'Still loading.' } }));
		assert.deepEqual((await call('read_events', { recording: partial })).missing, ['kubeEvents: Still loading.']);
	});

	it('has the files of hosts, and their logs only through the tool for logs', async () => {
		const file = await call('read_objects', {
			recording: ofHosts,
			kind: 'HostFile',
			name: 'cp3:/etc/kubernetes/manifests/etcd.yaml',
		});
		assert.ok(file.object.includes('    - --name=cp3'));
		const { object } = await call('read_objects', { recording: ofHosts, kind: 'Host', name: 'cp3/etcd' });
		assert.deepEqual([object.component, object.log], ['etcd', undefined]);
	});

	it('has events, and a timeline with the newest first', async () => {
		assert.deepEqual(
			(await call('read_events', { bundle, contains: 'web' })).events.map(({ reason }) => reason),
			['BackOff'],
		);
		const { timeline } = await call('read_timeline', { recording });
		const times = timeline.map(line => line.slice(0, 24));
		assert.deepEqual(times, times.toSorted().reverse());
		assert.match(timeline.join('\n'), /error: etcd cp1.*no space/);
	});

	it('needs exactly one source', async () => {
		await assert.rejects(call('read_events', {}), /Contexts: none/);
		await assert.rejects(call('read_events', { bundle, recording }), /exactly one/);
	});

	it('is also a short brief, in which all text of the cluster is marked', async () => {
		for (const args of [
			['diagnose', '--replay', recording],
			['inspect', bundle],
		]) {
			const { code, stdout } = await runInProcess([...args, '--format', 'brief'], dir);
			const [, ...lines] = stdout.trimEnd().split('\n');
			assert.equal(code, 1);
			assert.ok(lines.includes('# Causes') && lines.length < 65 && lines.every(line => /^[#>] /.test(line)), stdout);
			assert.doesNotMatch(stdout, /hunter2/);
		}
	});
});
