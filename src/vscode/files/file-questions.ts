import type { App } from '../app.ts';
import { setPagePart } from '../page/cluster-page.ts';
import { filesPart } from '../page/files-part.ts';
import { applyOtherOwners } from './other-owners.ts';
import type { PlacedRun } from './own-files.ts';

/** Draws the questions about files on the page of a cluster, and on each page that has one, which this cluster can answer. */
export async function drawFileQuestions(app: App, changed: string): Promise<void> {
	const runs: readonly PlacedRun[] = app.clusters.runs();
	const asking = runs.filter(({ candidates }) => candidates?.some(({ answer }) => answer === 'unknown'));
	for (const key of new Set([changed, ...asking.map(({ source }) => source.key)])) {
		const run: PlacedRun | undefined = app.clusters.stateOf(key).run;
		const candidates = await applyOtherOwners(app, key, run?.candidates ?? []);
		setPagePart(key, 'files', run && filesPart({ ...run, candidates }));
	}
}
