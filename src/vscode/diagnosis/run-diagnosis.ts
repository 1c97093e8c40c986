import type { Host, Run } from '../../app/diagnosis.ts';
import type { SourceRun } from '../../app/sources/diagnose.ts';
import type { DiagnosisSource } from '../../app/sources/source.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { App } from '../app.ts';
import { openManifests, parseManifests, type Manifests } from '../files/manifests.ts';
import type { SessionRun, Source } from '../session.ts';
import { withProgress, type Progress } from '../ui/progress.ts';
import { diagnoseInEditor } from './diagnose-in-editor.ts';
import { notePage, showEarly, showResult } from './show-result.ts';

/** A diagnosis of something that has a row in the sidebar. */
export interface Diagnosis {
	readonly row: Source;
	/** Of the notification. Default: "Diagnosing NAME". */
	readonly title?: string;
	readonly deep?: boolean;
	/** Can connect, and ask the user. Undefined if they cancel. */
	findSource(signal: AbortSignal): Promise<DiagnosisSource | undefined>;
	/** Whether causes that are proved before the end are shown. Default: yes. */
	showsEarly?(run: Run): boolean;
	/** Default: places the findings in the files, under `row`. Undefined drops the result. */
	finish?(run: SourceRun, manifests: Manifests): Promise<SessionRun | undefined>;
}

/** Runs a diagnosis with progress and a cancel button. A second call for the same row joins the first. */
export function runDiagnosis(app: App, diagnosis: Diagnosis): Promise<SessionRun | undefined> {
	const { row, title = t('Diagnosing {0}', row.name) } = diagnosis;
	return app.session.run(row.key, async () => {
		notePage(row.key);
		const run = await withProgress(title, progress => diagnoseAndPlace(app, diagnosis, progress));
		if (!run) {
			app.log.info(`${row.name}: cancelled`);
		}
		return run;
	});
}

/** `runDiagnosis`, and shows the result, unless the call that it joins does. */
export async function showDiagnosis(app: App, diagnosis: Diagnosis): Promise<Report | undefined> {
	const joins = app.session.isRunning(diagnosis.row.key);
	const run = await runDiagnosis(app, diagnosis);
	if (run && !joins) {
		await showResult(app, run);
	}
	return run?.report;
}

async function diagnoseAndPlace(
	app: App,
	{ row, deep, findSource, showsEarly = () => true, finish }: Diagnosis,
	{ signal, token, report }: Progress,
): Promise<SessionRun | undefined> {
	const source = await findSource(signal);
	if (!source) {
		return undefined;
	}
	// No file of the workspace configures the etcd of a StatefulSet.
	const manifests = await (row.kind === 'statefulset' ? parseManifests([]) : openManifests(app, row.key, token));
	const run = await diagnoseInEditor(app, source, manifests, {
		deep,
		signal,
		progress: reportInPercent(report),
		showEarly: async early => (showsEarly(early) ? showEarly(app, await manifests.place(early, row)) : undefined),
	});
	signal.throwIfAborted();
	return finish ? finish(run, manifests) : manifests.place(run, { ...row, skipVerify: run.skipVerify });
}

function reportInPercent(report: Progress['report']): Host['progress'] {
	let before = 0;
	return (done, all, message) => {
		report(message, ((done - before) / all) * 100);
		before = done;
	};
}
