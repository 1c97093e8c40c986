import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { timelineOf } from '../../src/app/runs/timeline.ts';
import { replay } from '../../src/app/runs/replay.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { quorum } from '../support/command-line.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { KubeStage } from '../support/kube-stage.ts';
import { podOf } from '../support/kubernetes-objects.ts';
import { grantOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

const canary = 'c4naryValue';
const encoded = Buffer.from(canary).toString('base64');

describe('quorum collect', function () {
	this.timeout(180_000);
	let server: KubeApiServer;
	let dir: string;
	let file: string;

	before(async () => {
		dir = makeTempDir('collect');
		file = join(dir, 'my prod.recording.json');
		server = await startKubeApiServer({ users: ['reader'] });
		const metadata = { name: 'web', namespace: 'default' };
		const time = new Date().toISOString();
		await server.createAll([
			...grantOf('reader', [{ apiGroups: ['*'], resources: ['*'], verbs: ['get', 'list'] }]),
			{ apiVersion: 'v1', kind: 'Secret', metadata, data: { key: encoded } },
			{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'app.conf': `password=${canary}`, secret: canary } },
			{
				...{ apiVersion: 'v1', kind: 'Event', metadata, type: 'Warning', reason: 'Failed', count: 3 },
				...{ message: `pulling from https://robot:${canary}@registry.example/web`, lastTimestamp: time },
				involvedObject: { apiVersion: 'v1', kind: 'Pod', name: 'web', namespace: 'default' },
			},
		]);
		const pod = podOf('web', {
			spec: {
				containers: [
					{ name: 'web', image: 'web', env: [{ name: 'PASSWORD', value: canary }], args: [`--db-password=${canary}`] },
				],
			},
		});
		await new KubeStage(server).put([['pods', [pod]]]);
		const lines = [
			{ level: 'warn', ts: time, msg: 'slow fdatasync', took: '2s' },
			{ level: 'error', ts: time, msg: 'request failed', error: `Authorization: Bearer ${canary}.token` },
		];
		writeFileSync(join(dir, 'etcd.log'), lines.map(line => `${JSON.stringify(line)}\n`).join(''));
	});
	after(async () => {
		await server?.close();
		removeTempDir(dir);
	});

	it('writes one private file without any secret, which can be judged again and shown as a timeline', async () => {
		const given = ['--kubeconfig', server.kubeconfig({ user: 'reader' }), '--logs', join(dir, 'etcd.log')];
		const { code, stdout, stderr } = await quorum(['collect', file, ...given, '--window', '1s']);
		assert.equal(code, 0, stderr);
		assert.match(stdout, /Saved .*prod\.recording\.json/);
		assert.ok(stdout.includes(`quorum diagnose --replay '${file}'`), stdout);
		assert.equal(statSync(file).mode & 0o777, 0o600);
		const text = readFileSync(file, 'utf8');
		assert.ok(!text.includes(canary), text.slice(text.indexOf(canary) - 300, text.indexOf(canary) + 50));
		assert.ok(!text.includes(encoded));
		const { report, collected } = replay(text, { settings: defaultSettings, only: [] });
		const shown = timelineOf(collected.facts, report).map(({ kind, text }) => `${kind} ${text}`);
		for (const expected of [
			/^log slow fdatasync$/,
			/^log request failed/,
			/^event Failed: pulling from/,
			/^finding /,
		]) {
			assert.ok(
				shown.some(each => expected.test(each)),
				String(expected),
			);
		}
	});
});
