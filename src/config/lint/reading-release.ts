import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import { fieldAt, rootOf } from '../analysis/config-tree.ts';
import type { ParsedFile } from '../parse/index.ts';
import { positionIn } from '../parse/location.ts';
import { kubeadmApis } from '../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../schema/targets.ts';

/** A package repository, a package, a download, a label of kubeadm, or a variable with the version. */
const namedRelease =
	/(?:core:\/stable:\/|\bkubeadm(?:[=-]|=["'])|k8s\.io\/release\/|kubernetes-version[= ]|\b(?:stable|latest)-|(?:k8s|kube(?:rnetes|adm)?)[_-]?(?:version|release|minor)\w{0,20}["']?[ \t]*[:=][ \t]*(?:["']?\$\{\w+:-)?)["']?v?1\.(\d\d)\b/gi;

/** Why the kubeadm that reads a bundle may not know the API version `to`; undefined if it does. */
export function whyNotReadable(
	to: string,
	bundle: readonly ConfigDocument[],
	file: ParsedFile,
	targets: Targets,
): string | undefined {
	const since = kubeadmApis[to]?.since ?? 0;
	// Only such a kubeadm can read the file as it is.
	if (bundle.some(({ apiVersion }) => apiVersion === to)) {
		return undefined;
	}
	const { source } = kubernetesOf(bundle, targets);
	if (source === 'newest') {
		return forFrontEnd({
			commandLine: t(
				'The Kubernetes version is not known, and {0} needs kubeadm {1} or later. Set --kubernetes-version to the version of your kubeadm.',
				to,
				`1.${since}`,
			),
			editor: t(
				'The Kubernetes version is not known, and {0} needs kubeadm {1} or later. Set "quorum.kubernetesVersion" in the settings to the version of your kubeadm.',
				to,
				`1.${since}`,
			),
		});
	}
	// A version that the user assumes for all files does not outweigh what this file installs.
	const older = listNamedReleases(bundle, file, source === 'file').find(({ minor }) => minor < since);
	return (
		older &&
		t(
			'Line {0} names Kubernetes {1}, and {2} needs kubeadm {3} or later. Raise that version first.',
			positionIn(file.source, older.offset).line,
			`1.${older.minor}`,
			to,
			`1.${since}`,
		)
	);
}

function listNamedReleases(
	bundle: readonly ConfigDocument[],
	{ source, embedded }: ParsedFile,
	hasOwnVersion: boolean,
): { readonly minor: number; readonly offset: number }[] {
	if (hasOwnVersion && !embedded) {
		return [];
	}
	const text = source.text.replace(/^[ \t]*#.*/gm, comment => ' '.repeat(comment.length));
	const variables = bundle.flatMap(each => {
		const node = fieldAt(rootOf(each), 'kubernetesVersion')?.node;
		return (node?.kind === 'scalar' && node.text.match(/(?<=[${] ?(?:var\.)?)[A-Za-z_]\w*/g)) || [];
	});
	const assigned = variables.map(
		name => new RegExp(String.raw`\b${name}[ \t]*[:=][ \t]*["']?(?:\$\{\w+:-)?v?1\.(\d\d)\b`, 'g'),
	);
	// Each configuration in a script has its own `kubernetesVersion`.
	return [namedRelease, ...assigned]
		.flatMap(pattern => [...text.matchAll(pattern)])
		.filter(([all]) => !all.startsWith('kubernetesVersion:'))
		.map(({ 1: minor, index }) => ({ minor: Number(minor), offset: index }));
}
