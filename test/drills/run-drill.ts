import { setTimeout } from 'node:timers/promises';
import { chooseFault, countFaults, isInExam, type Choice } from './choose.ts';
import type { CanaryFailure, Change, Drill, Lab, Target } from './drill.ts';
import { Random } from './random.ts';

/** A change that breaks nothing is undone, and another is drawn. */
const maxDraws = 12;
/** A link that was just cut has not failed yet. */
const settlingMs = 1500;

/** The drill has failed, but its lab is healthy. */
export class NoAnswer extends Error {}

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

/** Runs one drill in a healthy lab. */
export async function runDrill(lab: Lab, order: Order): Promise<Drill> {
	if (lab.prepare) {
		await lab.prepare(new Random(`${order.seed}/harmless`));
		await setTimeout(settlingMs);
		await requireHealth(lab, 'its harmless changes');
	}
	const random = new Random(order.seed);
	const hosts = Object.fromEntries(lab.hosts.map(({ name, address }) => [name, address]));
	const about = { name: order.name, shape: lab.shape, hosts, harmless: [...lab.harmless] };
	const count = countFaults(order.index);
	return { ...about, ...(count === 0 ? await keepBusy(lab, random) : await breakLab(lab, order, count, random)) };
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
			const failures = await awaitHealth(lab);
			const isBroken = failures.length > 0;
			if (isBroken && !undoes) return { choice, injected, failures };
			await injected.undo();
			await setTimeout(settlingMs);
			await requireHealth(lab, `the undo of ${choice.target.name}`);
			if (isBroken) return { choice, injected, failures };
			undone.push(injected.change);
		}
		throw new NoAnswer(`None of ${maxDraws} changes broke the lab.`);
	};
	// Each of two faults must break the lab alone, so the first is tried, undone, and made again.
	const tried = count === 2 ? [(await findFault([], true)).choice] : [];
	const last = await findFault(tried, false);
	const all = [last.injected];
	for (const choice of tried) {
		all.push(await inject(choice));
		await setTimeout(lab.healingMs);
	}
	const before = count === 2 ? await lab.runCanaries() : last.failures;
	const faults = all.map(({ change }) => change);
	const evidence = await lab.collect(faults.flatMap(({ hosts }) => hosts));
	const after = await lab.runCanaries();
	const failures = after.filter(({ canary, host }) => before.some(one => one.canary === canary && one.host === host));
	for (const injected of all.toReversed()) await injected.undo();
	await setTimeout(settlingMs);
	if (failures.length === 0) {
		await requireHealth(lab, `the undo of ${faults[0].target}`);
		throw new NoAnswer(`The canaries changed during the diagnoses of ${faults[0].target}.`);
	}
	return { faults, undone, failures, isCuredByUndo: (await awaitHealth(lab, lab.cureMs)).length === 0, evidence };
}

async function inject({ target, change, hosts }: Choice): Promise<Injected> {
	const applied = await Promise.all(hosts.map(target.changes[change]));
	await setTimeout(settlingMs);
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
async function awaitHealth(lab: Lab, limitMs = lab.healingMs): Promise<CanaryFailure[]> {
	for (const deadline = Date.now() + limitMs; ; await setTimeout(Math.max(1000, lab.healingMs / 16))) {
		const failures = await lab.runCanaries();
		if (failures.length === 0 || Date.now() > deadline) return failures;
	}
}

export async function requireHealth(lab: Lab, after: string): Promise<void> {
	const failures = await awaitHealth(lab, lab.cureMs);
	if (failures.length > 0) throw new Error(`The lab is broken after ${after}: ${JSON.stringify(failures)}`);
}
