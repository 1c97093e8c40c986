import type { Anchor, Location, Problem, YamlPath } from '../../model/finding.ts';
import type { ManifestDocument } from './document.ts';
import { locate } from './locate.ts';
import { locationOf } from './location.ts';
import type { ManifestSet } from './manifest-set.ts';
import type { Range } from './source.ts';
import { readYaml } from './yaml/yaml-file.ts';
import type { YamlValue } from './yaml/yaml-value.ts';

type Located = Pick<Problem, 'anchor' | 'subject' | 'message'>;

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
	const { anchor, subject, message } = problem;
	if (anchor?.kind === 'object-field' && anchor.kindName === root.get('kind')?.text()) {
		return document.find(anchor.path, 'value');
	}
	const field = anchor?.kind === 'flag' ? kubeadmFieldOf(root, anchor.flags) : undefined;
	if (field) {
		return field.range();
	}
	const ofMember: Anchor = { kind: 'flag', component: 'etcd', flags: ['name'] };
	const wanted = anchor ? forAnyMember(anchor) : subject.kind === 'member' ? ofMember : undefined;
	return (wanted && locate(wanted, set)) ?? document.find(statusPathOf(root, message) ?? ['metadata', 'name'], 'value');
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

/** The state of a container or the condition that the message quotes. */
function statusPathOf(root: YamlValue, message: string): YamlPath | undefined {
	const pathsIn = (list: string, ...fields: readonly YamlPath[]) =>
		fields.flatMap(field =>
			(root.at('status', list)?.items() ?? []).map((_item, index) => ['status', list, index, ...field]),
		);
	const states = [
		['state', 'waiting', 'reason'],
		['state', 'terminated', 'reason'],
		['lastState', 'terminated', 'reason'],
	];
	const textAt = (path: YamlPath) => root.at(...path)?.text() ?? '';
	const isQuoted = (path: YamlPath) => textAt(path) !== '' && message.includes(textAt(path));
	// Conditions often share their time and message, and `Ready` sums them up.
	const conditions = (field: string) => {
		const paths = pathsIn('conditions', [field]);
		return [...paths.filter(path => textAt(path.with(-1, 'type')) === 'Ready'), ...paths];
	};
	const condition = ['type', 'message', 'reason', 'lastTransitionTime'].flatMap(conditions).find(isQuoted);
	return pathsIn('containerStatuses', ...states).find(isQuoted) ?? condition?.with(-1, 'status');
}
