import assert from 'node:assert/strict';
import { diagnose, type JsonReport } from '../../support/command-line.ts';
import { Application } from '../../support/etcd-application.ts';
import { startCluster } from '../../support/etcd-cluster.ts';
import { withHarms } from './harmed-cluster.ts';
import { slowPeer, starved, type Harm } from './harms.ts';
import { membersFromBeforeRestore } from './old-members.ts';
import { settle, until } from './scene.ts';

const causesIn = ({ causes }: JsonReport) => causes.map(({ cause }) => cause);
const findIn = ({ verdicts }: JsonReport, id: string) => verdicts.find(({ check }) => check === id)?.findings?.[0];
const plain = { isPlain: true, isIdle: true };

describe('Causes that other facts contradict or precede @release', function () {
	this.timeout(120_000);

	it('reports large reads as info, and before the pauses of a member that they exhaust', () =>
		withHarms(plain, [], async (args, cluster) => {
			await cluster.fill({ bytes: 2_000_000, prefix: 'listed' });
			const member = cluster.member(1);
			const application = new Application(member.clientUrl);
			let [limit, pauseMs] = [0, 100];
			const list = () => application.call('KV/Range', { 1: 'listed/', 2: 'listed0', 3: limit });
			application.repeat(0, () => Promise.all([list(), list(), list(), settle(pauseMs)]));
			const look = async () => (await diagnose([...args, '--window', '4s'])).report;
			let undo;
			try {
				const sound = await look();
				assert.deepEqual(causesIn(sound), [], sound.summary);
				assert.equal(findIn(sound, 'etcd/client-load')?.severity, 'info');

				// The kernel throttles a process in this way when it has used up its CPU limit.
				pauseMs = 0;
				undo = await starved(300, 300).apply(cluster, member);
				const exhausted = await look();
				assert.deepEqual(causesIn(exhausted).slice(0, 2), ['etcd/client-overload', 'etcd/member-pauses']);
				assert.match(exhausted.summary ?? '', /m1 is under heavy load because clients pull/);
				assert.match(exhausted.causes[0]?.steps.at(-1)?.text ?? '', /read in pages with a limit/);

				[limit, pauseMs] = [1, 100];
				await undo?.();
				await until('no cause is left', async () => (await look()).causes.length === 0);
			} finally {
				await undo?.();
				await application.stop();
			}
		}));

	it('names the TTL of leases only if nearly all have it', async () => {
		const cluster = await startCluster({ size: 1 });
		const application = new Application(cluster.member(0).clientUrl);
		const grant = (count: number, ttl: number) =>
			Promise.all(Array.from({ length: count }, () => application.call('Lease/LeaseGrant', { 1: ttl })));
		try {
			for (let round = 0; round < 11; round++) await grant(1000, 3600);
			await grant(2000, 15);
			application.repeat(50, () => grant(5, 15));
			const { report } = await diagnose(['--endpoints', cluster.endpoints.join(), '--window', '2s']);
			const found = findIn(report, 'etcd/client-load');
			assert.match(found?.message ?? '', /clients hold 1\d{4} leases that they do not revoke/);
			assert.equal(found?.severity, 'info');
		} finally {
			await application.stop();
			await cluster.close();
		}
	});

	it('does not blame members for the client URLs of entries from before a restore', async () => {
		const cluster = await membersFromBeforeRestore('3.6');
		try {
			const { report } = await diagnose(['--endpoints', cluster.endpoints.join(), '--window', '0']);
			assert.deepEqual(causesIn(report), ['etcd/members-left-from-restore']);
			assert.equal(findIn(report, 'etcd/advertised-url-unusable'), undefined);
		} finally {
			await cluster.close();
		}
	});

	it('does not blame the network for members that wait for a CPU', () =>
		withHarms(plain, [], async (args, cluster) => {
			const apply = (harm: Harm) => Promise.all(cluster.members.map(member => harm.apply(cluster, member)));
			// etcd smooths its round trips, so a starved process needs minutes to measure what this delay gives in one.
			const delays = await apply(slowPeer(200));
			await settle(65_000);
			delays.forEach(undo => undo?.());
			const pauses = await apply(starved(160, 10));
			try {
				const { report } = await diagnose([...args, '--window', '4s']);
				assert.ok(findIn(report, 'etcd/slow-peer-round-trip'));
				assert.ok(!causesIn(report).includes('etcd/slow-network'), report.summary);
				assert.match(report.summary ?? '', /short of CPU/);
			} finally {
				pauses.forEach(undo => undo?.());
			}
		}));
});
