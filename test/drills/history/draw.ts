/** Draws the past of a lab, its fault, and what the administrator then does with Quorum. Each returns the words for what it did. */
import type { Host } from '../drill.ts';
import { chooseShape, peerUrlOf, type Shape } from '../etcd/shape.ts';
import type { Random } from '../random.ts';
import type { Administrator } from './administrator.ts';
import * as faults from './faults.ts';
import type { HistoryLab } from './lab.ts';
import * as past from './past.ts';
import { readSetting, type Settings } from './settings.ts';

export interface Stage {
	readonly lab: HistoryLab;
	readonly administrator: Administrator;
	readonly random: Random;
}

interface Event {
	readonly name: string;
	/** The groups of hosts that it can happen to. None if it does not fit this lab. */
	readonly scopes: readonly (readonly Host[])[];
	happen(hosts: readonly Host[]): Promise<unknown>;
}

export function drawShape(random: Random): Shape {
	return { ...chooseShape(random), size: random.pick([1, 1, 3, 3, 3, 3, 3, 3, 5]), hasTls: random.pick([true, false]) };
}

function each(hosts: readonly Host[]): Host[][] {
	return hosts.map(host => [host]);
}

function drawRestore(random: Random): Omit<past.Restore, 'snapshot'> {
	return { token: random.pick(['shop', 'shop-restored']), isInPlace: random.pick([true, false]) };
}

async function play({ name, scopes, happen }: Event, random: Random): Promise<string> {
	const hosts = random.pick(scopes);
	await happen(hosts);
	return hosts.length === 0 ? name : `${name} (${hosts.map(host => host.name).join(', ')})`;
}

/** Members that can restart and stay what they are. */
function listPlain(lab: HistoryLab): Host[] {
	return lab.running.filter(host => !lab.forced.has(host) && !lab.secured.has(host));
}

/** In the order in which they can happen. The first four need all members, and restart them. */
function listPast({ lab, administrator, random }: Stage): Event[] {
	const { hosts, shape } = lab;
	const inCluster = (some: readonly Host[]) => (hosts.length > 1 ? each(some) : []);
	const withSpareVote = lab.running.length > lab.majority ? lab.running : [];
	return [
		{ name: 'cluster restored', scopes: [hosts], happen: () => past.restoreCluster(lab, drawRestore(random)) },
		{ name: 'data moved', scopes: [hosts, hosts, [random.pick(hosts)]], happen: some => past.moveData(lab, some) },
		{ name: 'member replaced', scopes: inCluster(hosts), happen: ([host]) => past.replaceMember(lab, host) },
		{ name: 'disk set back', scopes: each(hosts), happen: ([host]) => past.setDiskBack(lab, host) },
		{
			name: 'TLS begun',
			scopes: shape.hasTls ? [] : inCluster(hosts),
			happen: ([host]) => past.beginTls(lab, host),
		},
		{
			name: 'damaged member stopped',
			scopes: inCluster(hosts),
			async happen([host]) {
				await past.damageData(lab, host, random.pick(['keys', 'values'] as const));
				if (random.pick([true, false])) await administrator.diagnose();
				await past.stopOnPurpose(lab, host, 'stop');
				await past.dropLog(host);
			},
		},
		{
			name: 'stopped on purpose',
			scopes: each(withSpareVote),
			happen: ([host]) => past.stopOnPurpose(lab, host, random.pick(['stop', 'disable --now'] as const)),
		},
		{ name: 'force-new-cluster left', scopes: each(hosts), happen: ([host]) => past.leaveForceFlag(lab, host) },
	];
}

export async function drawPast(stage: Stage): Promise<string[]> {
	const { administrator, random } = stage;
	const listPossible = () => listPast(stage).filter(({ scopes }) => scopes.length > 0);
	const possible = listPossible().map(({ name }) => name);
	const drawn = random.shuffle(possible).slice(0, random.pick([2, 3, 4]));
	const inOrder = possible.filter(name => drawn.includes(name));
	// The state that this diagnosis keeps is older than some of the events.
	const diagnosedAt = random.pick([true, false]) ? random.pick(inOrder) : undefined;
	const done: string[] = [];
	for (const name of inOrder) {
		if (name === diagnosedAt) await administrator.diagnose();
		const event = listPossible().find(other => other.name === name);
		if (event) done.push(await play(event, random));
	}
	if (done.length < 2) throw new Error('The events of this past exclude each other.');
	return done;
}

function listFaults({ lab, random }: Stage, isForEdit: boolean): Event[] {
	const { running, shape } = lab;
	// A member with a leftover flag is the one that a fix must not start.
	const shuffled = random.shuffle(running).toSorted((a, b) => Number(lab.forced.has(b)) - Number(lab.forced.has(a)));
	const one = shuffled.slice(0, 1);
	const majority = shuffled.slice(0, lab.majority);
	const scopes = isForEdit ? [one] : [one, one, majority, running];
	const moved = running.filter(host => lab.dataDirOf(host) === past.newDisk);
	const plain = listPlain(lab);
	const unmounted: Event = {
		name: 'disk not mounted',
		scopes: moved.length > 0 ? [moved, [random.pick(moved)]] : [],
		happen: hosts => faults.unmountDisk(lab, hosts),
	};
	const editable: Event[] = [
		{ name: 'peer URL misspelled', scopes, happen: hosts => faults.misspellPeerUrl(lab, hosts) },
		{ name: 'stopped', scopes, happen: hosts => lab.stop(hosts) },
	];
	if (isForEdit) {
		const none: Event = { name: 'no fault', scopes: [[]], happen: () => lab.awaitWrites() };
		return [...editable, editable[0], none, none];
	}
	const notAll = [one, majority].filter(hosts => hosts.length < running.length);
	return [
		...editable,
		unmounted,
		unmounted,
		unmounted,
		{ name: 'data-dir misspelled', scopes, happen: hosts => faults.misspellDataDir(lab, hosts) },
		{ name: 'data owned by root', scopes, happen: hosts => faults.giveDataToRoot(lab, hosts) },
		{
			name: 'https without a certificate',
			scopes: shape.hasTls ? [] : each(plain),
			happen: hosts => faults.useHttpsWithoutCertificate(lab, hosts),
		},
		{ name: 'only on loopback', scopes: each(plain), happen: ([host]) => faults.listenOnLoopback(lab, host) },
		{
			name: 'stopped and restored',
			scopes: notAll.slice(0, 1),
			happen: hosts => faults.stopAndRestore(lab, hosts, hosts, drawRestore(random)),
		},
		{
			name: 'all stopped, some restored',
			scopes: notAll,
			happen: hosts => faults.stopAndRestore(lab, hosts, running, drawRestore(random)),
		},
		{ name: 'all stopped, some set back', scopes: notAll, happen: hosts => faults.stopAndSetBack(lab, hosts, running) },
		{
			name: 'all stopped, the rest without etcd, some set back',
			scopes: notAll.slice(-1),
			async happen(hosts) {
				await faults.stopAndSetBack(lab, hosts, running);
				const rest = running.filter(host => !hosts.includes(host));
				await faults.removeProgram(lab, rest);
			},
		},
	];
}

export function drawFault(stage: Stage, action: Action): Promise<string> {
	const possible = listFaults(stage, action.startsWith('edit')).filter(({ scopes }) => scopes.length > 0);
	return play(stage.random.pick(possible), stage.random);
}

/** The administrator corrects a misspelled URL, or else removes a leftover flag, or else tunes a member. */
async function drawEdit({ lab, random }: Stage): Promise<[Host, Settings]> {
	for (const host of lab.hosts) {
		const url = peerUrlOf({ ...lab.shape, hasNames: false }, host);
		if (readSetting(await lab.readSettings(host), 'listen-peer-urls') !== url) {
			return [host, { 'listen-peer-urls': url }];
		}
	}
	const [forced] = lab.forced;
	if (forced && random.pick([true, true, false])) return [forced, { 'force-new-cluster': null }];
	return [forced ?? random.pick(lab.hosts), { 'max-wals': '10' }];
}

type Check = () => Promise<unknown>;

/** The undo can hide what the edit has done, so the lab is also judged between them. */
async function editAndUndo(stage: Stage, check: Check): Promise<void> {
	const { administrator } = stage;
	const earlier = new Set(administrator.listJournals().map(({ plan }) => plan.id));
	const { code } = await administrator.edit(...(await drawEdit(stage)), 'keep');
	const made = administrator.listJournals().find(({ plan }) => !earlier.has(plan.id));
	if (code === 0 && made) {
		await check();
		await administrator.undo(made.plan.id);
	}
}

const actions = {
	fix: ({ administrator }: Stage) => administrator.fix(),
	'fix and kill': async (stage: Stage) => goOn(stage, await stage.administrator.fix({ isKilled: true })),
	'edit and undo': editAndUndo,
	'edit and cancel': async (stage: Stage) => stage.administrator.edit(...(await drawEdit(stage)), 'cancel'),
	'edit and kill': async (stage: Stage) =>
		goOn(stage, await stage.administrator.edit(...(await drawEdit(stage)), 'kill')),
};

export type Action = keyof typeof actions;

/** After a kill, a timer that is still armed fires in the end. */
async function goOn({ administrator, random }: Stage, { code }: { code: number | undefined }): Promise<void> {
	if (code === undefined && random.pick([true, false])) await administrator.fix();
	await administrator.fireTimers();
}

export function drawAction(random: Random): Action {
	return random.pick(['fix', 'fix', 'fix', 'fix', ...(Object.keys(actions) as Action[])]);
}

export async function act(stage: Stage, action: Action, check: Check): Promise<void> {
	await actions[action](stage, check);
}
