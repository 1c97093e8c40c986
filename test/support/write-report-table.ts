/** Writes `test/reports.tsv`. With the name of a part, or `cases`, it prints only those rows, so that each has a process. */
import './compile-cache.ts';
import './fail-on-bugs.ts';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { judgeInput } from '../corpus/judge-input.ts';
import { listSamples, parts, type Part } from '../corpus/parts.ts';
import { caseNames, judgeCase } from './judge-case.ts';
import { tableHead, tablePath } from './report-table.ts';

async function listRows(part: Part | 'cases'): Promise<string[]> {
	const rows = [];
	if (part === 'cases') {
		for (const name of caseNames) rows.push((await judgeCase(name)).row);
		return rows;
	}
	for (const { read } of listSamples(part)) {
		for (const input of read()) rows.push((await judgeInput(input)).row);
	}
	return rows;
}

async function writeTable(): Promise<void> {
	const rows: string[] = [];
	const queue = [...parts, 'cases'].values();
	async function work(): Promise<void> {
		for (const part of queue) {
			const { stdout } = await promisify(execFile)(process.execPath, [import.meta.filename, part]);
			rows.push(...JSON.parse(stdout));
		}
	}
	await Promise.all(Array.from({ length: availableParallelism() }, work));
	writeFileSync(tablePath, `${[tableHead, ...rows.sort()].join('\n')}\n`);
	console.log(`${tablePath} has ${rows.length} rows. Read its diff.`);
}

const [, , part] = process.argv;
if (part === undefined) await writeTable();
else console.log(JSON.stringify(await listRows(part as Part | 'cases')));
