import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain, type Explained } from '../../../src/engine/explain.ts';
import { canWait } from '../../../src/engine/urgency.ts';
import { headlineOf } from '../../../src/report/headline.ts';
import { admissionIncidents } from './admission-incidents.ts';
import type { ObjectIncident } from './incident.ts';
import { storageIncidents } from './storage-incidents.ts';
import { workloadIncidents } from './workload-incidents.ts';

export const objectIncidents: readonly ObjectIncident[] = [
	...admissionIncidents,
	...workloadIncidents,
	...storageIncidents,
];

/** One file, because the recordings are similar. */
const archive = join(import.meta.dirname, '..', '..', 'recordings', 'lab', 'objects.json.br');

/** The text of each recording, by the name of its incident. */
export const readObjectRecordings = (): Record<string, string> =>
	existsSync(archive) ? JSON.parse(brotliDecompressSync(readFileSync(archive)).toString()) : {};

export function saveObjectRecording(name: string, recording: string): void {
	const params = { [constants.BROTLI_PARAM_QUALITY]: 6, [constants.BROTLI_PARAM_LGWIN]: 24 };
	writeFileSync(
		archive,
		brotliCompressSync(JSON.stringify({ ...readObjectRecordings(), [name]: recording }), { params }),
	);
}

export function explainRecording(recording: string | undefined): Explained {
	assert.ok(recording, 'There is no recording: run this incident in the lab.');
	return explain(replay(recording, { settings: defaultSettings, only: [] }).report);
}

/** The webhook of the lab may be one that blocks its own pods. */
const risksOf = ({ risks }: Explained) =>
	risks.filter(({ check }) => check !== 'kubernetes/webhook-guards-control-plane');

function assertRisks(explained: Explained, expected: readonly string[]): void {
	const risks = risksOf(explained);
	assert.deepEqual(
		risks.map(({ check }) => check),
		expected,
		risks.map(({ check, findings }) => `${check}: ${findings[0].message}`).join('\n'),
	);
}

/** The cause is in the first line, is urgent, and leaves no consequence as a finding of its own. */
export function assertNamed(
	{ cause, summary, otherCauses = [], unexplained = [] }: ObjectIncident,
	explained: Explained,
): void {
	assert.match(headlineOf(explained) ?? '', summary);
	assert.deepEqual(
		explained.causes.map(each => each.cause),
		[cause, ...otherCauses],
	);
	assert.ok(explained.causes.every(each => !canWait(each, explained)));
	assertRisks(explained, unexplained);
}

export function assertSound(explained: Explained): void {
	assert.deepEqual(
		explained.causes.map(({ because }) => because),
		[],
	);
	assertRisks(explained, []);
}
