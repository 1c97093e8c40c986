import type { ReadRun } from '../app/runs/replay.ts';
import type { DiagnoseOptions } from '../app/diagnose.ts';
import type { ComponentSpec } from '../model/facts.ts';
import type { App } from './app.ts';
import { showReportOf } from './documents/show.ts';
import type { WorkspaceFile } from './manifest-files.ts';
import { parseManifests } from './manifests.ts';
import type { SessionRun, Source } from './session.ts';
import { readRunSettings } from './settings.ts';
import { summaryInWords } from './words-of.ts';

/** Checks the facts in a file with the given manifests, and shows the report like that of a cluster. */
export async function openRun(
	app: App,
	about: Omit<Source, 'skipVerify'>,
	manifests: readonly WorkspaceFile[],
	read: (options: Pick<DiagnoseOptions, 'settings' | 'only'>, specs: readonly ComponentSpec[]) => Promise<ReadRun>,
): Promise<SessionRun> {
	const parsed = await parseManifests(manifests);
	const run = await read({ settings: readRunSettings().checks, only: [] }, parsed.specs);
	const key = app.session.sameRun(run.report)?.source.key ?? about.key;
	const opened = await parsed.place(run, { ...about, key, skipVerify: run.skipVerify });
	app.session.add(opened);
	app.log.info(`${about.name}: ${summaryInWords(opened.report)}`);
	await showReportOf(app, opened);
	return opened;
}
