/** One resource of the Kubernetes API. */
export interface KubernetesResource {
	/** Empty for the core group. */
	readonly group: string;
	/** Newest first; the first version that the API server serves is used. */
	readonly versions: readonly [string, ...string[]];
	readonly plural: string;
	readonly namespaced: boolean;
	/** Fetches only metadata: the contents are secret or too large. */
	readonly metadataOnly?: true;
	/** Fetches only these objects of one namespace, by name, for privacy. */
	readonly only?: { readonly namespace: string; readonly names: readonly string[] };
}

const core = { group: '', versions: ['v1'] } as const;
const apps = { group: 'apps', versions: ['v1'] } as const;
const batch = { group: 'batch', versions: ['v1'] } as const;
const storage = { group: 'storage.k8s.io', versions: ['v1'] } as const;
const rbac = { group: 'rbac.authorization.k8s.io', versions: ['v1'] } as const;
const devices = { group: 'resource.k8s.io', versions: ['v1', 'v1beta2', 'v1beta1'] } as const;
const gateway = { group: 'gateway.networking.k8s.io', versions: ['v1', 'v1beta1'] } as const;
const admission = { group: 'admissionregistration.k8s.io', versions: ['v1'] } as const;
const flowControl = { group: 'flowcontrol.apiserver.k8s.io', versions: ['v1', 'v1beta3'] } as const;
const clusterApi = { group: 'cluster.x-k8s.io', versions: ['v1beta2', 'v1beta1'] } as const;
const kubeadmApi = ['v1beta2', 'v1beta1'] as const;
const byoh = { group: 'infrastructure.cluster.x-k8s.io', versions: ['v1beta1'] } as const;

/** All resources that checks read, by the name of the fact. The fact is a `Listing`. */
export const kubernetesResources = {
	nodes: { ...core, plural: 'nodes', namespaced: false },
	/** Resource usage of each node, from metrics-server. */
	nodeMetrics: { group: 'metrics.k8s.io', versions: ['v1beta1'], plural: 'nodes', namespaced: false },
	namespaces: { ...core, plural: 'namespaces', namespaced: false },
	pods: { ...core, plural: 'pods', namespaced: true },
	/** The core group, which every version serves; `events.k8s.io` returns the same objects in another format. */
	kubeEvents: { ...core, plural: 'events', namespaced: true },
	services: { ...core, plural: 'services', namespaced: true },
	persistentVolumes: { ...core, plural: 'persistentvolumes', namespaced: false },
	persistentVolumeClaims: { ...core, plural: 'persistentvolumeclaims', namespaced: true },
	resourceQuotas: { ...core, plural: 'resourcequotas', namespaced: true },
	limitRanges: { ...core, plural: 'limitranges', namespaced: true },
	configMaps: {
		...core,
		plural: 'configmaps',
		namespaced: true,
		only: { namespace: 'kube-system', names: ['kubeadm-config', 'kubelet-config', 'kube-proxy', 'coredns'] },
	},
	/** Only names: the contents may be confidential. */
	configMapNames: { ...core, plural: 'configmaps', namespaced: true, metadataOnly: true },
	serviceAccounts: { ...core, plural: 'serviceaccounts', namespaced: true, metadataOnly: true },
	secrets: { ...core, plural: 'secrets', namespaced: true, metadataOnly: true },
	leases: { group: 'coordination.k8s.io', versions: ['v1'], plural: 'leases', namespaced: true },
	endpointSlices: { group: 'discovery.k8s.io', versions: ['v1'], plural: 'endpointslices', namespaced: true },
	deployments: { ...apps, plural: 'deployments', namespaced: true },
	daemonSets: { ...apps, plural: 'daemonsets', namespaced: true },
	statefulSets: { ...apps, plural: 'statefulsets', namespaced: true },
	controllerRevisions: { ...apps, plural: 'controllerrevisions', namespaced: true },
	replicaSets: { ...apps, plural: 'replicasets', namespaced: true },
	jobs: { ...batch, plural: 'jobs', namespaced: true },
	cronJobs: { ...batch, plural: 'cronjobs', namespaced: true },
	podDisruptionBudgets: { group: 'policy', versions: ['v1'], plural: 'poddisruptionbudgets', namespaced: true },
	horizontalPodAutoscalers: {
		group: 'autoscaling',
		versions: ['v2'],
		plural: 'horizontalpodautoscalers',
		namespaced: true,
	},
	ingresses: { group: 'networking.k8s.io', versions: ['v1'], plural: 'ingresses', namespaced: true },
	ingressClasses: { group: 'networking.k8s.io', versions: ['v1'], plural: 'ingressclasses', namespaced: false },
	networkPolicies: { group: 'networking.k8s.io', versions: ['v1'], plural: 'networkpolicies', namespaced: true },
	storageClasses: { ...storage, plural: 'storageclasses', namespaced: false },
	volumeAttachments: { ...storage, plural: 'volumeattachments', namespaced: false },
	csiNodes: { ...storage, plural: 'csinodes', namespaced: false },
	csiDrivers: { ...storage, plural: 'csidrivers', namespaced: false },
	certificateSigningRequests: {
		group: 'certificates.k8s.io',
		versions: ['v1'],
		plural: 'certificatesigningrequests',
		namespaced: false,
	},
	clusterRoles: { ...rbac, plural: 'clusterroles', namespaced: false },
	clusterRoleBindings: { ...rbac, plural: 'clusterrolebindings', namespaced: false },
	roles: { ...rbac, plural: 'roles', namespaced: true },
	roleBindings: { ...rbac, plural: 'rolebindings', namespaced: true },
	apiServices: { group: 'apiregistration.k8s.io', versions: ['v1'], plural: 'apiservices', namespaced: false },
	validatingWebhookConfigurations: { ...admission, plural: 'validatingwebhookconfigurations', namespaced: false },
	mutatingWebhookConfigurations: { ...admission, plural: 'mutatingwebhookconfigurations', namespaced: false },
	/** Without the schemas, which make up most of the size. */
	customResourceDefinitions: {
		group: 'apiextensions.k8s.io',
		versions: ['v1'],
		plural: 'customresourcedefinitions',
		namespaced: false,
	},
	flowSchemas: { ...flowControl, plural: 'flowschemas', namespaced: false },
	priorityLevels: { ...flowControl, plural: 'prioritylevelconfigurations', namespaced: false },
	runtimeClasses: { group: 'node.k8s.io', versions: ['v1'], plural: 'runtimeclasses', namespaced: false },
	priorityClasses: { group: 'scheduling.k8s.io', versions: ['v1'], plural: 'priorityclasses', namespaced: false },
	resourceClaims: { ...devices, plural: 'resourceclaims', namespaced: true },
	resourceSlices: { ...devices, plural: 'resourceslices', namespaced: false },
	deviceClasses: { ...devices, plural: 'deviceclasses', namespaced: false },
	resourceClaimTemplates: { ...devices, plural: 'resourceclaimtemplates', namespaced: true },
	deviceTaintRules: {
		group: 'resource.k8s.io',
		versions: ['v1', 'v1beta2', 'v1alpha3'],
		plural: 'devicetaintrules',
		namespaced: false,
	},
	/** Gateway API, if installed. */
	gatewayClasses: { ...gateway, plural: 'gatewayclasses', namespaced: false },
	gateways: { ...gateway, plural: 'gateways', namespaced: true },
	httpRoutes: { ...gateway, plural: 'httproutes', namespaced: true },

	clusters: { ...clusterApi, plural: 'clusters', namespaced: true },
	clusterClasses: { ...clusterApi, plural: 'clusterclasses', namespaced: true },
	machines: { ...clusterApi, plural: 'machines', namespaced: true },
	machineSets: { ...clusterApi, plural: 'machinesets', namespaced: true },
	machineDeployments: { ...clusterApi, plural: 'machinedeployments', namespaced: true },
	machinePools: { ...clusterApi, plural: 'machinepools', namespaced: true },
	machineHealthChecks: { ...clusterApi, plural: 'machinehealthchecks', namespaced: true },
	kubeadmControlPlanes: {
		group: 'controlplane.cluster.x-k8s.io',
		versions: kubeadmApi,
		plural: 'kubeadmcontrolplanes',
		namespaced: true,
	},
	kubeadmConfigs: {
		group: 'bootstrap.cluster.x-k8s.io',
		versions: kubeadmApi,
		plural: 'kubeadmconfigs',
		namespaced: true,
	},
	/** Providers that `clusterctl` installed. */
	providers: { group: 'clusterctl.cluster.x-k8s.io', versions: ['v1alpha3'], plural: 'providers', namespaced: true },
	byoHosts: { ...byoh, plural: 'byohosts', namespaced: true },
	byoMachines: { ...byoh, plural: 'byomachines', namespaced: true },
	byoClusters: { ...byoh, plural: 'byoclusters', namespaced: true },
	/** Of K3s and RKE2. */
	etcdSnapshotFiles: { group: 'k3s.cattle.io', versions: ['v1'], plural: 'etcdsnapshotfiles', namespaced: false },
	k3kClusters: { group: 'k3k.io', versions: ['v1beta1', 'v1alpha1'], plural: 'clusters', namespaced: true },
	openshiftEtcds: { group: 'operator.openshift.io', versions: ['v1'], plural: 'etcds', namespaced: false },
	clusterOperators: { group: 'config.openshift.io', versions: ['v1'], plural: 'clusteroperators', namespaced: false },
	/** Of etcd-druid. */
	druidTasks: { group: 'druid.gardener.cloud', versions: ['v1alpha1'], plural: 'etcdopstasks', namespaced: true },
	druidEtcds: { group: 'druid.gardener.cloud', versions: ['v1alpha1'], plural: 'etcds', namespaced: true },
} as const satisfies Readonly<Record<string, KubernetesResource>>;

export type ResourceName = keyof typeof kubernetesResources;

// `Object.keys` gives exactly the keys of this literal.
export const resourceNames = Object.keys(kubernetesResources) as readonly ResourceName[];

/**
 * The lists that are watched while a context is polled, the most important first: those of the checks about nodes, the control
 * plane and workloads. Also kinds that rarely change are watched: an idle watch costs less than repeated lists, and with an
 * old list, a new object would seem to be missing.
 */
export const watchedNames: readonly ResourceName[] = [
	...(['nodes', 'leases', 'pods', 'kubeEvents', 'namespaces'] as const),
	...(['deployments', 'statefulSets', 'daemonSets', 'jobs', 'cronJobs', 'services', 'endpointSlices'] as const),
	...(['persistentVolumeClaims', 'persistentVolumes', 'storageClasses', 'volumeAttachments'] as const),
	...(['configMapNames', 'serviceAccounts', 'resourceClaimTemplates'] as const),
	...(['podDisruptionBudgets', 'horizontalPodAutoscalers'] as const),
	...(['apiServices', 'validatingWebhookConfigurations', 'mutatingWebhookConfigurations'] as const),
];

/** `pods`, `machines.cluster.x-k8s.io`: the format of `kubectl` and of roles. */
export function resourceInWords({ plural, group }: KubernetesResource): string {
	return group === '' ? plural : `${plural}.${group}`;
}
