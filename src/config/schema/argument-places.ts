/** Fields of a document with the flags of a component. */
export interface ArgumentPlace {
	readonly component: string;
	/** Fields with arguments. If there are several, the later ones add to the earlier ones. */
	readonly fields: readonly string[];
	/** The field with the version or the image of the component. */
	readonly version?: string;
	/** The document runs the component, with or without arguments. */
	readonly isRun?: true;
	/** A part of the document in the form of the component's configuration file. */
	readonly file?: string;
}

const kubeletOfKubeadm: readonly ArgumentPlace[] = [
	{ component: 'kubelet', fields: ['nodeRegistration.kubeletExtraArgs'] },
];

const rke2: readonly ArgumentPlace[] = [
	{ component: 'kube-apiserver', fields: ['serverConfig.kubeAPIServer.extraArgs'] },
	{ component: 'kube-controller-manager', fields: ['serverConfig.kubeControllerManager.extraArgs'] },
	{ component: 'kube-scheduler', fields: ['serverConfig.kubeScheduler.extraArgs'] },
	{ component: 'cloud-controller-manager', fields: ['serverConfig.cloudControllerManager.extraArgs'] },
	{ component: 'etcd', fields: ['serverConfig.etcd.customConfig.extraArgs'] },
	{ component: 'kubelet', fields: ['agentConfig.kubelet.extraArgs'] },
	{ component: 'kube-proxy', fields: ['agentConfig.kubeProxy.extraArgs'] },
];

const kamaji: readonly ArgumentPlace[] = [
	{ component: 'kube-apiserver', fields: ['apiServer.extraArgs'] },
	{ component: 'kube-controller-manager', fields: ['controllerManager.extraArgs'] },
	{ component: 'kube-scheduler', fields: ['scheduler.extraArgs'] },
];

/** The same fields below a path; Cluster API objects have the version next to them. */
function below(path: string, version: string, places: readonly ArgumentPlace[]): ArgumentPlace[] {
	return places.map(({ component, fields }) => ({
		component,
		fields: fields.map(field => `${path}.${field}`),
		version,
	}));
}

/** Arguments of K3s and RKE2. A list with a plus sign extends the list of another file. */
function ofRancher(component: string, name = component): ArgumentPlace {
	return { component, fields: [`${name}-arg`, `${name}-arg+`] };
}

function ofTalos(component: string): ArgumentPlace[] {
	return [{ component, fields: ['extraArgs'], version: 'image' }];
}

function ofKubespray(component: string, ...fields: readonly string[]): ArgumentPlace {
	return { component, fields, version: 'kube_version' };
}

/** By kind of document. */
export const argumentPlaces: Readonly<Record<string, readonly ArgumentPlace[]>> = {
	'kubeadm/ClusterConfiguration': [
		{ component: 'etcd', fields: ['etcd.local.extraArgs'], version: 'etcd.local.imageTag', isRun: true },
		{ component: 'kube-apiserver', fields: ['apiServer.extraArgs'], version: 'kubernetesVersion', isRun: true },
		{
			component: 'kube-controller-manager',
			fields: ['controllerManager.extraArgs'],
			version: 'kubernetesVersion',
			isRun: true,
		},
		{ component: 'kube-scheduler', fields: ['scheduler.extraArgs'], version: 'kubernetesVersion', isRun: true },
	],
	'kubeadm/InitConfiguration': kubeletOfKubeadm,
	'kubeadm/JoinConfiguration': kubeletOfKubeadm,
	k3s: [
		{ ...ofRancher('etcd'), isRun: true },
		{ ...ofRancher('kube-apiserver'), isRun: true },
		{ ...ofRancher('kube-controller-manager'), isRun: true },
		{ ...ofRancher('kube-scheduler'), isRun: true },
		ofRancher('kubelet'),
		ofRancher('kube-proxy'),
		ofRancher('cloud-controller-manager', 'kube-cloud-controller-manager'),
	],
	talos: [
		{ component: 'etcd', fields: ['cluster.etcd.extraArgs'], version: 'cluster.etcd.image' },
		{ component: 'kube-apiserver', fields: ['cluster.apiServer.extraArgs'], version: 'cluster.apiServer.image' },
		{
			component: 'kube-controller-manager',
			fields: ['cluster.controllerManager.extraArgs'],
			version: 'cluster.controllerManager.image',
		},
		{ component: 'kube-scheduler', fields: ['cluster.scheduler.extraArgs'], version: 'cluster.scheduler.image' },
		{ component: 'kube-proxy', fields: ['cluster.proxy.extraArgs'], version: 'cluster.proxy.image' },
		{
			component: 'kubelet',
			fields: ['machine.kubelet.extraArgs'],
			version: 'machine.kubelet.image',
			file: 'machine.kubelet.extraConfig',
		},
	],
	'talos/KubeAPIServerConfig': ofTalos('kube-apiserver'),
	'talos/KubeControllerManagerConfig': ofTalos('kube-controller-manager'),
	'talos/KubeSchedulerConfig': ofTalos('kube-scheduler'),
	'talos/KubeProxyConfig': ofTalos('kube-proxy'),
	kubespray: [
		ofKubespray('kube-apiserver', 'kube_kubeadm_apiserver_extra_args'),
		ofKubespray('kube-controller-manager', 'kube_kubeadm_controller_extra_args'),
		ofKubespray('kube-scheduler', 'kube_kubeadm_scheduler_extra_args'),
		ofKubespray('kubelet', 'kubelet_custom_flags', 'kubelet_node_custom_flags'),
	],
	'kamaji/TenantControlPlane': below('spec.controlPlane.deployment.extraArgs', 'spec.kubernetes.version', [
		{ component: 'kube-apiserver', fields: ['apiServer'] },
		{ component: 'kube-controller-manager', fields: ['controllerManager'] },
		{ component: 'kube-scheduler', fields: ['scheduler'] },
	]),
	'cluster-api/KamajiControlPlane': below('spec', 'spec.version', kamaji),
	'cluster-api/KamajiControlPlaneTemplate': below('spec.template.spec', 'spec.template.spec.version', kamaji),
	'k0s/ClusterConfig': [
		{ component: 'kube-apiserver', fields: ['spec.api.extraArgs'] },
		{ component: 'kube-controller-manager', fields: ['spec.controllerManager.extraArgs'] },
		{ component: 'kube-scheduler', fields: ['spec.scheduler.extraArgs'] },
	],
	'cluster-api/RKE2ControlPlane': below('spec', 'spec.version', rke2),
	'cluster-api/RKE2ControlPlaneTemplate': below('spec.template.spec', 'spec.template.spec.version', rke2),
	'cluster-api/RKE2ConfigTemplate': below('spec.template.spec', 'spec.template.spec.version', rke2),
};
