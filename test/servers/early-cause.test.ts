import assert from 'node:assert/strict';
import { diagnoseCluster } from '../../src/app/diagnose.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import type { Report } from '../../src/engine/report.ts';
import { toEarlyText } from '../../src/report/text.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

describe('A cause that is proved before the window ends', () => {
	let cluster: Cluster;
	afterEach(() => cluster?.close());

	/** Ends the run at its first early report, so a long window takes no time. */
	async function firstReport(windowMs: number, timeoutMs: number): Promise<{ early?: Report; last: Report }> {
		const enough = new AbortController();
		let early: Report | undefined;
		const options = { timeoutMs, windowMs, deep: false, settings: defaultSettings, only: [] };
		const diagnosing = diagnoseCluster({ name: '', endpoints: cluster.endpoints }, {}, [], options, {
			signal: enough.signal,
			progress: () => undefined,
			bug: error => assert.fail(String(error)),
			showEarly: async ({ report }) => {
				early = report;
				enough.abort();
			},
		});
		const last = await diagnosing.then(
			({ report }) => report,
			(error: unknown) => early ?? Promise.reject(error),
		);
		return { ...(early && { early }), last };
	}

	async function indexOf(isLeader: boolean): Promise<number> {
		const pages = await Promise.all(cluster.members.map(member => member.get('/metrics')));
		return pages.findIndex(page => page?.body.includes('etcd_server_is_leader 1') === isLeader);
	}

	it('is on stderr with its action, and stdout has only the complete report', async () => {
		cluster = await startCluster({ size: 3 });
		const follower = cluster.member(await indexOf(false));
		await follower.kill();
		const { stdout, stderr } = await quorum(['diagnose', '--endpoints', cluster.endpoints.join(), '--window', '6s']);
		for (const text of [stderr, stdout]) {
			assert.match(text, new RegExp(`^${follower.name} is not running\\.\\nThe cluster is up`));
			assert.ok(text.includes(`Start ${follower.name} again with the existing data.`), text);
		}
		assert.match(stderr, /Sampling continues/);
		assert.doesNotMatch(stdout, /Sampling continues/);
	});

	it('does not wait for a window of an hour, also if a member hangs', async () => {
		cluster = await startCluster({ size: 3 });
		const follower = cluster.member(await indexOf(false));
		follower.pause();
		const { early } = await firstReport(3_600_000, 3000).finally(() => follower.resume());
		assert.ok(early);
		assert.deepEqual(
			explain(early).causes.map(({ because }) => because),
			[`${follower.name} is not responding`],
		);
	});

	it('gives way to a preliminary report of a healthy cluster, which a pipe does not get', async () => {
		cluster = await startCluster({ size: 3 });
		const { early } = await firstReport(3_600_000, 3000);
		assert.match(toEarlyText(early), /^The cluster is up: 3 of 3[^]*! Preliminary: \d+ more checks[^]*Members:/);
		assert.ok(early.verdicts.every(({ check }) => check !== 'etcd/slow-wal-fsync'));
		const { stderr } = await quorum(['diagnose', '--endpoints', cluster.endpoints.join(), '--window', '4s']);
		assert.equal(stderr, '');
	});

	it('is not shown during an election', async () => {
		cluster = await startCluster({ size: 3, heartbeatMs: 500, electionMs: 5000 });
		await cluster.member(await indexOf(true)).kill();
		const { early, last } = await firstReport(4500, 1000);
		assert.equal(early, undefined);
		assert.notDeepEqual(explain(last).causes, []);
	});
});
