const ofKubeadm = String.raw`(?:kubeadm|kube(?:let|proxy)\.config)\.k8s`;
const ofOthers = String.raw`(?:audit|(?:apiserver|kubescheduler)\.config)\.k8s|(?:kind|(?:\w+\.)?cluster)\.x-k8s`;
const apiVersionKey = String.raw`apiVersion["']?:[ \t]*\\?["']?`;
const knownApi = new RegExp(`${apiVersionKey}(?:(${ofKubeadm})|${ofOthers})\\.io/`, 'g');
const kubeadmKind = /\bkind["']?:[ \t]*\\?["']?(?:Init|Cluster|Join|Reset|Upgrade|Kubelet|KubeProxy)Configuration\b/;

/** The `apiVersion` of a supported kind, anywhere in a text. */
export interface ConfigSign {
	readonly start: number;
	readonly isOfKubeadm: boolean;
}

export function findConfigSigns(text: string): ConfigSign[] {
	return [...text.matchAll(knownApi)]
		.filter(({ index }) => !/(?:^|\n)[ \t]*#[^\n]*$/.test(text.slice(Math.max(0, index - 80), index)))
		.map(({ index, 1: group }) => ({ start: index, isOfKubeadm: group !== undefined }));
}

/** Whether a file of any name or language is worth reading. It needs no parser, so the editor can ask it of every file. */
export function holdsConfiguration(text: string): boolean {
	return findConfigSigns(text).length > 0 || (hasKubeadmKind(text) && /^[ \t]*apiVersion:[ \t"']*[${<]/m.test(text));
}

export function hasKubeadmKind(text: string): boolean {
	return kubeadmKind.test(text);
}
