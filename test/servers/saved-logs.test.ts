import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspectTexts } from '../support/case-texts.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

const eightWeeksMs = 56 * 86_400_000;

describe('The saved output of a real member that was killed', () => {
	let cluster: Cluster;

	before(async () => {
		cluster = await startCluster({ size: 3 });
		await cluster.member(0).kill();
	});
	after(() => cluster.close());

	it('says that it died, if its shell reports that below its log', async () => {
		const { code, report } = await inspectTexts({ 'etcd.log': [cluster.member(0).log().trimEnd(), 'Killed'] });
		assert.equal(code, 1);
		assert.match(report.summary, /^.* was killed by SIGKILL/);
	});

	it('is not explained by the log of a start that failed eight weeks ago', async () => {
		const { binaries, clientUrl } = cluster.member(0);
		const damaged = join(cluster.dir, 'damaged');
		mkdirSync(join(damaged, 'member/snap'), { recursive: true });
		writeFileSync(join(damaged, 'member/snap/db'), 'x'.repeat(65_536));
		const urls = ['--listen-client-urls=unix://c:1', '--listen-peer-urls=unix://p:2'];
		const options = { cwd: cluster.dir, env: {}, encoding: 'utf8', timeout: 20_000 } as const;
		const failed = spawnSync(
			binaries.etcd,
			[...urls, `--advertise-client-urls=${clientUrl}`, `--data-dir=${damaged}`],
			options,
		);
		const day = new Date(Date.now() - eightWeeksMs).toISOString().slice(0, 10);
		const old = failed.stderr.replaceAll(/(?<="ts":")[\d-]{10}/g, day);
		const asked = ['endpoint', 'status', `--endpoints=${cluster.endpoints.join()}`, '--command-timeout=2s'];
		const { stdout, stderr } = spawnSync(binaries.etcdctl, asked, options);
		const status = [stderr + stdout];

		const ofToday = await inspectTexts({ 'start.log': [failed.stderr], 'status.txt': status });
		assert.match(ofToday.report.summary, /damaged/);
		const { causes, report } = await inspectTexts({ 'start.log': [old], 'status.txt': status });
		assert.match(causes[0] ?? '', /^etcd\/member-down/);
		assert.doesNotMatch(JSON.stringify(report.causes), /damaged|member replace/);
		assert.match(report.notes.join(), new RegExp(`Earlier incident: start\\.log ends at ${day}`));
	});
});
