import { removed } from '../../../base/secrets.ts';
import { isObject } from '../../../base/shapes.ts';
import { ownByNature } from '../../../host/changes/propose/subject.ts';
import type { YamlPath } from '../../../model/finding.ts';
import type { Flags } from '../../../model/flags.ts';
import { fieldOf, itemsOf, textOf, type Json } from '../../../model/kubernetes.ts';

/** A value, and where it is in its document. */
export interface Field {
	readonly key: string;
	readonly value: string;
	readonly path: YamlPath;
}

export function listFlags(flags: Flags): (readonly [key: string, value: string])[] {
	return Object.entries(flags).flatMap(([flag, value]) =>
		ownByNature.test(flag) ? [] : [[`--${flag}`, value] as const],
	);
}

/** The scalars below `path`, by their keys from there. A list of scalars is one value. */
export function listFields(root: Json | undefined, path: YamlPath = [], from = path.length): Field[] {
	const value = fieldOf(root, ...path);
	const key = path.slice(from).join('.');
	if (value === undefined || ownByNature.test(key)) {
		return [];
	}
	if (Array.isArray(value)) {
		return value.some(isObject)
			? value.flatMap((_, index) => listFields(root, [...path, index], from))
			: [{ key, value: value.join(), path }];
	}
	return isObject(value)
		? Object.keys(value).flatMap(name => listFields(root, [...path, name], from))
		: [{ key, value: String(value), path }];
}

/** The API server adds these to a mirror pod, whose manifest lacks them. */
const defaulted =
	/^(?:nodeName|tolerations.*|termination\w+|(?:dns|restart|preemption)Policy|schedulerName|enableServiceLinks)$|\.(?:successThreshold|hostPort|protocol)$/;

/** These are listed by name or as flags. */
const listedApart = /^(?:containers|command|args|env|volumes|volumeMounts)(?:\.|$)/;

/** The fields of a pod and of its first container, without the flags. */
export function listPodFields(pod: Json | undefined): Field[] {
	const container = ['spec', 'containers', 0];
	const byName = (path: YamlPath, read: (item: Json) => string): Field[] =>
		itemsOf(pod, ...path).map((item, index) => ({
			key: `${path.at(-1)} ${textOf(item, 'name')}`,
			value: read(item),
			path: [...path, index, 'name'],
		}));
	const program = [...container, 'command', 0];
	return [
		...byName([...container, 'env'], item => String(fieldOf(item, 'value') ?? removed)),
		...byName([...container, 'volumeMounts'], item =>
			describeMount(textOf(item, 'mountPath') ?? '', fieldOf(item, 'readOnly') === true),
		),
		...byName(['spec', 'volumes'], item => textOf(item, 'hostPath', 'path') ?? removed),
		...listFields(pod, program).map(field => ({ ...field, key: 'command' })),
		...[...listFields(pod, container), ...listFields(pod, ['spec'])].filter(
			({ key }) => !listedApart.test(key) && !defaulted.test(key),
		),
	];
}

export function describeMount(path: string, isReadOnly: boolean): string {
	return isReadOnly ? `${path}:ro` : path;
}
