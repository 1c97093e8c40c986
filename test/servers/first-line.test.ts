import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../src/app/diagnosis.ts';
import { diagnose } from '../../src/app/sources/diagnose.ts';
import { defaultSettings, type CheckSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import { findingsOf, type Report } from '../../src/engine/report.ts';
import { decideVerdict } from '../../src/engine/verdict.ts';
import { healthOf } from '../../src/report/health.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

interface Options {
	readonly windowMs?: number;
	readonly deep?: boolean;
	readonly settings?: CheckSettings;
	readonly showEarly?: Host['showEarly'];
}

describe('The first line about a real cluster', function () {
	this.timeout(90_000);
	let cluster: Cluster;
	afterEach(() => cluster?.close());

	async function readReport({ showEarly, ...options }: Options = {}): Promise<Report> {
		const { report } = await diagnose(
			{ kind: 'endpoints', connection: { name: '', endpoints: cluster.endpoints }, secrets: {} },
			{ timeoutMs: 3000, windowMs: 0, deep: false, settings: defaultSettings, only: [], files: undefined, ...options },
			{
				env: {},
				signal: new AbortController().signal,
				progress: () => undefined,
				bug: error => assert.fail(String(error)),
				showEarly,
			},
		);
		return report;
	}

	const listCauses = (report: Report): string[] => explain(report).causes.map(({ cause }) => cause);

	it('names a first node that started empty while another one is off, and blames no network', async () => {
		// As with kubeadm, the first member knows only itself at its start.
		cluster = await startCluster({ size: 1 });
		await cluster.addMember({});
		await cluster.addMember({});
		await cluster.fill({ bytes: 2000, valueBytes: 100 });
		const [first, second, third] = [cluster.member(0), cluster.member(1), cluster.member(2)];
		await Promise.all([third.kill(), first.kill()]);
		rmSync(join(first.dataDir, 'member'), { recursive: true });
		second.pause();
		first.launch();
		await first.ready().finally(() => second.resume());
		await sleep(2000);

		const report = await readReport({ windowMs: 5000 });
		assert.match(healthOf(report).sentence, /^Reads and writes fail because m0 has started a new, empty cluster\./);
		assert.deepEqual(listCauses(report), ['etcd/own-cluster', 'etcd/member-down']);
		assert.equal(healthOf(report).level, 'error');
	});

	it('stays with a forced member when a removed one hangs up on its clients', async () => {
		cluster = await startCluster({ size: 3 });
		await Promise.all(cluster.members.map(member => member.kill()));
		const forced = cluster.member(0);
		forced.launch([...forced.extraFlags, '--force-new-cluster']);
		await forced.ready();
		// A real removed member hangs up only for a moment of each start, so these doubles do it from the early report on.
		const doubles = [1, 2].map(index => ({
			server: createServer(socket => socket.once('data', () => socket.resetAndDestroy())),
			port: Number(new URL(cluster.member(index).clientUrl).port),
		}));
		const showEarly = async (): Promise<void> => {
			await Promise.all(doubles.map(({ server, port }) => once(server.listen(port, '127.0.0.1'), 'listening')));
		};

		const report = await readReport({ windowMs: 5000, showEarly }).finally(() => {
			assert.ok(doubles.every(({ server }) => server.listening));
			doubles.forEach(({ server }) => server.close());
		});
		assert.equal(listCauses(report)[0], 'etcd/forced-new-cluster');
		assert.doesNotMatch(healthOf(report).steadySentence, /works|is up/);
		assert.doesNotMatch(report.notes.join(), /early report/);
	});

	it('says that writes fail above the quota, before etcd has raised the alarm', async () => {
		cluster = await startCluster({ size: 1 });
		await cluster.fill({ bytes: 3 * 2 ** 20 });
		const member = cluster.member(0);
		await member.stop();
		member.launch([...member.extraFlags, `--quota-backend-bytes=${2 ** 21}`]);
		await member.ready();

		const { sentence, short } = healthOf(await readReport());
		assert.equal(sentence, 'Writes fail because the database of m0 is larger than its space quota of 2 MiB.');
		assert.equal(short, 'writes fail');
		assert.doesNotMatch(await cluster.etcdctl(['alarm', 'list']), /NOSPACE/);
		await assert.rejects(cluster.etcdctl(['put', 'key', 'value']), /database space exceeded/);
	});

	it('says that large databases were not compared, until they are', async () => {
		cluster = await startCluster({ size: 2 });
		const settings = { ...defaultSettings, params: { 'etcd/data-differs.parallelBelowBytes': 1 } };
		const said = /The data of the members was not compared: use --deep\./;
		assert.match(healthOf(await readReport({ settings })).steadySentence, said);
		assert.doesNotMatch(healthOf(await readReport({ settings, deep: true })).steadySentence, said);
		assert.doesNotMatch(healthOf(await readReport()).steadySentence, said);
	});

	it('does not call three restarts by hand a crash loop', async () => {
		cluster = await startCluster({ size: 3 });
		await sleep(3000);
		for (let count = 0; count < 3; count++) {
			await cluster.member(2).restart();
			await sleep(1000);
		}

		const report = await readReport({ windowMs: 1000 });
		const restarts = findingsOf(report).filter(({ message }) => /^m2 .* has restarted \d+ times/.test(message));
		assert.deepEqual(
			restarts.map(({ severity }) => severity),
			['warning'],
		);
		assert.doesNotMatch(healthOf(report).steadySentence, /crash/);
		assert.equal(decideVerdict(report).firstLine.status, 'works');
	});
});
