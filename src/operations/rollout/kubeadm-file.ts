import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { isObject } from '../../base/shapes.ts';
import { parseFile, type SourceFile } from '../../config/parse/index.ts';
import { readPlainYaml } from '../../config/parse/yaml/plain-yaml.ts';
import type { Targets } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { breaksKubeadm, describeError, listNewErrors, listNewFindings, refuseFindings } from '../changes/lint-edit.ts';
import type { RolloutRequest } from './request.ts';

/** The texts of the two documents that a rollout is about. */
export interface Configuration {
	readonly cluster: string;
	readonly kubelet: string;
}

export interface KubeadmFile extends Partial<Configuration> {
	/** The file with only these two, in their lines. */
	readonly source: SourceFile;
	/** About the documents that a rollout leaves out. */
	readonly notes: readonly string[];
}

/** These only describe one run of kubeadm, so nobody expects them to change a cluster. */
const ofOneRun = /^(?:Init|Join|Reset|Upgrade)Configuration$/;

/** Throws `ExpectedError` unless the file has something to roll out. */
export function readKubeadmFile({ name, text }: Pick<RolloutRequest, 'name' | 'text'>): KubeadmFile {
	const [problem] = parseFile({ path: name, text, isWanted: true }).problems;
	// Lint knows the usual reasons, such as a tab or a Markdown fence.
	const errors = problem?.kind === 'invalid' ? listNewErrors([], [{ path: name, text }], {}) : [];
	const syntax = errors.find(({ check }) => check === 'config/yaml-invalid');
	if (syntax) {
		throw new ExpectedError(describeError(syntax));
	}
	if (problem) {
		const place = problem.line === undefined ? name : `${name}:${problem.line}`;
		throw new ExpectedError(
			problem.kind === 'template'
				? t('{0} is a template. Render it, and roll out the result.', place)
				: (problem.reason ?? t('{0}: the YAML is not valid.', place)),
		);
	}
	const documents = splitDocuments(text);
	const byKind = Map.groupBy(documents, kindOf);
	const only = (kind: string): string | undefined => {
		const [first, second] = byKind.get(kind) ?? [];
		if (second !== undefined) {
			throw new ExpectedError(t('{0} has more than one {1}.', name, kind));
		}
		return first;
	};
	const [cluster, kubelet] = [only('ClusterConfiguration'), only('KubeletConfiguration')];
	if (cluster === undefined && kubelet === undefined) {
		throw new ExpectedError(t('{0} has neither a ClusterConfiguration nor a KubeletConfiguration.', name));
	}
	const others = [...byKind.keys()].filter(kind => !/^(?:(?:Cluster|Kubelet)Configuration)?$/.test(kind));
	const unused = others.filter(kind => !ofOneRun.test(kind));
	const isOwn = (each: string): boolean => each === cluster || each === kubelet;
	// An empty document would be an error, so only the second one keeps its separator.
	const own = documents.map((each, index) =>
		isOwn(each) ? `${index > documents.findIndex(isOwn) ? '---' : ''}${each}` : each.replace(/[^\n]/g, ''),
	);
	return {
		source: { path: name, text: own.join('') },
		...(cluster !== undefined && { cluster }),
		...(kubelet !== undefined && { kubelet }),
		notes: unused.length > 0 ? [t('Not rolled out: {0}.', namesOf(unused))] : [],
	};
}

export function splitDocuments(text: string): string[] {
	return text.split(/^---(?=\s|$)/m);
}

/** Empty if it has none. */
export function kindOf(document: string): string {
	const value = readPlainYaml(document);
	return isObject(value) && typeof value['kind'] === 'string' ? value['kind'] : '';
}

/** Throws `ExpectedError` for new errors, and returns the new warnings. What the cluster already has must not block its other changes. */
export function lintRollout(present: Configuration, files: readonly SourceFile[], targets: Targets): Finding[] {
	const old = { path: 'kubeadm.yaml', text: `${present.cluster}\n---\n${present.kubelet}` };
	const added = listNewFindings([old], files, targets);
	refuseFindings([
		...listNewErrors([old], files, targets),
		...added.filter(each => each.severity !== 'error' && breaksKubeadm(each)),
	]);
	return added;
}
