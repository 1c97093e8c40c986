import assert from 'node:assert/strict';
import { join } from 'node:path';
import { MemberPoller } from '../../src/app/live/member-poller.ts';
import { seenCluster } from '../../src/model/cluster-identity.ts';
import { readPlanRuns } from '../../src/operations/run/plan-history.ts';
import { quorum } from '../support/command-line.ts';
import { Watcher } from '../support/course.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { FollowedCluster } from '../support/followed-cluster.ts';
import { raiseQuota } from '../support/operations.ts';

const MiB = 1024 * 1024;

// etcd 3.5 reports its quota only in its metrics, which are read less often than its status.
describe('The course of a real etcd 3.5 @release', function () {
	this.timeout(120_000);
	let cluster: Cluster;
	const live = new FollowedCluster();
	const watcher = new Watcher();
	let taken = 0;

	async function until(holds: () => boolean): Promise<void> {
		const catchUp = () => {
			for (; taken < live.states.length; taken++) {
				const { shown, health } = live.states[taken];
				if (shown) watcher.take(shown, health.at);
			}
			return watcher.course !== undefined && holds();
		};
		await live.until(catchUp).catch(error => assert.fail(`${error.message}\n${watcher.text}`));
	}

	const untilSteps = (steps: RegExp) =>
		until(() => watcher.cards[0]?.about.steps !== undefined && steps.test(watcher.steps.join('\n')));

	before(async () => {
		cluster = await startCluster({ version: '3.5', quotaBytes: 8 * MiB });
		live.show(new MemberPoller({ name: 'prod', endpoints: cluster.endpoints }, {}));
		await until(() => watcher.run.report.state?.healthy === 3);
	});

	after(async () => {
		await live.hide();
		await cluster?.close();
	});

	it('ticks off a larger quota after the last of three restarts', async () => {
		await assert.rejects(cluster.fill({ bytes: 64 * MiB }), /database space exceeded/);
		await untilSteps(/^\[ \] .*--quota-backend-bytes=2147483648/);
		await raiseQuota(cluster, 2048 * MiB);
		await untilSteps(/^\[x\] .*--quota-backend-bytes=2147483648.*\n\[ \] Disarm the alarm\.$/);
	});

	it('recovers with a plan of the command line, and has all of it in the timeline', async () => {
		const state = join(cluster.dir, 'state');
		const { commands } = watcher.cards[0].about.steps[0];
		const [, id] = /--cluster=(\S+)/.exec(commands[0]);
		const args = ['alarm', 'disarm', `--endpoints=${cluster.endpoints.join()}`, `--cluster=${id}`, '--unlock', '--yes'];
		const ran = await quorum(args, { XDG_STATE_HOME: state });
		assert.equal(ran.code, 0, ran.stderr);
		const seen = seenCluster(watcher.run.collected.facts);
		watcher.plans = await readPlanRuns({ ...seen, name: 'prod' }, join(state, 'quorum'));
		await until(() => /Recovered at \S+ after \d+ (s|min) /.test(watcher.text) && watcher.course.plans.length > 0);
		const { timeline } = watcher;
		const count = (pattern: RegExp) => timeline.filter(line => pattern.test(line)).length;
		const once = [
			/^outage: Writes fail/,
			/was raised/,
			/was disarmed/,
			/^plan: Disarm.*completed/,
			/m0 restarted/,
			/m1 restarted/,
			/m2 restarted/,
		];
		assert.deepEqual(
			once.map(count),
			once.map(() => 1),
			timeline.join('\n'),
		);
		assert.ok(count(/^election/) > 0 && count(/^gap/) === 0, timeline.join('\n'));
		assert.equal(watcher.notices.size, 1);
	});
});
