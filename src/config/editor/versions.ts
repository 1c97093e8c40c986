import type { Targets } from '../../model/facts.ts';
import { rootOf } from '../analysis/config-tree.ts';
import { minorOf } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import type { ParsedFile } from '../parse/parse.ts';
import { etcdProcessesOf } from '../schema/components.ts';
import { gapOf, schemaGapOf } from '../schema/coverage.ts';
import { kubernetesOf } from '../schema/targets.ts';
import { surroundingsOf } from './meaning.ts';

/** The versions that apply to a file, and their sources. */
export interface Versions {
	/** `kubeadm v1beta4`, `Kubernetes 1.36`, `etcd 3.6`. */
	readonly parts: readonly string[];
	/** One sentence for each version that is not in the file, or is newer than the tables. */
	readonly sources: readonly string[];
}

const groups: Readonly<Record<string, string>> = { kubeadm: 'kubeadm', 'cluster-api': 'Cluster API', kind: 'kind' };

/** Undefined for files that are not judged. */
export function versionsOf(file: ParsedFile, targets: Targets): Versions | undefined {
	const judged = file.configs.filter(({ kind }) => !/^(?:other\/|empty$)/.test(kind));
	const [first] = judged;
	if (!first) {
		return undefined;
	}
	const apis = judged.flatMap(({ kind, apiVersion }) => {
		const name = groups[kind.split('/')[0] ?? ''];
		const version = apiVersion.split('/')[1];
		return name === undefined || version === undefined ? [] : [`${name} ${version}`];
	});
	const kubernetes = judged.filter(({ kind }) => kind.startsWith('kubeadm/'))[0];
	const around = kubernetes && surroundingsOf(kubernetes, file.configs, targets);
	const target = around && kubernetesOf(around.bundle, targets);
	const etcd = judged
		.flatMap(document => etcdProcessesOf(rootOf(document), surroundingsOf(document, file.configs, targets)))
		.find(({ version }) => version);
	const gaps = [around && schemaGapOf(around), etcd && gapOf(etcd)];
	return {
		parts: [
			...new Set(apis),
			...(target ? [`Kubernetes ${minorOf(target.version)}`] : []),
			...(etcd?.version ? [`etcd ${minorOf(etcd.version)}`] : []),
		],
		sources: [
			...(target && target.source !== 'file' ? [sourceWords(target.source)] : []),
			...gaps.flatMap(gap => (gap?.kind === 'newer' ? gap.note : [])),
		],
	};
}

function sourceWords(source: 'setting' | 'newest'): string {
	return source === 'setting'
		? t('The file does not specify a Kubernetes version. The version from the settings is used.')
		: t('The file does not specify a Kubernetes version. The latest version is assumed.');
}
