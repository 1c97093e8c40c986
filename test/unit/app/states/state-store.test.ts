import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { judgeWithoutSecrets } from '../../../../src/app/judge.ts';
import { holdDiagnosis } from '../../../../src/app/live/held-facts.ts';
import { judgeHeld } from '../../../../src/app/live/judge-current.ts';
import { objectStates } from '../../../../src/app/states/sources/objects.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { keepStateOf } from '../../../../src/app/states/keep-state.ts';
import { areSameCluster, identifyCluster } from '../../../../src/app/states/identity.ts';
import { chooseKeptStates, maxStateBytes } from '../../../../src/app/states/retention.ts';
import { listStates, readGroups } from '../../../../src/app/states/state-store.ts';
import { compareWithKept, listChanges, objectIn, runOf } from '../../../support/compared-runs.ts';
import { emptyState } from '../../../support/own-state.ts';

const { signal } = new AbortController();
const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];

describe('The kept states of a cluster', () => {
	const usual = process.env['XDG_STATE_HOME'];
	let healthy, broken, folder;
	before(() => {
		[healthy, broken] = [runOf('servers/dns-service-before'), runOf('servers/dns-service-created-again')];
	});
	beforeEach(() => (process.env['XDG_STATE_HOME'] = folder = emptyState()));
	after(() => (process.env['XDG_STATE_HOME'] = usual));
	const listFiles = (pattern: string) => globSync(join(folder, 'quorum', 'states', '*', pattern)).sort();
	const later = (run, ms: number) => {
		const { summary, groups } = run.state;
		const move = group => ({ ...group, readAt: group.readAt + ms });
		const moved = { ...summary, takenAt: summary.takenAt + ms, groups: summary.groups.map(move) };
		return { ...run, state: { summary: moved, groups: groups.map(move) } };
	};

	it('are read as they were written, and only by their owner', async () => {
		await keepStateOf(healthy, signal);
		const [stored] = await listStates(healthy.state.summary.identity, assert.fail);
		assert.deepEqual(await readGroups(stored, signal), JSON.parse(JSON.stringify(healthy.state.groups)));
		assert.deepEqual(
			listFiles('*').map(file => statSync(file).mode & 0o77),
			[0, 0],
		);
	});

	it('are only those that share an ID, once two clusters have had the same hosts', async () => {
		const ofEtcd = (...memberIds: string[]) => ({
			authorities: [],
			places: ['etcd-1 10.0.0.1'],
			...(memberIds.length > 0 && { etcd: { memberIds } }),
		});
		const keep = (identity, ms: number) => {
			const { state } = later(healthy, ms);
			return keepStateOf({ ...healthy, state: { ...state, summary: { ...state.summary, identity } } }, signal);
		};
		const listMembers = async identity =>
			(await listStates(identity, assert.fail)).map(({ summary }) => summary.identity.etcd?.memberIds);
		await keep(ofEtcd('a'), 0);
		assert.deepEqual(await listMembers(ofEtcd()), [['a']]);
		await keep(ofEtcd('b'), minuteMs);
		assert.deepEqual(await listMembers(ofEtcd('a')), [['a']]);
		assert.deepEqual(await listMembers(ofEtcd()), []);
	});

	it('show the change, however often the broken cluster was diagnosed since', async () => {
		await keepStateOf(healthy, signal);
		for (let count = 9; count > 0; count--) await keepStateOf(later(broken, -count * 100), signal);
		assert.match(listChanges((await compareWithKept(broken)).report)[0], /clusterIP 10\.96\.0\.10 →/);
		assert.equal(listFiles('*.json').length, 2);
	});

	it('offer the way back for a fault that the last state had, after a more urgent one has joined it', async () => {
		const setPort = ({ services }) => (objectIn(services, 'web').spec.ports[0].targetPort = 8099);
		await keepStateOf(later(healthy, -200), signal);
		await keepStateOf(later(runOf('servers/dns-service-before', setPort), -100), signal);
		const worse = runOf('servers/dns-service-before', facts => {
			setPort(facts);
			facts.nodes.objects[0].status.conditions = [{ type: 'Ready', status: 'False' }];
		});
		const [{ entry, isGuess, signs }] = (await compareWithKept(worse)).changes;
		assert.match(entry.text, /targetPort 8080 → 8099/);
		assert.ok(isGuess);
		assert.match(signs.join(), /Service.*web/);
	});

	it('are not used for another cluster', async () => {
		await keepStateOf(runOf('nodes/healthy'), signal);
		assert.equal(listFiles('*.json').length, 1);
		assert.deepEqual(await listStates(broken.state.summary.identity, assert.fail), []);
	});

	for (const [problem, pattern, damage] of [
		['cut off', '*.gz', bytes => bytes.subarray(0, 500)],
		['of a newer version', '*.json', bytes => String(bytes).replace('"format":1', '"format":2')],
	]) {
		it(`give a note, and stay as they are, if one is ${problem}`, async () => {
			await keepStateOf(healthy, signal);
			const [file] = listFiles(pattern);
			const damaged = Buffer.from(damage(readFileSync(file)));
			writeFileSync(file, damaged);
			const run = await keepStateOf(await compareWithKept(broken), signal);
			assert.ok(run.report.notes.some(note => note.includes('was not compared') && note.includes(file)));
			assert.deepEqual(readFileSync(file), damaged);
		});
	}

	it('do not disturb a diagnosis if their folder cannot be written', async () => {
		writeFileSync(folder, 'A file is in the way.');
		assert.deepEqual((await keepStateOf(healthy, signal)).report, healthy.report);
		const { report } = await keepStateOf(await compareWithKept(broken), signal);
		assert.deepEqual(report.causes, broken.report.causes);
		assert.match(report.notes.join(), /cannot store the state/);
	});

	it('lack only the groups that exceed the limit, and the report names them @ci', async () => {
		const items = Array.from({ length: 210 }, (_, index) => ({
			name: String(index),
			text: randomBytes(100_000).toString('base64'),
		}));
		const groups = healthy.state.groups.map(group => (group.name === 'deployments' ? { ...group, items } : group));
		const { report } = await keepStateOf({ ...healthy, state: { ...healthy.state, groups } }, signal);
		assert.match(report.notes.at(-1), /exceeds 20 MB, so Quorum keeps it without deployments,/);
		const compared = await compareWithKept(broken);
		assert.match(listChanges(compared.report)[0], /clusterIP 10\.96\.0\.10 →/);
		assert.deepEqual(compared.report.notes, broken.report.notes);
	});

	describe('that all have the present fault', () => {
		const withOtherPort = facts => (objectIn(facts.services, 'web').spec.ports[0].port = 81);
		const keepBroken = (ageMs: number, edit?) =>
			keepStateOf(later(runOf('servers/dns-service-created-again', edit), -ageMs), signal);

		it('show a later change with a note, and offer no way back to them', async () => {
			await keepBroken(30 * minuteMs, withOtherPort);
			await keepBroken(minuteMs);
			const { report, changes } = await compareWithKept(broken);
			assert.equal(listChanges(report).at(-1), 'Service shop/web, ports[0].port 81 → 80');
			assert.match(report.notes.at(-1), /^Most symptoms were already there at /);
			assert.deepEqual(
				changes.map(({ isGuess, putBack }) => [isGuess, putBack]),
				[[false, undefined]],
			);
		});

		it('leave the report as it is after daily routine', async () => {
			await keepBroken(minuteMs, facts => {
				const web = objectIn(facts.deployments, 'web');
				[web.metadata.generation, web.spec.replicas] = [99, 7];
			});
			assert.deepEqual((await compareWithKept(broken)).report, broken.report);
		});
	});

	it('are searched with one look at the rollouts, however many are tried', async () => {
		// Neither state has the fault or shows a change, so both are tried.
		const innocent = { ...broken, state: { ...broken.state, summary: { ...broken.state.summary, signs: [] } } };
		for (const ageMs of [2 * hourMs, minuteMs]) await keepStateOf(later(innocent, -ageMs), signal);
		assert.equal(listFiles('*.json').length, 2);
		const spy = mock.method(objectStates, 'listRevisions');
		try {
			const options = { settings: defaultSettings, only: [], states: { usesKept: true } };
			await judgeWithoutSecrets(broken.collected, { name: 'prod' }, options, broken.report.takenAt, signal);
			assert.equal(spy.mock.callCount(), 1);
		} finally {
			spy.mock.restore();
		}
	});

	it('are read once by the live view, until it stores the next one', async () => {
		await keepStateOf(healthy, signal);
		const about = { name: 'prod', skipVerify: false, settings: defaultSettings, keepsStates: true };
		const held = holdDiagnosis(broken);
		const judge = (before, now: number) => judgeHeld(held, { diagnosis: undefined, before }, { about, now, signal });
		const stored = { held, report: broken.report, kept: { at: held.at, omitted: [] } };
		const first = await judge(stored, held.at);
		listFiles('*').forEach(file => rmSync(file));
		const second = await judge(first.judgment, held.at + minuteMs);
		assert.match(listChanges(second.run.report)[0], /clusterIP 10\.96\.0\.10 →/);
		const storing = await judge(second.judgment, held.at + 6 * minuteMs);
		assert.equal(listFiles('*.json').length, 1);
		assert.deepEqual((await judge(storing.judgment, held.at + 7 * minuteMs)).run.changes, []);
	});
});

describe('The states that stay', () => {
	const stateAt = (takenAt: number, signs: string[] = [], name = 'services', bytes = 1000) => ({
		summary: { takenAt, signs, groups: [{ name, readAt: takenAt }] },
		bytes,
	});
	const keepEach = (states: object[]) =>
		states.reduce((kept, state) => chooseKeptStates([...kept, state], state.summary.takenAt), []);
	const every = (stepMs: number, count: number, make = stateAt) =>
		Array.from({ length: count }, (_, index) => make(index * stepMs));

	it('are few after a month of watching, and reach back an hour, a day and a week', () => {
		const all = every(5 * minuteMs, 30 * 288);
		const ages = keepEach(all).map(({ summary }) => all.at(-1).summary.takenAt - summary.takenAt);
		assert.ok(ages.length <= 7 && ages.includes(0), ages.join());
		for (const wanted of [hourMs, dayMs, 7 * dayMs]) {
			assert.ok(
				ages.some(age => age >= wanted && age <= 2 * wanted),
				`${wanted} in ${ages.join()}`,
			);
		}
	});

	it('include the last one before a fault that lasts for a month', () => {
		const kept = keepEach(every(hourMs, 720, at => stateAt(at, at > 5 * hourMs ? ['old', 'new'] : ['old'])));
		assert.ok(kept.some(({ summary }) => summary.takenAt === 5 * hourMs));
	});

	it('include the last one of the hosts, while only the API server is read', () => {
		const ofHosts = stateAt(-1, [], 'files of cp-1');
		assert.ok(keepEach([ofHosts, ...every(hourMs, 720)]).includes(ofHosts));
	});

	it('fit the limit, the one before the fault first', () => {
		const sized = (at: number) => stateAt(at, at > dayMs ? ['down'] : [], 'services', 0.6 * maxStateBytes);
		const [before, after] = [sized(dayMs), sized(2 * dayMs)];
		assert.deepEqual(chooseKeptStates([sized(0), before, after], 2 * dayMs), [before]);
	});
});

describe('Two states are of the same cluster', () => {
	const own = { uid: 'a', authorities: ['CN=kubernetes 1'], places: ['cp-1 10.0.0.1'] };

	it('by the host, while the API server is down', () => {
		assert.equal(areSameCluster(own, { authorities: own.authorities, places: own.places }), true);
	});

	it('not if it was created again on the same host, or only shares its CA', () => {
		assert.equal(areSameCluster(own, { ...own, uid: 'b' }), false);
		assert.equal(areSameCluster(own, { authorities: ['CN=kubernetes 2'], places: own.places }), false);
		assert.equal(areSameCluster(own, { authorities: own.authorities, places: ['cp-1 10.9.0.1'] }), false);
	});

	describe('of etcd on the same hosts', () => {
		const place = { authorities: [], places: ['etcd-1 10.0.0.1'] };
		const running = (clusterId: string, ...memberIds: string[]) => ({ ...place, etcd: { clusterId, memberIds } });
		const first = running('c1', 'a', 'b', 'c');
		/** No member responds. Each argument has the members on one disk. */
		const down = (...disks: string[]) => {
			const hosts = disks.map(ids => {
				const etcdData = { members: [...ids].map(id => ({ id })) };
				return { state: { hostname: 'etcd-1', addresses: ['10.0.0.1'], certificates: [], etcdData } };
			});
			return identifyCluster({ hosts } as never);
		};

		it('by the cluster ID or by a member', () => {
			assert.equal(areSameCluster(first, running('c1', 'x')), true);
			assert.equal(areSameCluster(first, running('c2', 'a')), true);
			assert.equal(areSameCluster(first, running('c2', 'x')), false);
		});

		it('by what most disks say, while all members are down', () => {
			assert.equal(areSameCluster(first, down('abc', 'abc', 'x')), true);
			assert.equal(areSameCluster(first, down('xyz', 'xyz', 'abc')), false);
		});

		it('by the UID of Kubernetes, after a restore', () => {
			assert.equal(areSameCluster({ ...first, uid: 'k' }, { ...running('c2', 'x'), uid: 'k' }), true);
		});

		it('by the endpoints of a state that has no members', () => {
			const earlier = { ...place, places: [...place.places, 'c1 http://10.0.0.1:2379'] };
			assert.equal(areSameCluster(earlier, first), true);
			assert.equal(areSameCluster(earlier, running('c2', 'x')), false);
		});
	});
});
