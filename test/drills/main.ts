/** Runs the drills that `scripts/drill.mjs` has prepared, and scores them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInProcess } from '../support/run-in-process.ts';
import { summarizeCures } from './cure.ts';
import type { Change, Cure, Drill, StartLab } from './drill.ts';
import { startEtcdLab } from './etcd/lab.ts';
import { inTurn } from './in-turn.ts';
import { startKubeadmLab } from './kubeadm/lab.ts';
import { nameDrills, runLanes, wasInterrupted, type Answer } from './lanes.ts';
import { logins } from './machines.ts';
import { Random } from './random.ts';
import { replayEvidence, unpackEvidence } from './replay.ts';
import { runDrill } from './run-drill.ts';
import { hasChangeOfFault, score } from './score.ts';
import { hasDrill, listDrills, readDrill } from './store.ts';
import { describeDrill, summarize, summarizeCompared, type Compared, type Scores } from './summary.ts';

const labs: Record<string, StartLab> = {
	etcd: (random, login) => startEtcdLab(random, undefined, login),
	kubeadm: (random, login) => startKubeadmLab(random, undefined, login),
};

const { lab, seed, count, exam, cure, replay, show, lanes } = JSON.parse(process.argv[2]);
const part = exam ? 'exam' : 'practice';
const folder = join('out', 'drills', part);
const prefix = `${lab}-${seed === undefined ? '' : `${seed}-`}`;
const names = replay ? listDrills(folder).filter(name => name.startsWith(prefix)) : nameDrills(prefix, count);

if (show !== undefined && !listDrills(folder).includes(show)) {
	console.error(`No drill of this name is in ${folder}.`);
	process.exitCode = 2;
} else if (show !== undefined) {
	await showDrill(readDrill(folder, show));
} else {
	await runLanes({ folder, names, lanes, hidesErrors: exam, attempt });
	if (!wasInterrupted()) await printScores(names.filter(name => hasDrill(folder, name)));
}

/** Each attempt has a new lab: the restarts, logs and events of an earlier fault would be in its reports. */
async function attempt(name: string, number: number): Promise<Answer> {
	const seed = `${part}/${name}/${number}`;
	const login = new Random(`${seed}/login`).pick(logins);
	const running = await inTurn(() => labs[lab](new Random(`${seed}/lab`), login));
	try {
		const drill = await runDrill(running, { name, index: names.indexOf(name), isExam: exam, cures: cure, seed });
		return { drill, line: exam ? 'done' : [drill.cure?.outcome, describeDrill(drill)].filter(Boolean).join(': ') };
	} finally {
		await running.close();
	}
}

async function printScores(done: readonly string[]): Promise<void> {
	const all: Scores[] = [];
	const compared: Compared[] = [];
	const cures: Cure[] = [];
	const left: Change[] = [];
	const worse: Change[] = [];
	for (const name of done) {
		const drill = readDrill(folder, name);
		const byAccess: Record<string, Scores[string]> = {};
		for (const [access, evidence] of Object.entries(drill.evidence)) {
			byAccess[access] = score(drill, await replayEvidence(evidence));
		}
		all.push(byAccess);
		const own = await compareWithEarlier(drill);
		compared.push(...own);
		const changed = own.filter(each => each.hasChangeOfFault).map(({ access }) => access);
		if (drill.cure) cures.push(drill.cure);
		if (drill.cure?.outcome !== 'cured') left.push(...drill.faults);
		if (drill.cure?.outcome === 'worse') worse.push(...drill.faults);
		if (!exam)
			console.log(
				`${name}  ${[...Object.values(byAccess), ...(drill.cure ? [drill.cure.outcome] : [])]
					.map(each => each.padEnd(9))
					.join(
						' ',
					)}  ${describeDrill(drill)}${changed.length > 0 ? ` (among the changes: ${changed.join(', ')})` : ''}`,
			);
	}
	if (done.length < names.length || done.length === 0) {
		console.error(
			done.length === 0
				? `No drill named ${prefix}… is in ${folder}.`
				: `${names.length - done.length} drills gave no answer.`,
		);
		process.exitCode = 1;
	}
	if (compared.length > 0) console.log(`\n${summarizeCompared(compared).join('\n')}`);
	console.log(`\n${summarize(all).join('\n')}`);
	if (cure && cures.length < done.length) {
		console.error(`${done.length - cures.length} of these drills ran without --cure. Take another seed.`);
		process.exitCode = 1;
	}
	if (cures.length > 0) {
		console.log(`\nFaults in the drills that are not cured: ${countKinds(left)}`);
		console.log(`Faults in those that are worse: ${countKinds(worse)}`);
		console.log(summarizeCures(cures).join('\n'));
	}
}

function countKinds(faults: readonly Change[]): string {
	const kinds = [...Map.groupBy(faults, ({ kind }) => kind)].map(([kind, some]) => `${kind} ${some.length}`);
	return kinds.sort().join(', ') || 'none';
}

async function compareWithEarlier(drill: Drill): Promise<Compared[]> {
	const compared: Compared[] = [];
	for (const [access, evidence] of Object.entries(drill.evidence)) {
		if (drill.earlier === undefined || access === 'saved') continue;
		const result = await replayEvidence(evidence, drill.earlier);
		compared.push({
			access,
			score: score(drill, result),
			hasFault: drill.faults.length > 0,
			hasChangeOfFault: hasChangeOfFault(drill, result),
			hasObjects: JSON.parse(evidence.recording ?? '{}').facts?.nodes !== undefined,
		});
	}
	return compared;
}

/** Prints the answer and the short report of each access, and leaves their inputs in a folder. */
async function showDrill(drill: Drill): Promise<void> {
	const { evidence, earlier, ...answer } = drill;
	const dir = join('out', 'drills', 'shown', drill.name);
	mkdirSync(dir, { recursive: true });
	writeFileSync(join(dir, 'answer.json'), JSON.stringify(answer, undefined, '\t'));
	console.log(`${drill.shape}\n${describeDrill(drill)}\nThe answer and the inputs are in ${dir}.`);
	for (const [access, each] of Object.entries(evidence)) {
		if (each.refusal !== undefined) {
			console.log(`\n=== ${access}: missed\n${each.refusal}`);
			continue;
		}
		mkdirSync(join(dir, access), { recursive: true });
		const { stdout, stderr } = await runInProcess(unpackEvidence(each, join(dir, access), earlier), join(dir, access));
		console.log(`\n=== ${access}: ${score(drill, await replayEvidence(each, earlier))}\n${stdout}${stderr}`);
	}
	if (drill.cure) console.log(`\n=== quorum fix: ${drill.cure.outcome}\n${drill.cure.output}`);
}
