import { setTimeout } from 'node:timers/promises';
import { chooseFault, countFaults, isInExam, type Choice } from './choose.ts';
import type { CanaryFailure, Change, Drill, Lab, StartLab, Target } from './drill.ts';
import { Random } from './random.ts';

/** A change that breaks nothing is undone, and another is drawn. */
const maxDraws = 12;
/** Longer than a restart and an election. */
const healingMs = 8000;
/** After a link was cut, TCP waits longer and longer between its attempts. */
const cureMs = 40_000;

interface Injected {
	readonly change: Change;
	undo(): Promise<unknown>;
}

export interface Order {
	readonly name: string;
	readonly seed: string;
	readonly index: number;
	readonly isExam: boolean;
}

/** Runs one drill in a lab of its own. */
export async function runDrill(startLab: StartLab, order: Order): Promise<Drill> {
	const lab = await startLab(new Random(`${order.seed}/lab`));
	try {
		const random = new Random(order.seed);
		const hosts = Object.fromEntries(lab.hosts.map(({ name, address }) => [name, address]));
		const about = { name: order.name, shape: lab.shape, hosts, harmless: lab.harmless };
		const count = countFaults(order.index);
		return { ...about, ...(count === 0 ? await keepBusy(lab, random) : await breakLab(lab, order, count, random)) };
	} finally {
		await lab.close();
	}
}

type Course = Omit<Drill, 'name' | 'shape' | 'hosts' | 'harmless'>;

async function keepBusy(lab: Lab, random: Random): Promise<Course> {
	const [activity, begin] = random.pick(Object.entries(lab.activities));
	await begin();
	await requireHealth(lab, activity);
	const evidence = await lab.collect([random.pick(lab.hosts).name]);
	await requireHealth(lab, activity);
	return { faults: [], activity, undone: [], failures: [], isCuredByUndo: true, evidence };
}

async function breakLab(lab: Lab, { isExam }: Order, count: number, random: Random): Promise<Course> {
	const isFree = (target: Target) => lab.harmless.every(each => each.target !== target.name);
	const targets = (await lab.listTargets()).filter(target => isInExam(target) === isExam && isFree(target));
	const undone: Change[] = [];
	const findFault = async (others: readonly Choice[], undoes: boolean) => {
		const left = targets.filter(target => others.every(other => other.target.name !== target.name));
		for (let draw = 0; draw < maxDraws; draw++) {
			const choice = chooseFault(left, lab.hosts, random);
			const injected = await inject(choice);
			const isBroken = (await awaitHealth(lab)).length > 0;
			if (isBroken && !undoes) return { choice, injected };
			await injected.undo();
			await requireHealth(lab, `the undo of ${choice.target.name}`);
			if (isBroken) return { choice, injected };
			undone.push(injected.change);
		}
		throw new Error(`None of ${maxDraws} changes broke the lab.`);
	};
	// Each of two faults must break the lab alone, so the first is tried, undone, and made again.
	const tried = count === 2 ? [(await findFault([], true)).choice] : [];
	const all = [(await findFault(tried, false)).injected];
	for (const choice of tried) {
		all.push(await inject(choice));
		await setTimeout(healingMs);
	}
	const before = await lab.runCanaries();
	const faults = all.map(({ change }) => change);
	const evidence = await lab.collect(faults.flatMap(({ hosts }) => hosts));
	const after = await lab.runCanaries();
	const failures = after.filter(({ canary, host }) => before.some(one => one.canary === canary && one.host === host));
	if (failures.length === 0) throw new Error('The lab healed during the diagnoses.');
	for (const injected of all.toReversed()) await injected.undo();
	return { faults, undone, failures, isCuredByUndo: (await awaitHealth(lab, cureMs)).length === 0, evidence };
}

async function inject({ target, change, hosts }: Choice): Promise<Injected> {
	const applied = await Promise.all(hosts.map(target.changes[change]));
	// A link that was just cut has not failed yet.
	await setTimeout(1500);
	return {
		change: {
			kind: target.kind,
			target: target.name,
			change,
			hosts: hosts.map(({ name }) => name).sort(),
			words: [...new Set(applied.flatMap(({ words = [] }) => words))],
			lines: [...new Set(applied.flatMap(({ line }) => line ?? []))],
		},
		undo: () => Promise.all(applied.map(each => each.undo())),
	};
}

/** The canaries that still fail when the cluster has had the time to heal. */
async function awaitHealth(lab: Lab, limitMs = healingMs): Promise<CanaryFailure[]> {
	for (const deadline = Date.now() + limitMs; ; await setTimeout(1000)) {
		const failures = await lab.runCanaries();
		if (failures.length === 0 || Date.now() > deadline) return failures;
	}
}

async function requireHealth(lab: Lab, after: string): Promise<void> {
	const failures = await awaitHealth(lab, cureMs);
	if (failures.length > 0) throw new Error(`The lab is broken after ${after}: ${JSON.stringify(failures)}`);
}
