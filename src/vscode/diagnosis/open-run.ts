import type { ReadRun } from '../../app/runs/replay.ts';
import type { DiagnoseOptions } from '../../app/diagnose.ts';
import type { ComponentSpec } from '../../model/facts.ts';
import type { App } from '../app.ts';
import { showReportOf } from '../documents/show.ts';
import type { Manifests } from '../files/manifests.ts';
import type { SessionRun, Source } from '../session.ts';
import { readRunSettings } from '../settings.ts';
import { summaryInWords } from '../ui/words-of.ts';

/** Checks the facts in a file with the given manifests, and shows the report like that of a cluster. */
export async function openRun(
	app: App,
	about: Omit<Source, 'skipVerify'>,
	parsed: Manifests,
	read: (options: Pick<DiagnoseOptions, 'settings' | 'only'>, specs: readonly ComponentSpec[]) => Promise<ReadRun>,
): Promise<SessionRun> {
	const options = { settings: readRunSettings().checks, only: [] };
	// Only the facts show which files belong to the cluster. If none does, the recorded settings stay.
	const recorded = await read(options, []);
	const specs = parsed.ownFiles.specs({ ...recorded.collected.facts, manifests: parsed.specs });
	const run = specs.length > 0 ? await read(options, specs) : recorded;
	const key = app.session.sameRun(run.report)?.source.key ?? about.key;
	const opened = await parsed.place(run, { ...about, key, skipVerify: run.skipVerify });
	app.session.add(opened);
	app.log.info(`${about.name}: ${summaryInWords(opened.report)}`);
	await showReportOf(app, opened);
	return opened;
}
