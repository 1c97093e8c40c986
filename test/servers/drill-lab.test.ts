import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { startEtcdLab } from '../drills/etcd/lab.ts';
import { sudoPassword } from '../drills/machines.ts';
import { Random } from '../drills/random.ts';
import { replayEvidence } from '../drills/replay.ts';

describe('The etcd lab of the drills @release', function () {
	this.timeout(240_000);

	it('lists its targets, sees a fault with its canaries, records each access, and undoes the fault', async () => {
		const shape = { size: 3, version: '3.6', style: 'variables', hasTls: true, hasPasswords: false, hasNames: true };
		const lab = await startEtcdLab(new Random('test'), shape);
		try {
			const [, host] = lab.hosts;
			assert.equal(await host.run('cat /proc/1/comm; ip route show default'), 'systemd\n');
			assert.deepEqual(await lab.runCanaries(), []);
			const targets = await lab.listTargets();
			assert.equal(new Set(targets.map(({ kind }) => kind)).size, 11);
			const { undo } = await targets.find(({ name }) => name === 'peer-key-file').changes.mistyped(host);
			// The others may have to elect a leader.
			while ((await lab.runCanaries()).some(failure => failure.host !== host.name)) await setTimeout(500);
			assert.deepEqual(new Set((await lab.runCanaries()).map(failure => failure.host)), new Set([host.name]));
			const evidence = await lab.collect([host.name]);
			assert.deepEqual(Object.keys(evidence), ['endpoints', 'saved', 'node', 'ssh']);
			assert.match(JSON.stringify((await replayEvidence(evidence.ssh)).report.causes), /peer\.kye/);
			await undo();
			while ((await lab.runCanaries()).length > 0) await setTimeout(500);
		} finally {
			await lab.close();
		}
	});

	it('cures a fault through sudo with a password, which no file or journal gets', async () => {
		const shape = { size: 3, version: '3.6', style: 'variables', hasTls: true, hasPasswords: false, hasNames: true };
		const lab = await startEtcdLab(new Random('test'), shape, 'sudo with a password');
		try {
			const [, host] = lab.hosts;
			await assert.rejects(lab.machines.run(`ssh -F ${lab.machines.sshConfig} ${host.name} sudo -n true`));
			await (await lab.listTargets()).find(({ name }) => name === 'peer-key-file').changes.mistyped(host);
			while ((await lab.runCanaries()).some(failure => failure.host !== host.name)) await setTimeout(500);
			const { output, hasChanged } = await lab.fix();
			assert.deepEqual([hasChanged, await lab.runCanaries()], [true, []], output);
			const state = await lab.machines.run(`find ${lab.machines.dir}/state-of-fix -type f -exec zcat -f {} +`);
			const ofHost = await host.run('journalctl -o export; find /var/lib/quorum -type f -exec cat {} +');
			assert.ok(![output, state, ofHost].join().includes(sudoPassword));
		} finally {
			await lab.close();
		}
	});
});
