import { Uri } from 'vscode';
import { ContainerLog } from '../../app/objects/container-log.ts';
import { findPods, isNode } from '../../app/objects/find-pods.ts';
import type { LogSource } from '../../app/objects/log-source.ts';
import { MergedLog, mergeSavedLogs } from '../../app/objects/merged-log.ts';
import { openKubeletLog } from '../../app/objects/node-log.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { objectLabel, type ObjectReference } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { App } from '../app.ts';
import { nowOf, type Cluster } from '../clusters/cluster.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { ErrorWithAction } from '../ui/error-with-action.ts';
import { chooseContainer, type Run } from './choose-container.ts';
import { findTarget } from './find-target.ts';
import { formatQuery, nameTarget, type Target } from './target.ts';
import { findHostLog } from './host-logs.ts';
import { showLog } from './log-document.ts';
import { offerLogSteps } from './log-steps.ts';
import { pickPod } from './pick-target.ts';
import { demandCluster, openObjects, readWithProgress, trackConnection } from './read-cluster.ts';

/** Shows and follows the log of a pod, a node or a member. An owner has those of all its pods. */
export async function showLogs(app: App, ...args: readonly unknown[]): Promise<Uri | undefined> {
	// A row of the logs of a bundle gives the number of its log.
	const bundle = app.bundles.find(typeof args[0] === 'string' ? args[0] : undefined);
	const saved = typeof args[1] === 'number' ? bundle?.open.saved.logs[args[1]] : undefined;
	if (bundle && saved) {
		return (await import('../bundles/bundle-logs.ts')).showSavedLog(app, bundle, saved);
	}
	// The button above a previous log leads to the current one.
	return showRun(app, await findTarget(app, ...args), args[0] instanceof Uri ? 'current' : 'failing');
}

export async function showPreviousLogs(app: App, ...args: readonly unknown[]): Promise<Uri | undefined> {
	return showRun(app, await findTarget(app, ...args), 'previous');
}

interface Request {
	readonly cluster: Cluster;
	readonly target: Target;
	readonly run: Run;
}

/** Tries the API server, then ssh, and then offers what the user can do. */
async function showRun(app: App, target: Target | undefined, run: Run): Promise<Uri | undefined> {
	if (!target) {
		return undefined;
	}
	const cluster = await demandCluster(app, target.cluster);
	const { object, member } = target;
	if (cluster.access.kind === 'backup') {
		const action = { title: t('Show Events'), command: 'quorum.showEvents', args: [cluster.key, object] };
		throw new ErrorWithAction(t('A backup has no logs.'), action);
	}
	const request = { cluster, target, run };
	if (cluster.access.kind === 'bundle') {
		return object && !isNode(object) && object.kind !== 'Pod'
			? showLogOfPods(app, request, object)
			: (await import('../bundles/bundle-logs.ts')).showBundleLog(app, cluster.access.bundle, target, run);
	}
	const previous = run === 'previous';
	const errors: ExpectedError[] = [];
	const keep = (error: unknown): void => {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		app.log.warn(`${nameTarget(target)}: ${error.message}`);
		errors.push(error);
	};
	try {
		if (object && (!member || cluster.access.kind === 'context')) {
			return await showFromApiServer(app, request, object);
		}
	} catch (error) {
		keep(error);
	}
	try {
		const onHost = member || isNode(object) ? await findHostLog(app, cluster, target, previous) : undefined;
		if (onHost) {
			return await readAndShow(app, request, nameTarget(target), onHost);
		}
	} catch (error) {
		keep(error);
	}
	const showPodLogs = async () => object && showLogOfPods(app, request, object);
	await offerLogSteps(app, cluster, target, { errors, previous, showPodLogs });
	return undefined;
}

async function showFromApiServer(app: App, request: Request, object: ObjectReference): Promise<Uri | undefined> {
	const { cluster, target, run } = request;
	const { apiVersion, kind, namespace = '', name } = object;
	const connection = trackConnection(app, cluster.key);
	const title = t('Reading {0}', cluster.name);
	if (isNode(object)) {
		const opened = await readWithProgress(title, () => openObjects(app, cluster));
		return opened && readAndShow(app, request, name, openKubeletLog(connection, name, run === 'previous'));
	}
	if (apiVersion !== 'v1' || kind !== 'Pod') {
		return showLogOfPods(app, request, object);
	}
	const pod = await readWithProgress(title, async signal => {
		const found = await (await openObjects(app, cluster)).lists.one(kubernetesResources.pods, namespace, name, signal);
		return found ?? Promise.reject(new ExpectedError(t('{0} no longer exists.', objectLabel(object))));
	});
	const chosen = pod && (await chooseContainer(pod, target.container, run));
	if (!chosen) {
		return undefined;
	}
	const { container, previous } = chosen;
	const source = new ContainerLog(connection, { namespace, pod: name, container }, previous);
	const exact: Request = { cluster, target: { ...target, container }, run: previous ? 'previous' : 'current' };
	return readAndShow(app, exact, name.startsWith(container) ? name : `${name} ${container}`, source);
}

/** The previous log of an owner is that of its failing pod or its only one. Otherwise, the user chooses. */
async function showLogOfPods(app: App, request: Request, of: ObjectReference): Promise<Uri | undefined> {
	const { cluster, run } = request;
	const pods = await readWithProgress(t('Reading {0}', cluster.name), async signal =>
		findPods(await openObjects(app, cluster), of, signal, nowOf(cluster)),
	);
	if (!pods) {
		return undefined;
	}
	const [first] = pods;
	if (!first) {
		throw new ExpectedError(
			cluster.access.kind === 'bundle'
				? t('The bundle contains no pods of {0}.', objectLabel(of))
				: t('{0} has no pods.', objectLabel(of)),
		);
	}
	if (pods.length > 1 && run !== 'previous' && !isNode(of)) {
		const { access, key } = cluster;
		const merged =
			access.kind === 'bundle'
				? mergeSavedLogs(access.bundle.served, pods)
				: new MergedLog(trackConnection(app, key), of, pods);
		return readAndShow(app, request, of.name, merged);
	}
	const isClear = !isNode(of) && (pods.length === 1 || first.reason !== undefined);
	return showRun(
		app,
		isClear ? { cluster: cluster.key, object: first.pod } : await pickPod(cluster.key, pods, of.name),
		run,
	);
}

async function readAndShow(app: App, request: Request, name: string, source: LogSource): Promise<Uri | undefined> {
	const { cluster, target, run } = request;
	const hasMore = await readWithProgress(t('Reading the log of {0}', name), signal => source.read(signal, false));
	if (hasMore === undefined) {
		return undefined;
	}
	const title = run === 'previous' ? t('{0}, previous', name) : name;
	const uri = documentUri('log', `${title} (${cluster.name}).log`, formatQuery(target));
	await showLog(app, uri, source, hasMore);
	return uri;
}
