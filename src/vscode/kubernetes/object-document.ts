import type { Uri } from 'vscode';
import type { ObjectReference } from '../../model/kubernetes.ts';
import { isObject } from '../../base/shapes.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { timeInWords } from './backup-node.ts';
import type { RowNode } from './row-node.ts';

export interface Target {
	readonly cluster: string;
	readonly object: ObjectReference;
}

export function objectTargetOf(cluster: unknown, object: unknown): Target | undefined {
	const [key, reference] = isRow(cluster) ? cluster.target : [cluster, object];
	if (typeof key !== 'string' || !isReference(reference)) {
		return undefined;
	}
	return { cluster: key, object: reference };
}

/** Checks properties instead of the class, which is loaded later. */
function isRow(value: unknown): value is RowNode {
	return typeof value === 'object' && value !== null && 'target' in value;
}

function isReference(value: unknown): value is ObjectReference {
	return isObject(value) && ['apiVersion', 'kind', 'name'].every(field => typeof value[field] === 'string');
}

export function objectUri(target: Target): Uri {
	const { kind, namespace, name } = target.object;
	const title = [kind, namespace, name].filter(part => part !== undefined).join('.');
	return documentUri('object', `${title}.yaml`, JSON.stringify(target));
}

/** Updated whenever it is opened; requires an existing connection to the cluster. */
export async function renderObject({ kubernetes, backups }: App, key: string): Promise<string> {
	const target: unknown = JSON.parse(key);
	const found = isObject(target) ? objectTargetOf(target['cluster'], target['object']) : undefined;
	const backup = backups.find(found?.cluster);
	const opened = found && (backup ?? kubernetes.known(found.cluster))?.opened();
	if (!found || !opened) {
		return `# ${t('This cluster is not connected.')}\n`;
	}
	const { objectText } = await import('../../app/browse/object-text.ts');
	const source = backup && t('State in the backup of {0}', timeInWords(backup));
	return objectText(opened, found.object, AbortSignal.timeout(30_000), source);
}
