import type { Anchor, Location, Problem, ProblemData, YamlPath } from '../../model/finding.ts';
import type { ManifestDocument } from './document.ts';
import { locate } from './locate.ts';
import { locationOf } from './location.ts';
import type { ManifestSet } from './manifest-set.ts';
import type { Range } from './source.ts';
import { readYaml } from './yaml/yaml-file.ts';
import type { YamlValue } from './yaml/yaml-value.ts';

type Located = Pick<Problem, 'anchor' | 'subject' | 'data'>;

/** Parses the YAML of one object of a cluster. The result finds the line of a problem in it. */
export function locatorOf(text: string): (problem: Located) => Location {
	const source = { path: 'object.yaml', text };
	const set = { files: [{ source, ...readYaml(source) }] };
	const [document] = set.files[0]?.documents ?? [];
	return problem => {
		const range = (document?.root && rangeOf(problem, document, document.root, set)) ?? { start: 0, end: 0 };
		return locationOf({ start: range.start, end: range.end, path: source.path, isExact: true }, set);
	};
}

function rangeOf(problem: Located, document: ManifestDocument, root: YamlValue, set: ManifestSet): Range {
	const { anchor, subject, data = {} } = problem;
	if (anchor?.kind === 'object-field' && anchor.kindName === root.get('kind')?.text()) {
		return document.find(anchor.path, 'value');
	}
	const field = anchor?.kind === 'flag' ? kubeadmFieldOf(root, anchor.flags) : undefined;
	if (field) {
		return field.range();
	}
	const ofMember: Anchor = { kind: 'flag', component: 'etcd', flags: ['name'] };
	const wanted = anchor ? forAnyMember(anchor) : subject.kind === 'member' ? ofMember : undefined;
	return (wanted && locate(wanted, set)) ?? document.find(findStatusPath(root, data) ?? ['metadata', 'name'], 'value');
}

/** In the last known state of `kubeadm-config`, fields are listed by their paths. */
function kubeadmFieldOf(root: YamlValue, flags: readonly string[]): YamlValue | undefined {
	const fields = root.at('data', 'ClusterConfiguration')?.entries() ?? [];
	return fields.find(([path]) => flags.some(flag => path === flag || path.endsWith(`.extraArgs.${flag}`)))?.[1];
}

/** The object is already that of the member. */
function forAnyMember(anchor: Anchor): Anchor | undefined {
	switch (anchor.kind) {
		case 'flag':
			return { kind: 'flag', component: anchor.component, flags: anchor.flags };
		case 'image':
			return { kind: 'image', component: anchor.component };
		default:
			return undefined;
	}
}

const states = [
	['state', 'waiting', 'reason'],
	['state', 'terminated', 'reason'],
	['lastState', 'terminated', 'reason'],
];

/** The state of the `container` or the `condition` that the data of a problem name. */
function findStatusPath(root: YamlValue, { container, condition }: ProblemData): YamlPath | undefined {
	const pathsIn = (list: string, key: string, wanted: unknown, fields: readonly YamlPath[]): YamlPath[] =>
		(root.at('status', list)?.items() ?? []).flatMap((item, index) =>
			wanted !== undefined && item.get(key)?.text() === wanted
				? fields.map(field => ['status', list, index, ...field])
				: [],
		);
	return [
		...pathsIn('containerStatuses', 'name', container, states),
		...pathsIn('initContainerStatuses', 'name', container, states),
		...pathsIn('conditions', 'type', condition, [['status']]),
	].find(path => root.at(...path) !== undefined);
}
