// The hosts are models. test/servers/guard.test.ts and test/drills/history have the guard on real ones.
import assert from 'node:assert/strict';
import { judgeCopies } from '../../../../src/operations/guard/copies.ts';
import { StartRefused } from '../../../../src/operations/guard/member-start.ts';
import { findFileObstacle, listOwnRisks } from '../../../../src/operations/guard/own-files.ts';
import { decide } from '../../../../src/operations/recovery/decide.ts';
import { databaseOf, diskOf, logOf } from '../../../support/disks.ts';

describe('A start without quorum', () => {
	const look = { hostname: 'a', supervisor: 'systemd', dataDir: '/var/lib/etcd', flags: {}, tools: {} };
	const hostOf = (index: number) => ({ name: `m${index}`, ssh: { name: `m${index}`, destination: `m${index}` } });
	const at = (index: number, entry: number) => ({
		host: hostOf(index),
		look,
		certificates: [],
		disk: diskOf(index, {
			database: databaseOf({ consistentIndex: entry }),
			log: logOf({ lastIndex: entry, commitIndex: entry }),
		}),
	});
	const judge = (names, hosts) => judgeCopies(names, hosts, decide(hosts)).map(({ id }) => id);

	it('is safe while the members that lack entries are no majority', () => {
		assert.deepEqual(judge(['m0'], [at(0, 950), at(1, 1000), at(2, 1000)]), []);
	});

	it('is refused for an outdated majority, also if the latest member starts with it', () => {
		const hosts = [at(0, 950), at(1, 950), at(2, 1000)];
		assert.throws(() => judge(['m0', 'm1'], hosts), StartRefused);
		assert.throws(() => judge(['m0', 'm1', 'm2'], hosts), StartRefused);
	});

	it('is refused for an outdated member beside one that runs without data', () => {
		const running = { ...look, process: { pid: 1, argv: ['etcd'] } };
		const empty = { host: hostOf(1), look: running, certificates: [], data: { files: [] } };
		assert.throws(() => judge(['m0'], [at(0, 950), empty, at(2, 1000)]), StartRefused);
		assert.deepEqual(judge(['m0'], [at(0, 950), { ...empty, look }, at(2, 1000)]), []);
	});

	it('is refused for a member without files, and if too few have any', () => {
		const empty = (index: number) => ({ host: hostOf(index), look, certificates: [], data: { files: [] } });
		assert.throws(() => judge(['m1'], [at(0, 1000), empty(1), at(2, 1000)]), StartRefused);
		const damaged = (index: number) => ({ ...at(index, 1000), disk: diskOf(index, { log: undefined }) });
		assert.throws(() => judge(['m0'], [at(0, 1000), damaged(1), damaged(2)]), StartRefused);
	});

	it('has a risk for each voter that was not read', () => {
		assert.deepEqual(judge(['m0'], [at(0, 1000)]), ['unread m1', 'unread m2']);
	});
});

describe('The files that a member starts with', () => {
	const minutes = (count: number) => count * 60_000;
	const etcd = { component: 'etcd', supervisor: 'service', flags: {}, unit: { active: 'failed' } };
	const data = { files: [{ path: 'snap/db' }, { path: 'wal/0.wal' }] };
	const filesOf = ({ past = {}, look = {}, present = {}, ...more } = {}) => ({
		name: 'm0',
		present: { now: minutes(100), components: [etcd], etcdData: { path: '/data' }, ...present },
		look: { dataDir: '/data', flags: {}, ...look },
		data,
		past: { createdAt: minutes(1), servedAt: minutes(50), writtenAt: minutes(90), copies: [], ...past },
		...more,
	});
	const risksOf = (given, way = 'forward') => listOwnRisks(filesOf(given), way).map(({ id }) => id);

	it('must neither force nor found a cluster', () => {
		assert.equal(findFileObstacle(filesOf()), undefined);
		assert.ok(findFileObstacle(filesOf({ look: { forcedBy: ['etcd.service'] } })));
		assert.ok(findFileObstacle(filesOf({ data: { files: [] } })));
		assert.ok(findFileObstacle(filesOf({ data: { ...data, problem: 'It is not mounted.' } })));
	});

	it('leave the data directory to the user unless the member last served from it', () => {
		assert.deepEqual(risksOf({}), []);
		assert.deepEqual(risksOf({ look: { dataDir: '/other' } }), ['data-directory']);
		assert.deepEqual(risksOf({ past: { writtenAt: minutes(40) } }), ['data-directory']);
		assert.deepEqual(risksOf({ past: { createdAt: minutes(60) } }), ['data-directory']);
	});

	it('count a newer database only if nothing else shows which one the member used', () => {
		const copies = [{ path: '/data-events', writtenAt: minutes(99) }];
		assert.deepEqual(risksOf({ past: { copies } }), []);
		assert.deepEqual(risksOf({ past: { copies, servedAt: undefined } }), ['data-directory']);
		assert.deepEqual(risksOf({ past: { copies, servedAt: undefined } }, 'back'), []);
	});

	it('leave a member that was stopped to the user', () => {
		assert.deepEqual(risksOf({ present: { components: [{ ...etcd, unit: { active: 'inactive' } }] } }), ['stopped']);
	});
});
