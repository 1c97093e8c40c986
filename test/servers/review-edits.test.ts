import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { replay } from '../../src/app/runs/replay.ts';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { StartRefused } from '../../src/operations/guard/member-start.ts';
import { reviewEdits } from '../../src/operations/run/changes/review-edits.ts';
import { startEtcdLab } from '../drills/etcd/lab.ts';
import { unitPath } from '../drills/etcd/shape.ts';
import { Random } from '../drills/random.ts';
import { openChanges } from '../support/node-changes.ts';

describe('The review of an edit on a host with etcd', function () {
	this.timeout(180_000);
	const variables = '/etc/default/etcd';
	let lab, host, run, changes;

	before(async () => {
		const shape = { size: 3, version: '3.6', style: 'variables', hasTls: false, hasPasswords: false, hasNames: false };
		lab = await startEtcdLab(new Random('review'), shape);
		[, host] = lab.hosts;
		changes = await openChanges(lab.machines);
		await diagnose();
	});
	after(() => lab?.close());

	async function diagnose() {
		run = replay((await lab.collect([host.name])).ssh.recording, { settings: defaultSettings, only: [] });
	}

	async function planStart() {
		const start = { kind: 'run-service', host: host.name, components: ['etcd'], action: 'start' };
		return changes.plan(await changes.diagnose(), [start]);
	}

	async function review(path, change) {
		const shell = {
			name: host.name,
			run: async argv => ({ code: 0, stdout: await host.run(shellCommand(argv)), stderr: '' }),
		};
		const before = await host.run(`cat ${path}`);
		const after = change(before);
		assert.notEqual(after, before);
		return reviewEdits(shell, { host: host.name, edits: [{ path, before, after }] }, run);
	}

	it('allows a larger quota, and names the old one for the way back', async () => {
		const { onlyRaisesQuota, formerQuotaBytes } = await review(
			variables,
			text => `${text}ETCD_QUOTA_BACKEND_BYTES=4294967296\n`,
		);
		assert.equal(formerQuotaBytes, 2 ** 31);
		assert.equal(onlyRaisesQuota, true);
	});

	for (const [what, path, change, reason] of [
		['another data directory', variables, text => text.replace('/var/lib/etcd', '/var/lib/new'), /data directory/],
		['a unit without the file that names the data', unitPath, text => text.replace(/Env.*\n/, ''), /data directory/],
		[
			'another program',
			unitPath,
			text => text.replace('/usr/local/bin/etcd', '/usr/local/bin/etcdctl'),
			/version|data/,
		],
		[
			'a stranger in the initial cluster',
			variables,
			text => text.replace(/CLUSTER=/, '$&x=http://10.78.0.99:2380,'),
			/initial cluster/,
		],
		['a forced cluster', variables, text => `${text}ETCD_FORCE_NEW_CLUSTER=true\n`, /force-new-cluster/],
		['a quota below the database', variables, text => `${text}ETCD_QUOTA_BACKEND_BYTES=1000\n`, /quota/],
	]) {
		it(`refuses ${what}`, () => assert.rejects(review(path, change), reason));
	}

	it('allows the way back to the data, and a start only with it', async () => {
		await host.run(`systemctl stop etcd; sed -i s,/var/lib/etcd,/var/lib/ectd, ${variables}`);
		await diagnose();
		await assert.rejects(planStart(), StartRefused);
		const present = await changes.diagnose();
		const edit = await changes.edit(present, host, variables, text => text.replace('ectd', 'etcd'));
		const { steps, losses } = await changes.plan(present, [edit]);
		assert.deepEqual([steps.some(({ putBack }) => putBack), losses.length], [false, 1]);
		await assert.rejects(
			review(variables, text => text.replace('ectd', 'other')),
			/data directory/,
		);
	});

	it('does not start a member that the cluster has removed', async () => {
		await host.run(`sed -i s,/var/lib/ectd,/var/lib/etcd, ${variables}`);
		await (await lab.listTargets()).find(({ name }) => name === 'member').changes.removed(host);
		await setTimeout(1000);
		await assert.rejects(planStart(), error => error instanceof StartRefused && /does not belong/.test(error.message));
	});
});
