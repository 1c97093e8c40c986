import { ProgressLocation, window, type CancellationToken, type Progress } from 'vscode';
import type { DiagnoseOptions, Host, Run } from '../../app/diagnose.ts';
import type { Secrets } from '../../etcd/client/connect.ts';
import type { Connection } from '../../etcd/analysis/connection.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterOf, sourceOf } from '../clusters/cluster.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { maxFiles } from '../files/manifest-files.ts';
import { openManifests } from '../files/manifests.ts';
import type { SessionRun } from '../session.ts';
import { readRunSettings } from '../settings.ts';
import { showEarly } from './show-result.ts';
import { signalOf, unlessCancelled } from '../ui/unless-cancelled.ts';

/** Runs a diagnosis with progress and a cancel button. A second call for the same connection joins the first. */
export function runDiagnosis(
	app: App,
	saved: SavedConnection,
	secrets: Secrets,
	deep: boolean,
): Promise<SessionRun | undefined> {
	return app.session.run(saved.key, async () =>
		window.withProgress(
			{ location: ProgressLocation.Notification, title: t('Diagnosing {0}', saved.connection.name), cancellable: true },
			(progress, token) => diagnose(app, saved, secrets, deep, progress, token),
		),
	);
}

async function diagnose(
	app: App,
	saved: SavedConnection,
	secrets: Secrets,
	deep: boolean,
	progress: Progress<{ message: string; increment: number }>,
	token: CancellationToken,
): Promise<SessionRun | undefined> {
	const { checks: settings, ...limits } = readRunSettings();
	const connection: Connection = await app.clusters.connectionOf(saved);
	app.log.info(`${connection.name}: asking ${connection.endpoints.join(', ') || connection.discoverySrv}`);
	const { diagnoseCluster } = await import('../../app/diagnose.ts');
	const manifests = await openManifests(app, saved.key, token);
	const options: DiagnoseOptions = { ...limits, deep, settings, only: [], ownFiles: manifests.ownFiles };
	manifests.problems.forEach(problem => app.log.warn(problem));
	const source = sourceOf(clusterOf(saved));
	const host = editorHost(app, progress, token, early => manifests.place(early, source));
	const asking = diagnoseCluster(connection, secrets, manifests.specs, options, host);
	const run = await unlessCancelled(token, asking);
	if (!run) {
		app.log.info(`${connection.name}: cancelled`);
		return undefined;
	}
	return manifests.place(manifests.isCutOff ? withNote(run) : run, source);
}

function withNote(run: Run): Run {
	const note = t(
		'Only {0} files were searched for manifests. Add the manifests of this cluster to its connection.',
		maxFiles,
	);
	return { ...run, report: { ...run.report, notes: [...run.report.notes, note] } };
}

/** With `place`, causes are shown as soon as they are proved, unless it returns nothing. */
export function editorHost(
	app: App,
	progress: Progress<{ message: string; increment: number }>,
	token: CancellationToken,
	place?: (early: Run) => Promise<SessionRun | undefined>,
): Host {
	let before = 0;
	return {
		signal: signalOf(token),
		progress: (done, all, message) => {
			progress.report({ message, increment: ((done - before) / all) * 100 });
			before = done;
		},
		bug: error => app.log.bug(error),
		showEarly:
			place &&
			(async run => {
				const placed = await place(run);
				await (placed && showEarly(app, placed));
			}),
	};
}
