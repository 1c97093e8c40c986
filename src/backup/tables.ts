import { exactJsonText } from '../base/formats/exact-json.ts';
import { fieldOf, textOf, type Json, type KubeObject } from '../model/kubernetes.ts';
import { kubectlAge } from './kubectl-age.ts';
import { ageColumn, column, nameColumn, type AgeOf, type Column, type Columns } from './columns/column.ts';
import { coreColumns } from './columns/core.ts';
import { networkColumns } from './columns/network.ts';
import { storageColumns } from './columns/storage.ts';
import { workloadColumns } from './columns/workloads.ts';
import { coreEvent, eventGroup } from './event-group.ts';
import type { StoredResource } from './resources.ts';
import { isNameOnly } from './stored-object.ts';

/** The columns of `kubectl get` for built-in resources. Others have name and age. */
export const builtInColumns: Columns = { ...coreColumns, ...workloadColumns, ...networkColumns, ...storageColumns };

interface TableOptions {
	readonly now: number;
	/** Content included in each row: `None`, `Metadata`, or `Object`. */
	readonly include: string;
}

export function tableOf(
	resource: StoredResource,
	objects: readonly KubeObject[],
	metadata: object,
	{ now, include }: TableOptions,
): object {
	const columns = columnsOf(resource);
	// `now` is the last renewal of a Lease, so objects can be some seconds newer.
	const ageOf: AgeOf = time => (time === undefined ? '<unknown>' : kubectlAge(Math.max(0, now - Date.parse(time))));
	return {
		kind: 'Table',
		apiVersion: 'meta.k8s.io/v1',
		metadata,
		columnDefinitions: columns.map(({ cellOf: _, ...definition }) => ({ ...definition, description: '' })),
		rows: objects.map(object => ({
			cells: columns.map(column =>
				column !== nameColumn && isNameOnly(object) ? '<unknown>' : column.cellOf(object, ageOf),
			),
			...(include !== 'None' && { object: include === 'Object' ? object : metadataAlone(object) }),
		})),
	};
}

/** Most of a pod, of which no column shows anything. */
const outsideOfPodTable: ReadonlySet<string> = new Set([
	...['managedFields', 'volumes', 'tolerations', 'affinity', 'securityContext', 'resources', 'allocatedResources'],
	...['command', 'args', 'env', 'ports', 'volumeMounts', 'livenessProbe', 'readinessProbe', 'startupProbe'],
	...['lastProbeTime', 'lastTransitionTime', 'startedAt', 'imageID', 'containerID', 'user'],
]);

/** The names of fields that need not be decoded for a table. */
export function listFieldsOutsideTable({ group, plural }: StoredResource): ReadonlySet<string> | undefined {
	return group === '' && plural === 'pods' ? outsideOfPodTable : undefined;
}

export function metadataAlone({ metadata }: KubeObject): object {
	return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
}

function columnsOf({ plural, group, printerColumns }: StoredResource): readonly Column[] {
	if (group === eventGroup) {
		return (coreColumns['events'] ?? []).map(each => ({
			...each,
			cellOf: (event, ageOf) => each.cellOf(coreEvent(event), ageOf),
		}));
	}
	if (printerColumns === undefined) {
		return builtInColumns[group === '' ? plural : `${plural}.${group}`] ?? [nameColumn, ageColumn];
	}
	return [nameColumn, ...(printerColumns.length > 0 ? printerColumns.map(definedColumn) : [ageColumn])];
}

/** A column that a CustomResourceDefinition describes. */
function definedColumn(definition: Json): Column {
	const type = textOf(definition, 'type') ?? 'string';
	const path = textOf(definition, 'jsonPath') ?? '';
	const priority = Number(fieldOf(definition, 'priority') ?? 0);
	const cellOf: Column['cellOf'] = (object, ageOf) => {
		const value = valueAt(object, path);
		if (value === undefined || value === null) {
			return null;
		}
		return type === 'date' ? ageOf(String(value)) : typeof value === 'object' ? exactJsonText(value) : value;
	};
	return column(textOf(definition, 'name') ?? '', cellOf, { type, priority });
}

const stepPattern =
	/\.([\w-]+(?:\\\.[\w-]+)*)|\[['"]([^'"]+)['"]\]|\[(\d+)\]|\[\?\(\s*@\.([\w.]+)\s*==\s*['"]([^'"]*)['"]\s*\)\]/g;

/** The part of JSONPath that printer columns use: `.spec.a[0].b`, `.status.conditions[?(@.type=="Ready")].status`, `['x.y']`. */
function valueAt(object: KubeObject, path: string): Json | null | undefined {
	let value: Json | KubeObject | undefined = object;
	for (const [, field, quoted, index, key, wanted] of path.matchAll(stepPattern)) {
		if (key !== undefined) {
			const items: readonly Json[] = Array.isArray(value) ? value : [];
			value = items.find(item => String(fieldOf(item, ...key.split('.'))) === wanted);
		} else {
			value = fieldOf(value, index ?? (field ?? quoted ?? '').replaceAll('\\.', '.'));
		}
	}
	// Every path leads into the object.
	return value as Json | undefined;
}
