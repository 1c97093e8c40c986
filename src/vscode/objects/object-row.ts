import type { Command } from 'vscode';
import { t } from '../../base/localize.ts';
import { isClusterApiCluster } from '../../kubernetes/cluster-api/objects.ts';
import type { ObjectReference } from '../../model/kubernetes.ts';
import { isBackupKey } from '../backups/backups.ts';
import { isBundleKey } from '../bundles/bundle-key.ts';
import type { ContextValue } from '../tree/context-values.ts';

/** A row of a Kubernetes object. The commands of its menu get the row, and read this. */
export interface ObjectRow {
	readonly target: readonly [cluster: string, object: ObjectReference | undefined];
}

/** Kinds that have a log, or whose pods have one, as `group/Kind`. */
const kindsWithLogs = new Set([
	'/Pod',
	'/Node',
	'/ReplicationController',
	'apps/Deployment',
	'apps/ReplicaSet',
	'apps/StatefulSet',
	'apps/DaemonSet',
	'batch/Job',
	'batch/CronJob',
]);

function hasLogs({ apiVersion, kind }: ObjectReference): boolean {
	return kindsWithLogs.has(`${apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')))}/${kind}`);
}

/** The menu and the click of the row of any object, live or in a backup. `ownsPods`: for an owner of a custom kind. */
export function objectActions(
	cluster: string,
	object: ObjectReference,
	ownsPods = false,
): { readonly contextValue: ContextValue; readonly command: Command } {
	return {
		contextValue: chooseMenu(cluster, object, ownsPods),
		command: { command: 'quorum.showObject', title: t('Show'), arguments: [cluster, object] },
	};
}

function chooseMenu(cluster: string, object: ObjectReference, ownsPods: boolean): ContextValue {
	if (isBackupKey(cluster)) {
		return 'kubeObject.backup';
	}
	if (object.apiVersion === 'v1' && object.kind === 'Node' && !isBundleKey(cluster)) {
		return 'kubeObject.logs.node';
	}
	if (ownsPods || hasLogs(object)) {
		return 'kubeObject.logs';
	}
	return isClusterApiCluster(object) && !isBundleKey(cluster) ? 'kubeObject.cluster' : 'kubeObject';
}
