import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { diagnoseCluster } from '../../src/app/diagnose.ts';
import { MemberPoller } from '../../src/app/live/member-poller.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { findingsOf, type Report } from '../../src/engine/diagnose.ts';
import { explain } from '../../src/engine/explain.ts';
import type { Connection } from '../../src/etcd/connection/connection.ts';
import type { Finding } from '../../src/model/finding.ts';
import { answersOf } from '../../src/model/reply.ts';
import { healthOf } from '../../src/report/health.ts';
import type { SessionRun } from '../../src/vscode/session.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { stateAfter, withoutFiles } from '../support/polls.ts';
import { freePort } from '../support/ports.ts';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy.ts';

const { signal } = new AbortController();
const timeoutMs = 2000;

async function diagnose(connection: Connection, secrets = {}) {
	return (await diagnosisOf(connection, secrets)).report;
}

async function diagnosisOf(connection: Connection, secrets = {}) {
	const options = { timeoutMs, windowMs: 0, deep: false, settings: defaultSettings, only: [] };
	const host = { signal, progress: () => undefined, bug: assert.ifError };
	return withoutFiles(await diagnoseCluster(connection, secrets, [], options, host));
}

async function pollUntil(poller: MemberPoller, short: string, diagnosis?: SessionRun): Promise<Report> {
	for (const deadline = Date.now() + 30_000; ; await setTimeout(100)) {
		const { facts } = await poller.poll({ timeoutMs, signal, bug: assert.ifError });
		const { report } = (await stateAfter(diagnosis, facts)).shown;
		if (healthOf(report).short === short || Date.now() > deadline) {
			assert.equal(healthOf(report).short, short);
			return report;
		}
	}
}

const checksOf = (report: Report) => new Set(findingsOf(report).map(({ check }) => check));

describe('The live state of a cluster', () => {
	let cluster: Cluster;
	let connection: Connection;
	let poller: MemberPoller;
	let healthy: SessionRun;

	before(async () => {
		cluster = await startCluster({ size: 3, quotaBytes: 1_000_000 });
		connection = { name: 'prod', endpoints: cluster.endpoints.slice(0, 1), discover: true };
		poller = new MemberPoller(connection, {});
		// The first commits of a new cluster change the size of its database.
		await setTimeout(1000);
		healthy = await diagnosisOf(connection);
	});

	after(async () => {
		poller?.close();
		await cluster?.close();
	});

	it('leaves a diagnosis as it is while nothing changes', async () => {
		const now = await pollUntil(poller, '3/3 healthy', healthy);
		assert.deepEqual([now.verdicts, now.takenAt], [healthy.report.verdicts, healthy.report.takenAt]);
	});

	it('uses the last known members if the only endpoint is dead, but not those of another cluster', async () => {
		await cluster.member(0).kill();
		await pollUntil(poller, '2/3 healthy');
		const lastKnown = { clusterId: healthy.report.cluster.id, urls: cluster.endpoints };
		assert.equal(healthOf(await diagnose({ ...connection, lastKnown })).short, '2/3 healthy');
		const other = await diagnose({ ...connection, lastKnown: { ...lastKnown, clusterId: 'abc' } });
		assert.deepEqual(
			other.members.map(({ endpoint, reachable }) => [endpoint, reachable]),
			[[cluster.endpoints[0], false]],
		);
		const given = await diagnose({ ...connection, lastKnown, discover: false });
		assert.equal(given.members.length, 1);
	});

	it('shows a lost quorum without steps from a poll alone, and drops the symptoms of an outage that has ended', async () => {
		await cluster.member(1).kill();
		const lost = await pollUntil(poller, 'no quorum, 1/3 responding', healthy);
		assert.equal(healthOf(lost).level, 'error');
		assert.ok(checksOf(lost).isSupersetOf(checksOf(healthy.report)));
		assert.deepEqual(
			explain(lost).causes.map(({ isUnconfirmed }) => isUnconfirmed),
			[true],
		);

		const outage = await diagnosisOf({ ...connection, endpoints: cluster.endpoints });
		const still = await pollUntil(poller, 'no quorum, 1/3 responding', outage);
		assert.equal(explain(still).causes[0]?.action, explain(outage.report).causes[0]?.action);

		await Promise.all([cluster.member(0).restart(), cluster.member(1).restart()]);
		const back = await pollUntil(poller, '3/3 healthy', outage);
		assert.deepEqual(
			explain(back).risks.map(({ check }) => check),
			[],
		);
		assert.deepEqual(explain(back).causes, []);
	});

	it('drops the findings about a member that was removed', async () => {
		await cluster.etcdctl(['member', 'add', 'new', '--learner', `--peer-urls=http://127.0.0.1:${await freePort()}`]);
		const before = await diagnosisOf(connection);
		const added = before.report.members.find(({ role }) => role === 'learner');
		const isAbout = ({ subject }: Finding) => subject.kind === 'member' && subject.id === added?.id;
		await cluster.etcdctl(['member', 'remove', added?.id ?? '']);
		assert.ok(findingsOf(before.report).some(isAbout));
		let now = await pollUntil(poller, '3/3 healthy', before);
		for (let count = 0; now.members.length > 3 && count < 20; count++) {
			now = await pollUntil(poller, '3/3 healthy', before);
		}
		assert.deepEqual(findingsOf(now).filter(isAbout), []);
	});

	it('shows a new alarm', async () => {
		await assert.rejects(async () => {
			for (let count = 0; count < 50; count++) {
				await cluster.etcdctl(['put', 'large', 'x'.repeat(100_000)]);
			}
		}, /space exceeded/);
		assert.ok(checksOf(await pollUntil(poller, 'writes fail', healthy)).has('etcd/alarm-nospace'));
	});

	it('keeps the steps of a diagnosis when it judges again, until a member stops', async () => {
		const listUsed = ({ members }: Report) => members.map(({ dbSizeInUseBytes }) => dbSizeInUseBytes).join();
		let [full, report]: [SessionRun?, Report?] = [];
		// The steps depend on the size in use, which changes with the next commits of the backend.
		while (!full || listUsed(report) !== listUsed(full.report)) {
			full = await diagnosisOf(connection);
			const { facts } = await poller.poll({ timeoutMs, signal, bug: assert.ifError });
			({ report } = (await stateAfter(full, { ...facts, now: Date.now() + 40_000 })).shown);
		}
		assert.notEqual(report.verdicts, full.report.verdicts);
		assert.deepEqual(checksOf(report), checksOf(full.report));
		const kindsOf = (each: Report) => explain(each).causes.map(({ steps }) => steps.map(({ kind }) => kind));
		assert.deepEqual(kindsOf(report), kindsOf(full.report));
		assert.equal(kindsOf(report)[0]?.[0], 'plan');
		await cluster.member(2).kill();
		const { causes } = explain(await pollUntil(poller, 'writes fail, 2/3 responding', full));
		assert.deepEqual(
			causes.map(({ isUnconfirmed }) => isUnconfirmed),
			[true, true],
		);
	});
});

describe('The live state when another cluster takes over an address', () => {
	let cluster: Cluster;
	let other: Cluster;
	let proxy: TcpProxy | undefined;
	let poller: MemberPoller;
	let id: string;

	const portOf = (url: string) => Number(new URL(url).port);
	const takeOver = async (index: number) => {
		await cluster.member(index).kill();
		proxy = await startTcpProxy({ port: portOf(other.member(0).clientUrl) }, portOf(cluster.member(index).clientUrl));
	};

	before(async () => {
		other = await startCluster({ size: 1, names: ['other'], token: 'other' });
	});

	beforeEach(async () => {
		cluster = await startCluster({ size: 3 });
		poller = new MemberPoller({ name: 'prod', endpoints: cluster.endpoints.slice(0, 1), discover: true }, {});
		id = (await pollUntil(poller, '3/3 healthy')).cluster.id;
	});

	afterEach(async () => {
		poller?.close();
		await proxy?.close();
		await cluster?.close();
	});

	after(() => other?.close());

	it('ignores it at a discovered URL, and finds the members there when they return', async () => {
		await Promise.all([cluster.member(0).kill(), cluster.member(1).kill(), takeOver(2)]);
		for (let count = 0; count < 2; count++) {
			const { facts } = await poller.poll({ timeoutMs, signal, bug: assert.ifError });
			assert.deepEqual(answersOf(facts.statuses ?? []), []);
		}
		await proxy?.close();
		await Promise.all([cluster.member(1).restart(), cluster.member(2).restart()]);
		assert.equal((await pollUntil(poller, '2/3 healthy')).cluster.id, id);
	});

	it('follows the given URL, like a diagnosis', async () => {
		await takeOver(0);
		const { members } = await pollUntil(poller, '1/1 healthy');
		assert.deepEqual(
			members.map(({ name }) => name),
			['other'],
		);
	});
});

describe('A given URL that no member advertises', () => {
	async function seen(unusable: readonly number[], look: (report: Report, given: string) => void): Promise<void> {
		const flags = await Promise.all(
			unusable.map(async index => [index, [`--advertise-client-urls=http://127.0.0.1:${await freePort()}`]]),
		);
		const cluster = await startCluster({ size: 3, memberFlags: Object.fromEntries(flags) });
		const tunnel = await startTcpProxy({ port: Number(new URL(cluster.member(0).clientUrl).port) });
		const given = `http://127.0.0.1:${tunnel.port}`;
		const connection = { name: 'prod', endpoints: [given], discover: true };
		const poller = new MemberPoller(connection, {});
		try {
			const diagnosis = await diagnose(connection);
			look(diagnosis, given);
			for (let count = 0; count < 3; count++) {
				look(await pollUntil(poller, healthOf(diagnosis).short), given);
			}
		} finally {
			poller.close();
			await tunnel.close();
			await cluster.close();
		}
	}

	it('is the only one that is asked if no advertised URL works', () =>
		seen([0, 1, 2], report => {
			assert.equal(healthOf(report).short, '1 healthy, 2 not queried');
			assert.ok(!checksOf(report).has('etcd/member-unreachable'));
		}));

	it('stands for its member if only that one has an unusable URL', () =>
		seen([0], (report, given) => {
			assert.deepEqual([healthOf(report).short, report.members[0]?.endpoint], ['3/3 healthy', given]);
		}));

	it('keeps the name of its member while it does not respond', async () => {
		const flags = await Promise.all(
			[0, 1, 2].map(async () => [`--advertise-client-urls=http://127.0.0.1:${await freePort()}`]),
		);
		const cluster = await startCluster({ size: 3, memberFlags: { ...flags } });
		const poller = new MemberPoller({ name: 'prod', endpoints: cluster.endpoints, discover: true }, {});
		try {
			await pollUntil(poller, '3/3 healthy');
			await cluster.member(1).kill();
			const { members } = await pollUntil(poller, '2/3 healthy');
			assert.deepEqual(
				members.map(({ name, reachable }) => `${name} ${reachable}`),
				['m0 true', 'm1 false', 'm2 true'],
			);
		} finally {
			poller.close();
			await cluster.close();
		}
	});

	it('gives way to an advertised URL that works', () =>
		seen([], (report, given) => {
			assert.equal(healthOf(report).short, '3/3 healthy');
			assert.ok(report.members.every(({ endpoint }) => endpoint !== given));
		}));
});

describe('A cluster in which no member responds', () => {
	let cluster: Cluster;
	let connection: Connection;

	before(async () => {
		cluster = await startCluster({ size: 3 });
		const endpoints = [cluster.member(0).clientUrl.replace('127.0.0.1', 'localhost')];
		const { id } = (await diagnose({ name: 'prod', endpoints })).cluster;
		const lastKnown = { clusterId: id, urls: cluster.endpoints, names: ['m0', 'm1', 'm2'] };
		connection = { name: 'prod', endpoints, discover: true, lastKnown };
		await Promise.all(cluster.members.map(member => member.kill()));
	});

	after(() => cluster?.close());

	const refusedIn = (report: Report) =>
		findingsOf(report).flatMap(({ check, message, subject }) =>
			check === 'etcd/member-unreachable' && message.includes('ECONNREFUSED') ? [subject.name] : [],
		);

	it('has its last known members with their names, and none for a second address', async () => {
		assert.deepEqual(refusedIn(await diagnose(connection)), ['m0', 'm1', 'm2']);
	});

	it('tells closed ports from a member that hangs, also after a diagnosis', async () => {
		const before = await diagnosisOf(connection);
		const port = Number(new URL(cluster.member(1).clientUrl).port);
		const hanging = createServer(socket => socket.on('error', () => socket.destroy()).resume());
		await once(hanging.listen(port, '127.0.0.1'), 'listening');
		const poller = new MemberPoller(connection, {});
		try {
			assert.deepEqual(refusedIn(await diagnose(connection)), ['m0', 'm2']);
			assert.deepEqual(refusedIn(await pollUntil(poller, 'no member is responding', before)), ['m0', 'm2']);
		} finally {
			poller.close();
			hanging.close();
		}
	});
});

describe('A cluster with passwords that has lost its quorum', () => {
	for (const version of ['3.5', '3.6'] as const) {
		it(`has a survivor that is not called unreachable: etcd ${version} @integration`, async () => {
			const cluster = await startCluster({ size: 3, version });
			const connection = { name: 'prod', endpoints: cluster.endpoints, user: 'root', discover: true };
			const poller = new MemberPoller(connection, { password: 'secret' });
			try {
				for (const words of ['user add root:secret', 'user grant-role root root', 'auth enable']) {
					await cluster.etcdctl(words.split(' '));
				}
				await Promise.all([cluster.member(1).kill(), cluster.member(2).kill()]);
				const lost = findingsOf(await diagnose(connection, { password: 'secret' }));
				assert.deepEqual(
					lost.filter(({ check }) => check === 'etcd/member-unreachable').map(({ subject }) => subject.endpoint),
					cluster.endpoints.slice(1),
				);
				await poller.poll({ timeoutMs, signal, bug: assert.ifError });
				await Promise.all([cluster.member(1).restart(), cluster.member(2).restart()]);
				await pollUntil(poller, '3/3 healthy');
			} finally {
				poller.close();
				await cluster.close();
			}
		});
	}
});
