/** The control plane of a Kubernetes cluster, as views draw it. */
export interface ControlPlane {
	/** The API server that was asked. */
	readonly apiServer: PartState;
	/** etcd as that API server sees it. */
	readonly storage: PartState;
	/** Where etcd runs if it has no pods, as a sentence. */
	readonly storageNote: string | undefined;
	/** Client URLs of an etcd without visible pods. */
	readonly storageUrls: readonly string[];
	/** By name. Empty if a provider hides them. */
	readonly nodes: readonly ControlPlaneNode[];
}

export interface PartState {
	readonly level: 'healthy' | 'error' | 'unknown';
	/** A few words, such as "pod ready". */
	readonly text: string;
}

export interface ControlPlaneNode {
	readonly name: string;
	/** Undefined if the nodes could not be listed. */
	readonly state: PartState | undefined;
	/** Those that have a pod on this node. */
	readonly components: readonly ComponentState[];
}

export interface ComponentState extends PartState {
	readonly component: 'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler';
	/** Set for etcd; `name` is that of the pod. */
	readonly member: { readonly name: string; readonly memberName: string; readonly clientUrl: string } | undefined;
}
