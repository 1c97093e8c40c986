/** A value that results from a kubeadm file. Secrets are masked. */
export interface RenderedValue {
	/** A part that is not known is a placeholder of the file, or a name in angle brackets. */
	readonly value: string;
	/** The 1-based lines that it comes from; empty for a default. */
	readonly lines: readonly number[];
	/** `FILE:LINE` of the patch that sets it. */
	readonly patch?: string;
	readonly isUnknown?: true;
	/** The value on the other control plane nodes, if it is made from a setting of one node. */
	readonly onOtherNodes?: string;
}

export interface RenderedSetting extends RenderedValue {
	readonly name: string;
}

export interface RenderedVolume {
	readonly name: string;
	readonly hostPath: string;
	readonly mountPath: string;
	readonly isReadOnly: boolean;
	/** Mounted only if the node has this folder. */
	readonly isOptional?: true;
	readonly patch?: string;
	readonly lines: readonly number[];
}

export interface RenderedComponent {
	readonly name: string;
	readonly image: RenderedValue;
	/** The first word of the command, if a patch has replaced it. */
	readonly program?: RenderedValue;
	/** In the order of the command line. */
	readonly flags: readonly RenderedSetting[];
	readonly environment: readonly RenderedSetting[];
	/** The URLs of the `startup`, `liveness` and `readiness` probes. */
	readonly probes: readonly RenderedSetting[];
	readonly volumes: readonly RenderedVolume[];
	/** Other fields that patches change, by their path. The value of a removed one is `null`. */
	readonly patched?: readonly RenderedSetting[];
}

export interface RenderedControlPlane {
	/** The line where its configuration starts. */
	readonly line: number;
	/** The minor version of kubeadm whose manifests these are, such as `1.36`. */
	readonly kubeadm: string;
	/** The node that the file is for, as far as the file says. */
	readonly node: { readonly name?: string; readonly address?: string };
	/** False if unknown patches or another program can change any value. */
	readonly isFinal: boolean;
	/** Sentences on what is assumed or not known. */
	readonly notes: readonly string[];
	readonly components: readonly RenderedComponent[];
}

/** The control planes of a file, usually one, or a sentence that says why it has none. */
export type Rendering = { readonly controlPlanes: readonly RenderedControlPlane[] } | { readonly problem: string };

/** `from` is missing for something that would be added, and `to` for something that would be removed. */
export interface Change {
	readonly component: string;
	/** A `field` is one of the kubelet, and a `san` a name in the certificate of the API server. */
	readonly kind: 'flag' | 'image' | 'volume' | 'variable' | 'field' | 'san';
	/** Empty for the image. */
	readonly name: string;
	readonly from?: string;
	readonly to?: string;
	readonly lines: readonly number[];
}

export interface NodeChanges {
	readonly node: string;
	/** The components that were compared. */
	readonly components: readonly string[];
	readonly changes: readonly Change[];
	/** Settings of the file for which the node keeps its own value, `from`. */
	readonly kept: readonly Change[];
}
