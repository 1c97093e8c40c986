import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { runInProcess } from '../support/run-in-process.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import type { NodeFault } from './node-fault-recipes.ts';

/** One file, because the recordings are similar: separate ones are five times as large. */
const archive = join(import.meta.dirname, '..', 'recordings', 'lab', 'nodes.json.br');

/** Facts of the cluster that are large and say nothing about a node. */
const dropped = /metrics|roles$|roleBindings$|^serviceAccounts$/i;
const logLines = 80;
/** The kubelet logs these once for each attempt, and the attempts are counted. */
const loggedOnce = /Pod admission denied|Error syncing pod/;

/** The text of each recording, by the name of its fault. */
export const readNodeRecordings = (): Record<string, string> =>
	JSON.parse(brotliDecompressSync(readFileSync(archive)).toString());

export function writeNodeRecordings(recordings: Record<string, string>): void {
	const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
	writeFileSync(archive, brotliCompressSync(JSON.stringify(recordings), { params }));
}

export function assertNamesCause(fault: NodeFault, text: string): void {
	const [firstLine = ''] = text.split('\n');
	// A cause without a known effect is a sentence of its own.
	const reason = firstLine.replace(/^.*? because /, '');
	assert.match(reason, fault.because, `The first line does not name ${fault.title}:\n${text}`);
}

/** Keeps the end of each log, the failed probes, and the facts about nodes and members. */
export function shrink(recording: string): string {
	const parsed = JSON.parse(recording, (key, value) =>
		['lines', 'previous'].includes(key) && Array.isArray(value)
			? value.filter((line, index) => index >= value.length - logLines || loggedOnce.test(line))
			: value,
	);
	parsed.facts = Object.fromEntries(Object.entries(parsed.facts).filter(([name]) => !dropped.test(name)));
	const { kubeEvents } = parsed.facts;
	if (kubeEvents)
		kubeEvents.objects = kubeEvents.objects.filter(({ reason }: { reason?: string }) => reason === 'Unhealthy');
	return JSON.stringify(parsed);
}

async function assertNodeReplay(fault: NodeFault | undefined, recording: string | undefined): Promise<void> {
	assert.ok(recording, 'There is no recording: run this fault in the lab.');
	const folder = makeTempDir('replay');
	writeFileSync(join(folder, 'recording.json'), recording);
	const args = ['diagnose', '--replay', 'recording.json', '--format', 'json'];
	const { stdout, stderr } = await runInProcess(args, folder);
	assert.notEqual(stdout, '', stderr);
	assertNodeReport(fault, JSON.parse(stdout));
}

/** Without a fault, the report must have no cause. */
export function assertNodeReport(fault: NodeFault | undefined, { summary, causes }): void {
	if (fault === undefined) {
		assert.deepEqual(causes, [], summary);
		return;
	}
	assertNamesCause(fault, summary);
	if (fault.at) assert.equal(causes[0]?.location?.file, fault.at[0]);
}

/** Saves a recording if its replay is right. */
export async function saveNodeRecording(name: string, fault: NodeFault | undefined, recording: string): Promise<void> {
	const small = shrink(recording);
	await assertNodeReplay(fault, small);
	writeNodeRecordings({ ...readNodeRecordings(), [name]: small });
}
