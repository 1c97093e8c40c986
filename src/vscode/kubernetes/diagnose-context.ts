import { NotConnectedError } from '../../app/browse/not-connected.ts';
import type { KubernetesOptions } from '../../app/kubernetes/diagnose.ts';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { showDiagnosis, type Diagnosis } from '../diagnosis/run-diagnosis.ts';
import type { Source } from '../session.ts';
import { opensPage } from '../settings.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { ErrorWithAction } from '../ui/error-with-action.ts';
import { chooseContext } from './choose-context.ts';

export function diagnoseCluster(app: App, cluster?: unknown): Promise<Report | undefined> {
	return diagnoseContext(app, cluster);
}

/** Diagnoses a context, with the access to etcd that the user allowed, a backup or a bundle. Returns the report. */
export async function diagnoseContext(
	app: App,
	cluster?: unknown,
	deep = false,
	nodes?: NodeChoice,
): Promise<Report | undefined> {
	const bundle = app.bundles.find(clusterKeyOf(cluster));
	if (bundle) {
		return (await import('../bundles/open-bundle.ts')).diagnoseBundle(app, bundle);
	}
	const open = app.backups.find(clusterKeyOf(cluster));
	if (open) {
		const { key, name, backup, revision } = open;
		return showDiagnosis(app, {
			row: { key, name, kind: 'kubernetes', skipVerify: false },
			findSource: async () => ({ kind: 'openBackup', backup, revision }),
		});
	}
	const entry = await chooseContext(app, cluster);
	return entry && diagnoseEntry(app, entry, { deep, nodes });
}

type Overrides = Partial<Pick<KubernetesOptions, 'route' | 'makeCertificate' | 'deep'>> & Pick<Diagnosis, 'nodes'>;

export async function diagnoseEntry(
	app: App,
	entry: ContextEntry,
	{ deep = false, nodes, ...reach }: Overrides = {},
): Promise<Report | undefined> {
	const row: Source = { key: entry.key, name: entry.context.name, kind: 'kubernetes', skipVerify: false };
	const diagnosis: Diagnosis = {
		row,
		deep,
		nodes,
		async findSource() {
			const [cluster, etcd] = await Promise.all([app.kubernetes.cluster(entry), app.kubernetes.etcdOf(entry)]);
			return { kind: 'openKubernetes', cluster, reach: { ...etcd.options(), ...reach } };
		},
		async finish(run, manifests) {
			await (await app.kubernetes.etcdOf(entry)).keepUrls(run.collected.facts);
			return manifests.place(run, { ...row, skipVerify: run.skipVerify });
		},
	};
	try {
		return await showDiagnosis(app, diagnosis);
	} catch (error) {
		throw error instanceof NotConnectedError ? await showNotConnected(app, row, error) : error;
	}
}

/** Returns the error for the notification. */
async function showNotConnected(app: App, { key, name }: Source, error: NotConnectedError): Promise<ExpectedError> {
	if (opensPage()) {
		// A notification cuts the reason off, and has no way to try again.
		app.clusters.refresh(key);
		await (await import('../page/cluster-page.ts')).showClusterPage(app, key, true);
	}
	const message = t('Could not diagnose {0}: {1}', name, error.message);
	const action = { title: t('Check the Nodes…'), command: 'quorum.checkNodes', args: [key] };
	return error.state.kind === 'unreachable' ? new ErrorWithAction(message, action) : new ExpectedError(message);
}
