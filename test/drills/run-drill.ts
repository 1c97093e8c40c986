import { availableParallelism, loadavg } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { chooseFault, countFaults, isInExam, type Choice } from './choose.ts';
import { beginDay } from './chores.ts';
import { judgeCure, type Canaries } from './cure.ts';
import type { CanaryFailure, Change, Cure, Drill, Fixed, Lab, Target } from './drill.ts';
import { inTurn } from './in-turn.ts';
import { Random } from './random.ts';

/** A change that breaks nothing is undone, and another is drawn. */
const maxDraws = 12;
/** A link that was just cut has not failed yet. */
const settlingMs = 1500;
/** Processes that run or wait, on average in the last minute. */
const maxLoadPerCore = 4;

interface Injected {
	readonly change: Change;
	undo(): Promise<unknown>;
}

export interface Order {
	readonly name: string;
	readonly seed: string;
	readonly index: number;
	readonly isExam: boolean;
	readonly cures: boolean;
}

/** Runs one drill in a new lab. Fails if the right answer is not sure. */
export async function runDrill(lab: Lab, order: Order): Promise<Drill> {
	await requireHealth(lab, 'its start');
	const random = new Random(order.seed);
	const hosts = Object.fromEntries(lab.hosts.map(({ name, address }) => [name, address]));
	const about = { name: order.name, shape: lab.shape, hosts, harmless: lab.harmless };
	const count = countFaults(order.index);
	const earlier = await inTurn(() => lab.recordHealthy());
	const ofChores = new Random(`${order.seed}/chores`);
	const endDay = await beginDay(lab.listChores(ofChores), ofChores);
	await requireHealth(lab, 'its chores');
	const course = count === 0 ? keepBusy(lab, order, random, endDay) : breakLab(lab, order, count, random, endDay);
	return { ...about, earlier, ...(await course) };
}

type Course = Omit<Drill, 'name' | 'shape' | 'hosts' | 'harmless'>;
type EndDay = () => Promise<string[]>;

async function keepBusy(lab: Lab, { cures }: Order, random: Random, endDay: EndDay): Promise<Course> {
	const [activity, begin] = random.pick(Object.entries(lab.activities));
	const chores = await endDay();
	await begin();
	await requireHealth(lab, activity);
	const collected = await collect(lab, [random.pick(lab.hosts).name]);
	await requireHealth(lab, activity);
	const fixed = cures ? await lab.fix() : undefined;
	const cure = fixed && describeCure(fixed, Date.now(), { before: [], after: [] });
	return {
		faults: [],
		activity,
		chores,
		undone: [],
		failures: [],
		isCuredByUndo: true,
		...collected,
		...(cure && { cure }),
	};
}

async function breakLab(
	lab: Lab,
	{ isExam, cures }: Order,
	count: number,
	random: Random,
	endDay: EndDay,
): Promise<Course> {
	const isFree = (target: Target) => lab.harmless.every(each => each.target !== target.name);
	const targets = (await lab.listTargets()).filter(target => isInExam(target) === isExam && isFree(target));
	const undone: Change[] = [];
	const findFault = async (others: readonly Choice[], undoes: boolean) => {
		const left = targets.filter(target => others.every(other => other.target.name !== target.name));
		for (let draw = 0; draw < maxDraws; draw++) {
			const choice = chooseFault(left, lab, random);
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
		throw new Error(`None of ${maxDraws} changes broke the lab.`);
	};
	// Each of two faults must break the lab alone, so the first is tried, undone, and made again.
	const tried = count === 2 ? [(await findFault([], true)).choice] : [];
	const last = await findFault(tried, false);
	const all = [last.injected];
	for (const choice of tried) all.push(await inject(choice));
	const before = count === 2 ? await awaitHealth(lab) : last.failures;
	const faults = all.map(({ change }) => change);
	const suspects = faults.flatMap(({ hosts }) => hosts);
	const chores = await endDay();
	const collected = await collect(lab, suspects);
	const after = await lab.runCanaries();
	const failures = after.filter(({ canary, host }) => before.some(one => one.canary === canary && one.host === host));
	if (failures.length === 0 || (await lab.endBackOff?.())) {
		throw new Error(`The lab changed during the diagnoses of ${faults[0].target}: ${JSON.stringify([before, after])}`);
	}
	const fixed = cures ? await lab.fix() : undefined;
	const left = fixed?.hasChanged ? await awaitHealth(lab, lab.cureMs) : after;
	const decidedAt = Date.now();
	// The undo also shows whether the kept data is still there.
	const lost = left.length === 0 ? [] : await undoAll(lab, all);
	const cure = fixed && describeCure(fixed, decidedAt, { before: [...before, ...after], after: left, afterUndo: lost });
	return { faults, undone, chores, failures, isCuredByUndo: lost.length === 0, ...collected, ...(cure && { cure }) };
}

/** Returns the canaries that still fail. */
async function undoAll(lab: Lab, all: readonly Injected[]): Promise<CanaryFailure[]> {
	for (const injected of all.toReversed()) await injected.undo();
	await setTimeout(settlingMs);
	return awaitHealth({ healingMs: lab.healingMs, runCanaries: lab.readKeptData ?? lab.runCanaries }, lab.cureMs);
}

function describeCure(fixed: Fixed, decidedAt: number, canaries: Canaries): Cure {
	const seconds = Math.round((decidedAt - fixed.startedAt) / 1000);
	return { outcome: judgeCure(fixed, canaries), seconds, output: fixed.output, failures: canaries.after };
}

async function collect(lab: Lab, suspects: readonly string[]): Promise<Pick<Drill, 'evidence' | 'isShortOfCpu'>> {
	const evidence = await inTurn(() => lab.collect(suspects));
	const [load] = loadavg();
	return { evidence, isShortOfCpu: load > maxLoadPerCore * availableParallelism() };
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

/** The canaries that still fail when the cluster has had the time to heal. That time begins again, once, when a server is back. */
export async function awaitHealth(
	lab: Pick<Lab, 'healingMs' | 'runCanaries' | 'endBackOff'>,
	limitMs = lab.healingMs,
): Promise<CanaryFailure[]> {
	let isBack = false;
	for (let deadline = Date.now() + limitMs; ; await setTimeout(Math.max(1000, lab.healingMs / 10))) {
		if (!isBack && (await lab.endBackOff?.())) {
			isBack = true;
			deadline = Date.now() + limitMs;
		}
		const failures = await lab.runCanaries();
		if (failures.length === 0 || Date.now() > deadline) return failures;
	}
}

async function requireHealth(lab: Lab, after: string): Promise<void> {
	const failures = await awaitHealth(lab, lab.cureMs);
	if (failures.length > 0) throw new Error(`The lab is broken after ${after}: ${JSON.stringify(failures)}`);
}
