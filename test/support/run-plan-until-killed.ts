// Runs a plan in a process of its own, which is killed when a step begins. Arguments: the file of the plan, the folder, the step.
import { readFileSync } from 'node:fs';
import { runPlan } from './node-changes.ts';

const [file, folder, lastStep] = process.argv.slice(2);
await runPlan(JSON.parse(readFileSync(file, 'utf8')), folder, {
	progress: (_number, _all, { id }) => id === lastStep && process.kill(process.pid, 'SIGKILL'),
});
