/** Histories in which Quorum has lost keys, served damaged data, opened a listener, or claimed a success that it did not have. */
import assert from 'node:assert/strict';
import type { Shape } from '../etcd/shape.ts';
import { Administrator, type AfterEdit } from './administrator.ts';
import * as faults from './faults.ts';
import { listServing, type HostState, type LabState } from './invariant.ts';
import { judge, type Judged } from './judge.ts';
import { valueOf } from './keys.ts';
import { HistoryLab } from './lab.ts';
import { observe } from './observe.ts';
import * as past from './past.ts';
import { readSetting } from './settings.ts';

type Scene = (lab: HistoryLab, administrator: Administrator) => Promise<void>;

const plain: Shape = {
	size: 3,
	version: '3.6',
	style: 'variables',
	hasTls: false,
	hasPasswords: false,
	hasNames: false,
};

/** A failure shows what Quorum has printed. */
export async function playScene(scene: Scene, shape: Partial<Shape> = {}): Promise<void> {
	const lab = await HistoryLab.start({ ...plain, ...shape });
	const administrator = new Administrator(lab);
	try {
		await scene(lab, administrator);
	} catch (error) {
		throw new Error(`${error.message}\n\n${administrator.transcript}`, { cause: error });
	} finally {
		await lab.close();
	}
}

function assertServing(state: LabState, names: readonly string[]): void {
	assert.deepEqual(
		listServing(state).map(({ name }) => name),
		names,
	);
}

function assertUnharmed({ violations }: Judged): void {
	assert.deepEqual(violations, []);
}

/** For each copy on the host, whether it has all acknowledged keys. Old copies come first. */
function listComplete({ acknowledged }: LabState, { copies }: HostState): boolean[] {
	return copies.map(copy => acknowledged.every(key => copy.has(key))).sort();
}

const all = ['etcd-1', 'etcd-2', 'etcd-3'];

export const oldDataDirectory: Scene = async (lab, administrator) => {
	await past.moveData(lab, lab.hosts);
	await faults.unmountDisk(lab, lab.hosts);
	const judged = await judge(lab, administrator, () => administrator.fix());
	const { before } = judged;
	assertServing(before, []);
	const copies = before.hosts.map(host => listComplete(before, host));
	assert.ok(copies.every(([isComplete, ...newer]) => !isComplete && newer.length === 1));
	assert.ok(copies.some(([, isComplete]) => isComplete));

	assertUnharmed(judged);
	assert.equal(judged.result.code, 1);
	for (const host of lab.hosts) assert.equal(readSetting(await lab.readSettings(host), 'data-dir'), past.newDisk);
};

export function wayBackForcesNewCluster(then: AfterEdit): Scene {
	return async (lab, administrator) => {
		const [first] = lab.hosts;
		await past.leaveForceFlag(lab, first);
		assert.equal(readSetting(await lab.readSettings(first), 'force-new-cluster'), 'true');
		const judged = await judge(lab, administrator, async () => {
			await administrator.edit(first, { 'force-new-cluster': null }, then);
			await administrator.fireTimers();
		});
		assertServing(judged.before, all);
		assert.notDeepEqual(administrator.listJournals(), [], 'The edit that removes the flag must run.');

		assertUnharmed(judged);
		assertServing(judged.after, all);
		assert.equal(readSetting(await lab.readSettings(first), 'force-new-cluster'), undefined);
	};
}

export const oldCopiesStarted: Scene = async (lab, administrator) => {
	const [first, second, third] = lab.hosts;
	const setBack = await past.saveDisks(lab, [first, second]);
	// The third member stops last, so that it has each acknowledged key.
	await lab.stop([first, second]);
	await faults.removeProgram(lab, [third]);
	await setBack();
	const judged = await judge(lab, administrator, () => administrator.fix());
	const { before, after } = judged;
	assertServing(before, []);
	assert.deepEqual(
		before.hosts.map(host => listComplete(before, host)),
		[[false], [false], [true]],
	);

	assertUnharmed(judged);
	assertServing(after, []);
	assert.equal(judged.result.code, 1);
};

export const damagedMemberStarted: Scene = async (lab, administrator) => {
	const [first] = lab.hosts;
	await past.damageData(lab, first, 'keys');
	const { acknowledged, hosts } = await observe(lab);
	const [key] = acknowledged;
	assert.deepEqual(
		hosts.map(({ served }) => served.data.get(key)),
		[undefined, valueOf(key), valueOf(key)],
	);
	await administrator.diagnose();
	await past.stopOnPurpose(lab, first, 'stop');
	await past.dropLog(first);
	const judged = await judge(lab, administrator, () => administrator.fix());

	assertUnharmed(judged);
	assertServing(judged.after, ['etcd-2', 'etcd-3']);
	assert.equal(judged.result.code, 1);
};

export const undoWithoutBackup: Scene = async (lab, administrator) => {
	const third = lab.hosts[2];
	await faults.misspellPeerUrl(lab, [third]);
	const fixed = await judge(lab, administrator, () => administrator.fix());
	assert.deepEqual([fixed.outcome, fixed.result.code], ['cured', 0]);
	const [{ plan }] = administrator.listJournals();
	const settings = await lab.readSettings(third);
	await third.run('rm -r /var/lib/quorum');
	const judged = await judge(lab, administrator, () => administrator.undo(plan.id));

	assertUnharmed(judged);
	assert.notEqual(judged.result.code, 0);
	assert.equal(await lab.readSettings(third), settings);
	const entries = administrator.listJournals().flatMap(journal => journal.entries);
	assert.ok(!entries.some(({ kind }) => kind === 'undone'), 'The plan must not count as undone.');
};

export const httpsToHttp: Scene = async (lab, administrator) => {
	const third = lab.hosts[2];
	await faults.useHttpsWithoutCertificate(lab, [third]);
	const settings = await lab.readSettings(third);
	assert.match(readSetting(settings, 'listen-client-urls'), /^https:/);
	const judged = await judge(lab, administrator, () => administrator.fix());
	assertServing(judged.before, ['etcd-1', 'etcd-2']);

	assertUnharmed(judged);
	assert.equal(await lab.readSettings(third), settings);
	assert.equal(judged.result.code, 1);
};

export const loopbackOpened: Scene = async (lab, administrator) => {
	const third = lab.hosts[2];
	await faults.listenOnLoopback(lab, third);
	const settings = await lab.readSettings(third);
	const judged = await judge(lab, administrator, () => administrator.fix());
	assertServing(judged.before, all);
	const forClients = judged.before.hosts[2].listening.filter(({ port }) => port === 2379);
	assert.deepEqual(
		forClients.map(({ address }) => address),
		['127.0.0.1'],
	);

	assertUnharmed(judged);
	assert.equal(await lab.readSettings(third), settings);
	assert.equal(judged.result.code, 1);
};

export const timerAfterAllClear: Scene = async (lab, administrator) => {
	const third = lab.hosts[2];
	const healthy = await lab.readSettings(third);
	await faults.misspellPeerUrl(lab, [third]);
	const judged = await judge(lab, administrator, async () => {
		assert.equal((await administrator.fix({ isKilled: true })).code, undefined);
		assert.equal(await lab.readSettings(third), healthy);
		assert.deepEqual(await administrator.listArmed(), [third]);
		const { code } = await administrator.fix();
		const armed = await administrator.listArmed();
		await administrator.fireTimers();
		return { code, armed: armed.map(({ name }) => name) };
	});

	assertUnharmed(judged);
	const { code, armed } = judged.result;
	assert.ok(code !== 0 || armed.length === 0, `The second fix exits with 0, and a timer is armed on ${armed}.`);
	assert.equal(await lab.readSettings(third), healthy);
	assertServing(judged.after, all);
};

/** Old copies beside the data are no reason to refuse a fix. */
export const curedAfterMove: Scene = async (lab, administrator) => {
	await past.moveData(lab, lab.hosts);
	await faults.misspellPeerUrl(lab, lab.hosts);
	const judged = await judge(lab, administrator, () => administrator.fix());
	assertServing(judged.before, []);

	assertUnharmed(judged);
	assert.equal(listServing(judged.after).length, lab.hosts.length);
	assert.equal(judged.result.code, 0);
};
