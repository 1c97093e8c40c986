import { Range, window, workspace, type Uri } from 'vscode';
import type { BundleCluster } from '../../app/browse/bundle-cluster.ts';
import { nameLog } from '../../app/browse/log-rows.ts';
import { isNode } from '../../app/objects/find-pods.ts';
import { readSavedLog } from '../../app/objects/saved-texts.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ObjectReference } from '../../model/kubernetes.ts';
import type { SavedLog } from '../../saved/saved.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { chooseContainer, type Run } from '../objects/choose-container.ts';
import { listHostNames } from '../objects/host-logs.ts';
import { keepWhileOpen } from '../objects/open-documents.ts';
import { readWithProgress } from '../objects/read-cluster.ts';
import { formatQuery, nameTarget, type Target } from '../objects/target.ts';
import { wrapLines } from '../objects/wrap-lines.ts';

/** The log of a pod, a node or a member. */
export async function showBundleLog(
	app: App,
	bundle: BundleCluster,
	target: Target,
	run: Run,
): Promise<Uri | undefined> {
	const { object } = target;
	if (!object || isNode(object)) {
		const log = await chooseHostLog(app, bundle, target, run === 'previous');
		return log && showSavedLog(app, bundle, log);
	}
	const found = await choosePodLog(bundle, object, target.container, run);
	if (!found) {
		return undefined;
	}
	const { log, container } = found;
	const name = object.name.startsWith(container) ? object.name : `${object.name} ${container}`;
	const title = log.owner.isPrevious ? t('{0}, previous', name) : name;
	return show(
		app,
		bundle,
		log,
		documentUri('log', `${title} (${bundle.name}).log`, formatQuery({ ...target, container })),
	);
}

/** Any log of the bundle. Its document has no buttons for an object. */
export function showSavedLog(app: App, bundle: BundleCluster, log: SavedLog): Promise<Uri | undefined> {
	const title = [log.owner.pod ?? log.owner.node, nameLog(log)].filter(Boolean).join(' ');
	const query = JSON.stringify([bundle.key, bundle.open.saved.logs.indexOf(log)]);
	return show(app, bundle, log, documentUri('saved-log', `${title} (${bundle.name}).log`, query));
}

async function choosePodLog(
	bundle: BundleCluster,
	{ namespace = 'default', name }: ObjectReference,
	given: string | undefined,
	run: Run,
): Promise<{ readonly log: SavedLog; readonly container: string } | undefined> {
	const { served } = bundle;
	const pod = served.findEntry({ apiVersion: 'v1', kind: 'Pod', namespace, name })?.object;
	if (!pod) {
		throw new ExpectedError(t('The bundle does not contain {0}.', `Pod/${namespace}/${name}`));
	}
	const chosen = await chooseContainer(pod, given, run, bundle.now());
	if (!chosen) {
		return undefined;
	}
	const { container, previous } = chosen;
	const wanted = { namespace, pod: name, container, isPrevious: previous };
	// Unless the user has asked for one run, the other is better than none.
	const other = run === 'failing' ? served.findLog({ ...wanted, isPrevious: !previous }) : undefined;
	return { log: served.findLog(wanted) ?? other ?? served.demandLog(wanted), container };
}

async function chooseHostLog(
	app: App,
	{ open }: BundleCluster,
	target: Target,
	isPrevious: boolean,
): Promise<SavedLog | undefined> {
	const names = listHostNames(app, target);
	const own = open.saved.logs.filter(
		({ owner }) =>
			(owner.pod ?? owner.container) === undefined &&
			Boolean(owner.isPrevious) === isPrevious &&
			(!target.member || owner.unit === 'etcd') &&
			// One file can have a service of all nodes.
			(owner.node === undefined ? owner.unit !== undefined : names.includes(owner.node)),
	);
	if (own.length === 0) {
		throw new ExpectedError(
			isPrevious
				? t('The bundle does not contain a previous log of {0}.', nameTarget(target))
				: t('The bundle does not contain a log of {0}.', nameTarget(target)),
		);
	}
	const items = own
		.toSorted((a, b) => Number(b.owner.unit === 'kubelet') - Number(a.owner.unit === 'kubelet'))
		.map(log => ({ label: nameLog(log), description: log.owner.node ?? t('node not known'), log }));
	const placeHolder = t('Select a log of {0}', nameTarget(target));
	return own.length === 1 ? own[0] : (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.log;
}

async function show(app: App, bundle: BundleCluster, log: SavedLog, uri: Uri): Promise<Uri | undefined> {
	const text = await readWithProgress(t('Reading the log of {0}', nameLog(log)), signal =>
		readSavedLog(log, bundle.nameFile(log.origin), signal),
	);
	if (text === undefined) {
		return undefined;
	}
	await keepWhileOpen(app, uri, { text }, async () => {
		const document = await workspace.openTextDocument(uri);
		const end = document.lineCount - 1;
		await window.showTextDocument(document, { preview: false, selection: new Range(end, 0, end, 0) });
		await wrapLines(document);
	});
	return uri;
}
