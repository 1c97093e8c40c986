import type { Host, Run } from '../../app/diagnosis.ts';
import { addHosts } from '../../app/live/add-hosts.ts';
import { keepFailingHosts } from '../../app/live/held-hosts.ts';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import type { SourceRun } from '../../app/sources/diagnose.ts';
import type { DiagnosisSource } from '../../app/sources/source.ts';
import { t } from '../../base/localize.ts';
import { once } from '../../base/memoize.ts';
import type { Report } from '../../engine/report.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import type { App } from '../app.ts';
import { chosenBaselines } from '../changes/chosen-baselines.ts';
import { openManifests, parseManifests, type Manifests } from '../files/manifests.ts';
import type { SessionRun, Source } from '../session.ts';
import { readRunSettings } from '../settings.ts';
import { withProgress, type Progress } from '../ui/progress.ts';
import { diagnoseInEditor } from './diagnose-in-editor.ts';
import { notePage, showEarly, showResult } from './show-result.ts';

/** A diagnosis of something that has a row in the sidebar. */
export interface Diagnosis {
	readonly row: Source;
	/** Of the notification. Default: "Diagnosing NAME". */
	readonly title?: string;
	readonly deep?: boolean;
	/** Hosts that the user has named for this cluster, and wants to have read again. */
	readonly nodes?: NodeChoice | undefined;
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
	{ row, deep, nodes, findSource, showsEarly = () => true, finish }: Diagnosis,
	{ signal, token, report }: Progress,
): Promise<SessionRun | undefined> {
	// No file of the workspace configures the etcd of a StatefulSet.
	const openFiles = once(() => (row.kind === 'statefulset' ? parseManifests([]) : openManifests(app, row.key, token)));
	const progress = reportInPercent(report);
	const baseline = chosenBaselines.get(row.key);
	const ofNodes =
		nodes &&
		(await diagnoseInEditor(app, { kind: 'nodes', choice: nodes }, await openFiles(), { baseline, signal, progress }));
	const isOwn = ofNodes !== undefined && !isOfOtherCluster(ofNodes, app.clusters.stateOf(row.key).id);
	if (isOwn && hasAskedCluster(ofNodes)) {
		signal.throwIfAborted();
		return (await openFiles()).place(ofNodes, row);
	}
	const source = await findSource(signal);
	if (!source) {
		return undefined;
	}
	const manifests = await openFiles();
	const own = await diagnoseInEditor(app, source, manifests, {
		deep,
		baseline,
		signal,
		progress,
		showEarly: async early => (showsEarly(early) ? showEarly(app, await manifests.place(early, row)) : undefined),
	});
	const isFromOutside = source.kind === 'endpoints' || source.kind === 'openKubernetes';
	const run = isFromOutside ? await addKnownHosts(app, row, own, isOwn ? ofNodes : undefined, signal) : own;
	signal.throwIfAborted();
	return finish ? finish(run, manifests) : manifests.place(run, { ...row, skipVerify: run.skipVerify });
}

/** `id` is that of the expected etcd cluster, or empty. */
export function isOfOtherCluster({ report }: Run, id: string): boolean {
	return id !== '' && ![id, ''].includes(report.cluster.id);
}

/** Workers have no credentials for it, and ssh can fail. */
function hasAskedCluster({ collected: { facts } }: Run): boolean {
	return facts.apiServerHealth !== undefined || (facts.statuses ?? []).length > 0;
}

/** Adds the hosts that were just read, or else those of earlier whose symptom lasts, so that their cause is not lost. */
function addKnownHosts(
	app: App,
	row: Source,
	run: SourceRun,
	ofNodes: Run | undefined,
	signal: AbortSignal,
): Promise<SourceRun> {
	const { checks } = readRunSettings();
	const { hosts: read = [] } = ofNodes?.collected.facts ?? {};
	if (machinesOf(read).length > 0) {
		return addHosts(run, read, checks, signal);
	}
	const { facts, health, id } = app.clusters.stateOf(row.key);
	const now = { facts: run.collected.facts, at: run.report.takenAt };
	const kept = isOfOtherCluster(run, id) ? [] : keepFailingHosts({ facts, at: health.at ?? now.at }, now);
	const failures = read.flatMap(host =>
		'failure' in host ? t('Could not read {0}: {1}', host.name, host.failure.message) : [],
	);
	return addHosts(
		{ ...run, report: { ...run.report, notes: [...run.report.notes, ...failures] } },
		kept,
		checks,
		signal,
	);
}

function reportInPercent(report: Progress['report']): Host['progress'] {
	let before = 0;
	return (done, all, message) => {
		// A second run counts from the start.
		report(message, (Math.max(0, done - before) / all) * 100);
		before = done;
	};
}
