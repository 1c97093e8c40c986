import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Access } from '../../src/net/access.ts';
import { ProbeError } from '../../src/net/request-failure.ts';
import { etcdExecutor } from '../../src/operations/run/etcd/executor.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster, type Member } from '../support/etcd-cluster.ts';
import { newStepRun } from '../support/member-double.ts';
import { clusterIdOf, until } from '../support/operations.ts';
import { blackhole, startInNamespaces } from './fault-matrix/namespaces.ts';

const hasMetric = async (member: Member, line: string) =>
	(await member.get('/metrics'))?.body.split('\n').includes(line) ?? false;

describe('With a member that responds but is cut off from its peers @integration', () => {
	let cluster: Cluster;
	let id: string;
	let leader: Member, follower: Member, cutOff: Member;

	before(async () => {
		cluster = await startInNamespaces('3.6');
		id = await clusterIdOf(cluster);
		const leads = await Promise.all(cluster.members.map(member => hasMetric(member, 'etcd_server_is_leader 1')));
		const at = (offset: number) => (leads.indexOf(true) + offset) % 3;
		[leader, follower, cutOff] = [cluster.member(at(0)), cluster.member(at(1)), cluster.member(at(2))];
		await Promise.all([blackhole(at(2), at(0)), blackhole(at(2), at(1))]);
		await until(() => hasMetric(cutOff, 'etcd_server_has_leader 0'), 'the member to lose its leader');
	});
	after(() => cluster.close());

	const run = (...args: string[]) =>
		quorum([...args, '--endpoints', cluster.endpoints.join(), '--unlock', '--yes', '--cluster', id], {
			XDG_STATE_HOME: join(cluster.dir, 'state'),
		});
	const etcdctl = (...args: string[]) => cluster.etcdctl(args, { endpoint: leader.clientUrl });

	it('plans that would cost another vote are refused', async () => {
		const before = await etcdctl('member', 'list');
		for (const args of [
			['member', 'remove', follower.name],
			['member', 'remove', leader.name],
			['member', 'replace', follower.name],
			['member', 'update', follower.name, `${follower.peerUrl}1`],
			['defrag'],
		]) {
			const { code, stdout, stderr } = await run(...args);
			assert.equal(code, 2, stdout + stderr);
			assert.match(stderr, new RegExp(`${cutOff.name} \\(\\w+\\) responds, but is not connected to the leader`));
		}
		assert.match((await run('move-leader', cutOff.name)).stderr, /only to another voter that is connected/);
		assert.equal(await etcdctl('member', 'list'), before);
		await etcdctl('put', 'still', 'works');
	});

	it('that member can be removed', async () => {
		const { code, stdout, stderr } = await run('member', 'remove', cutOff.name);
		assert.equal(code, 0, stdout + stderr);
		assert.match(stdout, /3 voters \(2 can vote\), quorum 2, tolerates no failures/);
		assert.doesNotMatch(await etcdctl('member', 'list'), new RegExp(cutOff.name));
		await etcdctl('put', 'still', 'works');
	});
});

describe('A learner that the tunnel does not reach', () => {
	it('is ready for promotion only while a voter is connected to it', async () => {
		const cluster = await startCluster({ size: 1 });
		try {
			const { id, member } = await cluster.addLearner();
			const dial: Access['dial'] = async (host, port) => {
				if (String(port) === new URL(member.clientUrl).port) throw new ProbeError('etcd', 'Refused.', 'omitted');
				const socket = connect(port, host);
				await once(socket, 'connect');
				return socket;
			};
			const executor = etcdExecutor({ dial }, await clusterIdOf(cluster));
			const question = { name: 'caught-up', member: { id }, ratio: 0.9 } as const;
			const ask = () =>
				executor.ask({ kind: 'etcd', endpoints: [cluster.member(0).clientUrl], question }, newStepRun());
			await until(async () => (await ask()).holds, 'the connection');
			await member.kill();
			await until(async () => !(await ask()).holds, 'the end of the connection');
			assert.match((await ask()).reported, /no voter reports a connection to it/);
		} finally {
			await cluster.close();
		}
	});
});
