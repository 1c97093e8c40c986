import type { DiagnosisSource } from '../../app/sources/source.ts';
import type { Report } from '../../engine/report.ts';
import type { App } from '../app.ts';
import { showReportOf } from '../documents/show.ts';
import { openManifests, type Manifests } from '../files/manifests.ts';
import type { Source } from '../session.ts';
import { summaryInWords } from '../ui/words-of.ts';
import { diagnoseInEditor } from './diagnose-in-editor.ts';

/** Checks the facts in a file, by default with the manifests of the workspace, and shows the report like that of a cluster. */
export async function openRun(
	app: App,
	about: Omit<Source, 'skipVerify'>,
	source: DiagnosisSource,
	given?: Manifests,
): Promise<Report> {
	const manifests = given ?? (await openManifests(app, about.key));
	const run = await diagnoseInEditor(app, source, manifests);
	const key = app.session.sameRun(run.report)?.source.key ?? about.key;
	const opened = await manifests.place(run, { ...about, key, skipVerify: run.skipVerify });
	app.session.add(opened);
	app.log.info(`${about.name}: ${summaryInWords(opened.report)}`);
	await showReportOf(app, opened);
	return opened.report;
}
