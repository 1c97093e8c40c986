import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runForReport, type Result } from '../support/report-table.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import type { Evidence } from './drill.ts';

/** Writes the evidence into a folder, and returns the command that a user would run there. Saved output takes no earlier state. */
export function unpackEvidence({ recording, files }: Evidence, folder: string, earlier?: string): string[] {
	for (const [name, text] of Object.entries(files ?? {})) {
		mkdirSync(dirname(join(folder, 'saved', name)), { recursive: true });
		writeFileSync(join(folder, 'saved', name), text);
	}
	if (recording === undefined) return ['inspect', 'saved'];
	writeFileSync(join(folder, 'recording.json'), recording);
	if (earlier !== undefined) writeFileSync(join(folder, 'earlier.json'), earlier);
	const baseline = earlier === undefined ? [] : ['--baseline', 'earlier.json'];
	return ['diagnose', '--replay', 'recording.json', ...(files ? ['--manifests', 'saved'] : []), ...baseline];
}

export async function replayEvidence(evidence: Evidence, earlier?: string): Promise<Result> {
	if (evidence.refusal !== undefined) return { code: 2, report: {} };
	const folder = makeTempDir('replay');
	try {
		return await runForReport(unpackEvidence(evidence, folder, earlier), folder);
	} finally {
		removeTempDir(folder);
	}
}
