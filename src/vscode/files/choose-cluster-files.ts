import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { saveFileAnswers, type FileAnswers } from './file-answers.ts';
import { replaceRuns } from './follow-files.ts';
import { knownFactsOf, openManifests } from './manifests.ts';
import { applyOtherOwners } from './other-owners.ts';
import type { PlacedRun } from './own-files.ts';

/** Remembers whether a file belongs to a cluster, and moves the findings. Without a file, shows all files to choose from. */
export async function chooseClusterFiles(app: App, cluster?: unknown, uri?: unknown, isOwn?: unknown): Promise<void> {
	const key = clusterKeyOf(cluster);
	if (key === undefined) {
		return;
	}
	const answers = typeof uri === 'string' ? new Map([[uri, isOwn === true]]) : await askForFiles(app, key);
	if (answers) {
		await saveFileAnswers(app.workspaceState, key, answers);
		await placeInChosenFiles(app, key);
	}
}

/** Moves the findings of a cluster after its answers have changed. */
export async function placeInChosenFiles(app: App, key: string): Promise<void> {
	const manifests = await openManifests(app, key);
	await replaceRuns(app, key, run => manifests.place({ ...run, report: run.judged }, run.source));
}

/** Only what differs from the evidence is an answer: the other files are judged again in each diagnosis. */
async function askForFiles(app: App, key: string): Promise<FileAnswers | undefined> {
	const manifests = await openManifests(app, key);
	const run: PlacedRun | undefined = app.clusters.stateOf(key).run;
	const withFindings = new Set(run?.candidates?.map(({ path }) => path));
	const uris = new Map(manifests.files.map(({ path, uri }) => [path, uri]));
	const order = ['unknown', 'yes', 'no'];
	const files = manifests
		.sort(await knownFactsOf(app, key))
		.files.filter(({ path, hasSettings }) => hasSettings || withFindings.has(path))
		.map(file => ({ ...file, uri: uris.get(file.path) ?? '' }));
	const items = (await applyOtherOwners(app, key, files))
		.toSorted((a, b) => order.indexOf(a.answer) - order.indexOf(b.answer))
		.map(({ path, answer, reason }) => ({ label: path, description: reason, picked: answer === 'yes', answer }));
	if (items.length === 0) {
		throw new ExpectedError(t('No file in the workspace configures etcd or a control plane.'));
	}
	const picked = await window.showQuickPick(items, {
		title: t('Files of {0}', (await app.clusters.find(key))?.name ?? key),
		placeHolder: t('Only the selected files get findings and are compared with the cluster'),
		canPickMany: true,
		matchOnDescription: true,
		ignoreFocusOut: true,
	});
	const changed = items.filter(item => item.answer !== (picked?.includes(item) ? 'yes' : 'no'));
	return picked && new Map(changed.map(item => [uris.get(item.label) ?? '', picked.includes(item)]));
}
