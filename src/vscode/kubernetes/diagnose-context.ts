import { ProgressLocation, window } from 'vscode';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { DiagnoseOptions, Host } from '../../app/diagnose.ts';
import type { KubernetesOptions, KubernetesRun } from '../../app/kubernetes/diagnose.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { ComponentSpec } from '../../model/facts.ts';
import type { Report } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { editorHost } from '../diagnosis/diagnose.ts';
import { chooseContext } from './choose-context.ts';
import { openManifests } from '../files/manifests.ts';
import { opensPage, readRunSettings } from '../settings.ts';
import { unlessCancelled } from '../ui/unless-cancelled.ts';
import { showResult } from '../diagnosis/show-result.ts';
import { ErrorWithAction } from '../ui/error-with-action.ts';

export function diagnoseCluster(app: App, cluster?: unknown): Promise<Report | undefined> {
	return diagnoseContext(app, cluster);
}

/** Diagnoses a context, with the access to etcd that the user allowed, or a backup. Returns the report. */
export async function diagnoseContext(app: App, cluster?: unknown, deep = false): Promise<Report | undefined> {
	const backup = app.backups.find(clusterKeyOf(cluster));
	if (backup) {
		return diagnoseShown(app, backup, (...asked) => backup.diagnose(...asked));
	}
	const entry = await chooseContext(app, cluster);
	return entry && diagnoseEntry(app, entry, { deep });
}

type Overrides = Partial<Pick<KubernetesOptions, 'route' | 'makeCertificate' | 'deep'>>;

export function diagnoseEntry(app: App, entry: ContextEntry, overrides: Overrides = {}): Promise<Report | undefined> {
	const { name } = entry.context;
	return diagnoseShown(app, { key: entry.key, name }, async (manifests, options, host) => {
		const [live, etcd] = await Promise.all([app.kubernetes.cluster(entry), app.kubernetes.etcdOf(entry)]);
		const diagnosed = await live.diagnose(manifests, { ...options, ...etcd.options(), ...overrides }, host);
		if (!diagnosed && !host.signal.aborted) {
			const { state } = live;
			if (opensPage()) {
				// A notification cuts the reason off, and has no way to try again.
				app.clusters.refresh(entry.key);
				await (await import('../page/cluster-page.ts')).showClusterPage(app, entry.key, true);
			}
			const why = 'reason' in state ? state.reason : t('This cluster is not connected.');
			const message = t('Could not diagnose {0}: {1}', name, why);
			const action = { title: t('Check the Nodes…'), command: 'quorum.checkNodes', args: [entry.key] };
			throw state.kind === 'unreachable' ? new ErrorWithAction(message, action) : new ExpectedError(message);
		}
		await etcd.keepUrls(diagnosed?.collected.facts ?? {});
		return diagnosed;
	});
}

type Diagnose = (
	manifests: readonly ComponentSpec[],
	options: DiagnoseOptions,
	host: Host,
) => Promise<KubernetesRun | undefined>;

/** Runs a diagnosis with progress and a cancel button, and shows the result. */
async function diagnoseShown(
	app: App,
	{ key, name }: { readonly key: string; readonly name: string },
	diagnose: Diagnose,
): Promise<Report | undefined> {
	const joins = app.session.isRunning(key);
	const run = await app.session.run(key, async () =>
		window.withProgress(
			{ location: ProgressLocation.Notification, title: t('Diagnosing {0}', name), cancellable: true },
			async (progress, token) => {
				const { checks: settings, ...limits } = readRunSettings();
				const manifests = await openManifests(app, key, token);
				const options = { ...limits, deep: false, settings, only: [], ownFiles: manifests.ownFiles };
				const source = { key, name, kind: 'kubernetes' as const, skipVerify: false };
				const host = editorHost(app, progress, token, early => manifests.place(early, source));
				const asking = diagnose(manifests.specs, options, host);
				const diagnosed = await unlessCancelled(token, asking);
				if (!diagnosed) {
					app.log.info(`${name}: cancelled`);
					return undefined;
				}
				return manifests.place(diagnosed, { ...source, skipVerify: diagnosed.skipVerify });
			},
		),
	);
	if (run && !joins) {
		await showResult(app, run);
	}
	return run?.report;
}
