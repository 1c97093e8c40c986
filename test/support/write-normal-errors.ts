/** Writes which errors the kept drills without a fault have logged, and for how many seconds at most. */
import { writeFileSync } from 'node:fs';
import { digestOwnLog } from '../../src/logs/explain.ts';
import { findLoggedErrors } from '../../src/logs/logged-errors.ts';
import { nameKind } from '../../src/logs/normal/normal-errors.ts';
import { keptFolder, listDrills, readDrill } from '../drills/store.ts';

function listLogs(recording: string) {
	const { hosts = [], systemLogs = [], now } = JSON.parse(recording).facts;
	const ofHosts = hosts.flatMap(({ state }) => state?.components ?? []);
	return [
		...ofHosts.map(({ component, log }) => ({ program: component, lines: log?.lines ?? [], now })),
		...systemLogs.map(({ container, lines }) => ({ program: container, lines, now })),
	];
}

const logs = listDrills(keptFolder)
	.map(name => readDrill(keptFolder, name))
	.filter(({ faults }) => faults.length === 0)
	.flatMap(({ evidence }) =>
		Object.values(evidence).flatMap(({ recording }) => (recording ? listLogs(recording) : [])),
	);
const longest = new Map<string, number>();
for (const { program, lines, now } of logs) {
	const errors = findLoggedErrors(digestOwnLog(lines, program).tail ?? [], { program, now });
	for (const { message, first = 0, last = 0 } of errors) {
		const kind = nameKind(program, message.text);
		longest.set(kind, Math.max(longest.get(kind) ?? 0, Math.ceil((last - first) / 1000)));
	}
}
const table = Object.fromEntries([...longest].sort(([a], [b]) => (a < b ? -1 : 1)));
writeFileSync('src/logs/normal/normal-errors.json', `${JSON.stringify(table, undefined, '\t')}\n`);
