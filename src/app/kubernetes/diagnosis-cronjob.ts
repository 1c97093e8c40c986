import { yamlText } from '../../base/yaml-text.ts';
import { defaultSettings } from '../../engine/check.ts';
import { factsNeeded } from '../../engine/diagnose.ts';
import { systemLogsPermission } from '../../kubernetes/client/pod-logs.ts';
import { kubernetesResources, resourceNames, type KubernetesResource } from '../../model/kubernetes-resources.ts';
import type { Permission } from '../../model/permission.ts';
import { minimalRole } from '../../report/minimal-role.ts';
import { allChecks } from '../checks-for.ts';
import { cacheSamplePermission } from '../../kubernetes/client/cache-sample.ts';
import { factsOfChanges } from '../states/state-source.ts';

export interface DiagnosisCronJob {
	/** Image whose entry point is `quorum`. */
	readonly image: string;
	readonly namespace: string;
	/** In cron format. */
	readonly schedule: string;
	/** Also read the metrics of etcd, which requires permission for a port-forward. */
	readonly metrics?: true;
}

/** The role cannot be limited to the pods of etcd, because their names contain the names of the nodes. */
const portForward: Permission = {
	verbs: ['create', 'get'],
	group: '',
	resource: 'pods/portforward',
	namespace: 'kube-system',
};

const name = 'quorum';

/** A CronJob that diagnoses the cluster it runs in, and its service account with the permissions for that. */
export function diagnosisCronJob({ image, namespace, schedule, metrics }: DiagnosisCronJob): string {
	const metadata = { name, namespace };
	const container = {
		name,
		image,
		// A pod of a Job has no folder that lasts.
		args: [
			'diagnose',
			'--context',
			'in-cluster',
			'--details',
			'--keep-runs',
			'0',
			...(metrics ? ['--route', 'metrics'] : []),
		],
		securityContext: {
			allowPrivilegeEscalation: false,
			capabilities: { drop: ['ALL'] },
			readOnlyRootFilesystem: true,
		},
	};
	const pod = {
		serviceAccountName: name,
		restartPolicy: 'Never',
		securityContext: { runAsNonRoot: true, runAsUser: 65532, seccompProfile: { type: 'RuntimeDefault' } },
		containers: [container],
	};
	const job = { backoffLimit: 0, activeDeadlineSeconds: 600, template: { spec: pod } };
	return [
		yamlText({ apiVersion: 'v1', kind: 'ServiceAccount', metadata }),
		minimalRole([...permissions(), ...(metrics ? [portForward] : [])], `system:serviceaccount:${namespace}:${name}`),
		yamlText({
			apiVersion: 'batch/v1',
			kind: 'CronJob',
			metadata,
			spec: { schedule, concurrencyPolicy: 'Forbid', jobTemplate: { spec: job } },
		}),
	].join('---\n');
}

/** The permissions for the checks. Resources that are only needed by name are omitted, because listing allows reading. */
function permissions(): Permission[] {
	const needed = factsNeeded(allChecks, defaultSettings);
	const resources = resourceNames
		// Checks read the settings of kubeadm, which are in a ConfigMap.
		.filter(each => needed.has(each) || factsOfChanges.includes(each) || each === 'configMaps')
		.map((each): KubernetesResource => kubernetesResources[each])
		.filter(({ metadataOnly }) => !metadataOnly);
	return [
		...resources.map(({ group, plural: resource, only }) =>
			only ? { verbs: ['get'], group, resource, ...only } : { verbs: ['list'], group, resource },
		),
		cacheSamplePermission,
		systemLogsPermission,
		{ verbs: ['get'], page: '/metrics' },
	];
}
