/** What kubeadm can patch, with the first minor version of Kubernetes 1.x that can. */
export const patchTargets: Readonly<Record<string, number>> = {
	etcd: 19,
	'kube-apiserver': 19,
	'kube-controller-manager': 19,
	'kube-scheduler': 19,
	kubeletconfiguration: 25,
	corednsdeployment: 31,
	kubeproxydaemonset: 37,
};

export type PatchType = 'strategic' | 'merge' | 'json';

const patchTypes: readonly PatchType[] = ['strategic', 'merge', 'json'];

export type PatchName =
	{ readonly target: string; readonly type: PatchType } | { readonly wrong: 'extension' | 'target' | 'type' };

const templateEnding = /\.(?:j2|tpl|tftpl|tmpl)$/;

/** Reads `target[suffix][+type].extension`. Source: `util/patches` of kubeadm. */
export function readPatchName(path: string): PatchName {
	const name = readFileName(path).replace(templateEnding, '');
	if (!/\.(?:yaml|json)$/.test(name)) {
		return { wrong: 'extension' };
	}
	const target = Object.keys(patchTargets).find(each => name.startsWith(each));
	if (target === undefined) {
		return { wrong: 'target' };
	}
	const written = /^[^.+]*\+(.*)/.exec(name)?.[1] ?? 'strategic';
	const type = patchTypes.find(each => written.startsWith(each));
	return type ? { target, type } : { wrong: 'type' };
}

/** Also of a URI, as the editor has them. */
export function readFileName(path: string): string {
	return (path.split(/[/\\]/).at(-1) ?? '').replaceAll('%2B', '+');
}

const component = /etcd|api-?server|controller|scheduler|kubelet|coredns|kube-?proxy/i;

/** Whether the name alone shows that a file is meant as a patch of kubeadm. */
export function hasPatchType(path: string): boolean {
	const name = readFileName(path).replace(templateEnding, '');
	return component.test(name) && /\+(?:strat|merg|json)\w*\.(?:ya?ml|json)$/i.test(name);
}

/** Other tools have folders of patches too, so only a configuration that names the folder makes it certain. */
export function looksLikePatch(path: string): boolean {
	return (
		hasPatchType(path) ||
		(/patch[^/\\]{0,40}[/\\][^/\\]+\.(?:ya?ml|json)$/i.test(path.replace(templateEnding, '')) &&
			component.test(readFileName(path)))
	);
}

/** Whether a file must be read for patches. `patches.directory` can name any folder. */
export function mayBePatch(path: string): boolean {
	return looksLikePatch(path) || !('wrong' in readPatchName(path));
}
