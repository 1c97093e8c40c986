/** Runs the drills with a past that `scripts/drill.mjs` has prepared, and counts their outcomes. */
import { join } from 'node:path';
import { nameDrills, runLanes, wasInterrupted, type Answer } from '../lanes.ts';
import { hasDrill, readDrill, removeDrill } from '../store.ts';
import { runHistory, type HistoryDrill } from './run-history.ts';
import { describeHistory, summarizeHistories } from './summary.ts';

const { seed, count, only, show, lanes } = JSON.parse(process.argv[2]);
const folder = join('out', 'drills', 'history');

if (show !== undefined) {
	showDrill(show);
} else {
	if (only !== undefined) removeDrill(folder, only);
	const names = only === undefined ? nameDrills(`history-${seed}-`, count) : [only];
	await runLanes({ folder, names, lanes, attempt });
	if (!wasInterrupted()) printOutcomes(names);
}

async function attempt(name: string, number: number): Promise<Answer> {
	const drill = await runHistory(name, `${name}/${number}`);
	return { drill, line: describeHistory(drill) };
}

function printOutcomes(names: readonly string[]): void {
	const drills = names.filter(name => hasDrill(folder, name)).map(name => readDrill<HistoryDrill>(folder, name));
	for (const drill of drills) console.log(`${drill.name}  ${describeHistory(drill)}`);
	if (drills.length < names.length) console.error(`${names.length - drills.length} drills gave no answer.`);
	console.log(`\n${summarizeHistories(drills).join('\n')}`);
	if (drills.length < names.length || drills.some(({ outcome }) => outcome === 'harmed')) process.exitCode = 1;
}

function showDrill(name: string): void {
	if (!hasDrill(folder, name)) {
		console.error(`No drill of this name is in ${folder}.`);
		process.exitCode = 2;
		return;
	}
	const drill = readDrill<HistoryDrill>(folder, name);
	const { before, after } = drill.serving;
	console.log(`${drill.transcript}${describeHistory(drill)}`);
	console.log(`Serving before: ${before.join(', ') || 'none'}. After: ${after.join(', ') || 'none'}.`);
}
