import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { diagnoseCluster } from '../../src/app/diagnose.ts';
import { MemberPoller } from '../../src/app/live/member-poller.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import { answersOf } from '../../src/model/reply.ts';
import { describeLapse } from '../../src/report/live-member.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { causesIn, FollowedCluster } from '../support/followed-cluster.ts';

describe('A connection that is only visible, and never diagnosed @release', function () {
	this.timeout(120_000);
	let cluster: Cluster;
	const live = new FollowedCluster();
	const connectionOf = () => ({ name: 'prod', endpoints: cluster.endpoints, discover: true });
	const untilHealthy = () => live.until(({ health }) => health.short === '3/3 healthy');
	const findFollower = async () => {
		const { members } = await untilHealthy();
		return cluster.members.find(({ name }) => name === members.findLast(({ role }) => role === 'follower').name);
	};
	const readCounters = async (pattern: RegExp) => {
		const pages = await Promise.all(cluster.members.map(member => member.get('/metrics')));
		return pages.flatMap(({ body }) => body.split('\n').filter(line => pattern.test(line)));
	};

	before(async () => {
		cluster = await startCluster({ size: 3, quotaBytes: 1_000_000 });
	});

	after(async () => {
		await live.hide();
		await cluster?.close();
	});

	it('gets rates without a hash, a write or a range of keys, and no request while it is hidden', async () => {
		for (let count = 0; count < 3; count++) await cluster.etcdctl(['put', `key-${count}`, 'x'.repeat(50_000)]);
		const committed = await readCounters(/^etcd_server_proposals_committed_total/);
		live.show(new MemberPoller(connectionOf(), {}));
		await live.until(({ facts }) => answersOf(facts.metrics ?? []).filter(({ answer }) => answer.second).length === 3);
		await live.hide();
		const calls = await readCounters(/^grpc_server_started_total.* [1-9]/);
		const methods = new Set(calls.map(line => /grpc_method="(\w+)"/.exec(line)[1]));
		assert.deepEqual([...methods].filter(method => method !== 'Put').sort(), ['MemberList', 'Range', 'Status']);
		assert.deepEqual(await readCounters(/^etcd_server_proposals_committed_total/), committed);
		for (const line of await readCounters(/^etcd_network_client_grpc_sent_bytes_total/)) {
			assert.ok(Number(line.split(' ')[1]) < 50_000, line);
		}
		// Each look of this test is one request for the metrics.
		const countPages = async () =>
			Number((await readCounters(/^promhttp.*requests_total.code="200"/))[0].split(' ')[1]);
		const pages = await countPages();
		await setTimeout(4000);
		assert.equal(await countPages(), pages + 1);
		assert.deepEqual(await readCounters(/^grpc_server_started_total.* [1-9]/), calls);
	});

	it('shows a member that hangs before it calls it down', async () => {
		live.show(new MemberPoller(connectionOf(), {}));
		const member = await findFollower();
		const rowOf = ({ members }) => members.find(({ name }) => name === member.name);
		member.pause();
		try {
			const hanging = await live.until(state => rowOf(state).silentSince);
			assert.deepEqual([rowOf(hanging).reachable, hanging.health.short], [true, '3/3 healthy']);
			assert.match(describeLapse(rowOf(hanging), hanging.health, Date.now()).silence, /^no response for [2-4] sec$/);
			const down = await live.until(state => !rowOf(state).reachable);
			assert.equal(rowOf(down).silentSince, rowOf(hanging).silentSince);
			assert.match(describeLapse(rowOf(down), down.health, Date.now()).last, /sec ago: follower, 3\.\d/);
			assert.match((await live.untilSteps('etcd/member-down')).because, /is not responding/);
		} finally {
			member.resume();
		}
		await untilHealthy();
	});

	it('does not wait again for a member that has timed out, and sees it return', async () => {
		const member = await findFollower();
		const poller = new MemberPoller(connectionOf(), {});
		const countAnswers = async (timeoutMs: number) => {
			const { facts } = await poller.poll({ timeoutMs, signal: new AbortController().signal, bug: assert.ifError });
			return answersOf(facts.statuses).length;
		};
		try {
			assert.equal(await countAnswers(5000), 3);
			member.pause();
			// The second limit is longer than that of this test.
			assert.deepEqual([await countAnswers(2000), await countAnswers(600_000)], [2, 2]);
			member.resume();
			while ((await countAnswers(5000)) < 3) await setTimeout(100);
		} finally {
			member.resume();
			poller.close();
		}
	});

	it('gives the steps of a diagnosis for a killed member, and shows a lost quorum before the reads end', async () => {
		const first = await findFollower();
		await first.kill();
		const { action } = await live.untilSteps('etcd/member-down');
		const options = { timeoutMs: 5000, windowMs: 0, deep: false, settings: defaultSettings, only: [] };
		const host = { signal: new AbortController().signal, progress: () => undefined, bug: assert.ifError };
		const { report } = await diagnoseCluster(connectionOf(), {}, [], options, host);
		assert.equal(action, explain(report).causes.find(({ cause }) => cause === 'etcd/member-down').action);
		const from = live.states.length;
		const second = cluster.members.find(member => member !== first);
		await second.kill();
		const lost = await live.until(({ health }) => health.short === 'no quorum, 1/3 responding');
		assert.deepEqual([lost.health.level, lost.facts.linearizableReads], ['error', undefined]);
		assert.match((await live.untilSteps('etcd/member-down')).action, /Do not restore a snapshot yet/);
		assert.ok(
			live.states.slice(from).every(state => causesIn(state).some(({ cause }) => cause === 'etcd/member-down')),
		);
		await Promise.all([first.restart(), second.restart()]);
		await live.until(
			state => state.health.short === '3/3 healthy' && causesIn(state).every(({ impact }) => impact === 'load'),
		);
	});

	it('follows the repair of a used-up quota step by step', async () => {
		await assert.rejects(async () => {
			for (let count = 0; count < 50; count++) await cluster.etcdctl(['put', 'large', 'x'.repeat(100_000)]);
		}, /space exceeded/);
		assert.ok((await live.untilSteps('etcd/space-used-up')).steps.length > 1);
		const [{ Status }] = JSON.parse(await cluster.etcdctl(['endpoint', 'status', '-w', 'json']));
		await cluster.etcdctl(['compact', '--physical', String(Status.header.revision)]);
		await cluster.etcdctl(['defrag', '--cluster']);
		assert.match((await live.untilSteps('etcd/alarm-left')).action, /disarm/i);
		await cluster.etcdctl(['alarm', 'disarm']);
		const repaired = await untilHealthy();
		assert.deepEqual(
			causesIn(repaired).filter(({ impact }) => impact === 'writes'),
			[],
		);
	});
});
