import { isObject } from '../../base/shapes.ts';
import { yamlObjectOf } from '../../host/etcd-setup.ts';
import { listDifferences } from '../../kubernetes/analysis/workloads/bad-rollout.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { PlainValue } from '../../model/fix.ts';

/** One thing that a manifest or a KubeletConfiguration sets, wherever the file has it. */
export interface Setting {
	/** Such as `--audit-log-path`, `env GOGC`, `volumes audit`, `volumeMounts /var/log/audit` or `maxPods`. */
	readonly key: string;
	/** For a flag: its values, without the way in which they are written. */
	readonly value: PlainValue;
	/** A field has one. A flag has more if it is repeated, or if its value is a word of its own. */
	readonly places: readonly { readonly path: YamlPath; readonly written: PlainValue }[];
}

/** By their keys, in the order of the file. */
export type Settings = ReadonlyMap<string, Setting>;

/** The lists of a pod whose items are settings, each with the field that identifies an item. */
const identifiers: Readonly<Record<string, string>> = {
	env: 'name',
	ports: 'name',
	volumeMounts: 'mountPath',
	volumes: 'name',
};

/** Of a pod, it reads only the container with the name of `component`. Empty if the text is not valid YAML. */
export function readSettings(text: string, component: string): Settings {
	const settings = new Map<string, Setting>();
	for (const setting of listSettings(yamlObjectOf(text), [], component)) {
		const earlier = settings.get(setting.key);
		settings.set(setting.key, earlier ? join(earlier, setting) : setting);
	}
	return settings;
}

function join(a: Setting, b: Setting): Setting {
	return { key: a.key, value: [a.value, b.value].flat(), places: [...a.places, ...b.places] };
}

function listSettings(value: unknown, path: YamlPath, component: string): Setting[] {
	if (isObject(value)) {
		return Object.entries(value).flatMap(([name, inner]) => listSettings(inner, [...path, name], component));
	}
	if (value === undefined || value === null) {
		return [];
	}
	// YAML has no other values.
	const written = value as PlainValue;
	const list = path[0] === 'spec' ? String(path.at(-1)) : '';
	const items: readonly PlainValue[] = Array.isArray(written) ? written : [];
	if (list === 'containers') {
		const index = items.findIndex(item => fieldIn(item, 'name') === component);
		return listSettings(items[index], [...path, index], component);
	}
	if (list === 'command' || list === 'args') {
		return listFlags(items.map(String), path);
	}
	const identifier = identifiers[list];
	if (identifier !== undefined) {
		return items.map((item, index) => ({
			key: `${list} ${String(fieldIn(item, identifier) ?? index)}`,
			value: item,
			places: [{ path: [...path, index], written: item }],
		}));
	}
	const key = path.join('.').replace(/^spec\.containers\.\d+\./, '');
	return [{ key, value: written, places: [{ path, written }] }];
}

export function fieldIn(value: unknown, name: string): unknown {
	return isObject(value) ? value[name] : undefined;
}

function listFlags(words: readonly string[], list: YamlPath): Setting[] {
	const placeOf = (index: number): Setting['places'][number] => ({
		path: [...list, index],
		written: words[index] ?? '',
	});
	return words.flatMap((word, index): Setting[] => {
		const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
		if (name === undefined) {
			return index === 0 ? [{ key: String(list.at(-1)), value: word, places: [placeOf(index)] }] : [];
		}
		// Kubernetes reads `--audit_log_path` as `--audit-log-path`.
		const key = `--${name.replaceAll('_', '-')}`;
		const next = words[index + 1];
		return value === undefined && next !== undefined && !next.startsWith('-')
			? [{ key, value: [next], places: [placeOf(index), placeOf(index + 1)] }]
			: [{ key, value: [value ?? 'true'], places: [placeOf(index)] }];
	});
}

/** Two settings that are both missing are the same. */
export function isSame(a: Setting | undefined, b: Setting | undefined): boolean {
	return listDifferences(a?.value, b?.value).length === 0;
}

export function isFlag(key: string): boolean {
	return key.startsWith('--');
}

/** The last one counts for a flag that takes one value. */
export function valueOfFlag({ value }: Setting): string {
	return String([value].flat().at(-1));
}
