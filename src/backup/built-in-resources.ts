/**
 * The resources that a kube-apiserver 1.38 stores, by group and version, as its discovery lists them: kind, plural, and
 * short names. `*` marks those without a namespace, `+` those of the category `all`.
 */
export const builtInResources: Readonly<Record<string, readonly string[]>> = {
	v1: [
		'ConfigMap configmaps cm',
		'Endpoints endpoints ep',
		'Event events ev',
		'LimitRange limitranges limits',
		'*Namespace namespaces ns',
		'*Node nodes no',
		'PersistentVolumeClaim persistentvolumeclaims pvc',
		'*PersistentVolume persistentvolumes pv',
		'+Pod pods po',
		'PodTemplate podtemplates',
		'+ReplicationController replicationcontrollers rc',
		'ResourceQuota resourcequotas quota',
		'Secret secrets',
		'ServiceAccount serviceaccounts sa',
		'+Service services svc',
	],
	'apiregistration.k8s.io/v1': ['*APIService apiservices'],
	'apps/v1': [
		'ControllerRevision controllerrevisions',
		'+DaemonSet daemonsets ds',
		'+Deployment deployments deploy',
		'+ReplicaSet replicasets rs',
		'+StatefulSet statefulsets sts',
	],
	'autoscaling/v2': ['+HorizontalPodAutoscaler horizontalpodautoscalers hpa'],
	'batch/v1': ['+CronJob cronjobs cj', '+Job jobs'],
	'certificates.k8s.io/v1': ['*CertificateSigningRequest certificatesigningrequests csr'],
	'certificates.k8s.io/v1beta1': [
		'*ClusterTrustBundle clustertrustbundles',
		'PodCertificateRequest podcertificaterequests',
	],
	'networking.k8s.io/v1': [
		'*IngressClass ingressclasses',
		'Ingress ingresses ing',
		'*IPAddress ipaddresses ip',
		'NetworkPolicy networkpolicies netpol',
		'*ServiceCIDR servicecidrs',
	],
	'policy/v1': ['PodDisruptionBudget poddisruptionbudgets pdb'],
	'rbac.authorization.k8s.io/v1': [
		'*ClusterRoleBinding clusterrolebindings',
		'*ClusterRole clusterroles',
		'RoleBinding rolebindings',
		'Role roles',
	],
	'storage.k8s.io/v1': [
		'*CSIDriver csidrivers',
		'*CSINode csinodes',
		'CSIStorageCapacity csistoragecapacities',
		'*StorageClass storageclasses sc',
		'*VolumeAttachment volumeattachments',
		'*VolumeAttributesClass volumeattributesclasses vac',
	],
	'admissionregistration.k8s.io/v1': [
		'*MutatingAdmissionPolicy mutatingadmissionpolicies',
		'*MutatingAdmissionPolicyBinding mutatingadmissionpolicybindings',
		'*MutatingWebhookConfiguration mutatingwebhookconfigurations',
		'*ValidatingAdmissionPolicy validatingadmissionpolicies',
		'*ValidatingAdmissionPolicyBinding validatingadmissionpolicybindings',
		'*ValidatingWebhookConfiguration validatingwebhookconfigurations',
	],
	'apiextensions.k8s.io/v1': ['*CustomResourceDefinition customresourcedefinitions crd crds'],
	'scheduling.k8s.io/v1': ['*PriorityClass priorityclasses pc'],
	'coordination.k8s.io/v1': ['Lease leases'],
	'node.k8s.io/v1': ['*RuntimeClass runtimeclasses'],
	'discovery.k8s.io/v1': ['EndpointSlice endpointslices'],
	'resource.k8s.io/v1': [
		'*DeviceClass deviceclasses',
		'ResourceClaim resourceclaims',
		'ResourceClaimTemplate resourceclaimtemplates',
		'*ResourceSlice resourceslices',
	],
	'resource.k8s.io/v1beta2': ['*DeviceTaintRule devicetaintrules'],
	'storagemigration.k8s.io/v1beta1': ['*StorageVersionMigration storageversionmigrations'],
	'flowcontrol.apiserver.k8s.io/v1': [
		'*FlowSchema flowschemas',
		'*PriorityLevelConfiguration prioritylevelconfigurations',
	],
};

/** Resources whose path in etcd is not the plural. */
export const storedAs: Readonly<Record<string, string>> = {
	replicationcontrollers: 'controllers',
	endpoints: 'services/endpoints',
	nodes: 'minions',
	services: 'services/specs',
	ingresses: 'ingress',
	apiservices: 'apiregistration.k8s.io/apiservices',
	customresourcedefinitions: 'apiextensions.k8s.io/customresourcedefinitions',
};
