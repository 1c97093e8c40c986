import { Position, Range, window, workspace, WorkspaceEdit, type Uri } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { kubeadmConfigMaps } from '../../operations/rollout/config-step.ts';
import type { App } from '../app.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';
import { readWithProgress } from '../objects/read-cluster.ts';
import { nameConfigurationFile, writeConfigurationFile } from './configuration-file.ts';
import { openUntitled } from './documents.ts';
import { rememberConfigMaps } from './known-configurations.ts';
import { tieToContext } from './ties.ts';

const configMaps = {
	...kubernetesResources.configMaps,
	only: { namespace: 'kube-system', names: Object.values(kubeadmConfigMaps).map(({ name }) => name) },
};

/** Opens kubeadm's configuration of a context as a new file that belongs to it. Writes nothing to the disk. */
export async function editClusterConfiguration(app: App, context?: unknown): Promise<Uri | undefined> {
	const entry = await chooseContext(app, context);
	if (!entry) {
		return undefined;
	}
	const { name } = entry.context;
	const listing = await readWithProgress(t('Reading the configuration of {0}', name), async signal => {
		const { lists } = await (await app.kubernetes.cluster(entry)).open();
		return lists.all(configMaps, signal);
	});
	if (!listing) {
		return undefined;
	}
	const text = writeConfigurationFile(name, listing.objects);
	const document = await openUntitled(nameConfigurationFile(name));
	await tieToContext(app, document.uri, entry);
	rememberConfigMaps(app, entry.key, name, listing.objects);
	const start = new Position(0, 0);
	const edit = new WorkspaceEdit();
	edit.insert(document.uri, start, text);
	if (!(await workspace.applyEdit(edit))) {
		throw new ExpectedError(t('The file was not changed: it is read-only or keeps changing.'));
	}
	await window.showTextDocument(document, { preview: false, selection: new Range(start, start) });
	return document.uri;
}
