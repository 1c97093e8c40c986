import { groupOf } from '../../model/anchor.ts';

/** A kind that kubectl prints in a form of its own. */
export interface Kind {
	readonly apiVersion: string;
	readonly kind: string;
	readonly isNamespaced: boolean;
}

type Row = readonly [kind: string, apiVersion: string, isNamespaced: boolean, shortName?: string];

const rows: readonly Row[] = [
	['ComponentStatus', 'v1', false, 'cs'],
	['ConfigMap', 'v1', true, 'cm'],
	['Endpoints', 'v1', true, 'ep'],
	['Event', 'v1', true, 'ev'],
	['LimitRange', 'v1', true, 'limits'],
	['Namespace', 'v1', false, 'ns'],
	['Node', 'v1', false, 'no'],
	['PersistentVolume', 'v1', false, 'pv'],
	['PersistentVolumeClaim', 'v1', true, 'pvc'],
	['Pod', 'v1', true, 'po'],
	['ResourceQuota', 'v1', true, 'quota'],
	['Secret', 'v1', true],
	['Service', 'v1', true, 'svc'],
	['ServiceAccount', 'v1', true, 'sa'],
	['DaemonSet', 'apps/v1', true, 'ds'],
	['Deployment', 'apps/v1', true, 'deploy'],
	['ReplicaSet', 'apps/v1', true, 'rs'],
	['StatefulSet', 'apps/v1', true, 'sts'],
	['CronJob', 'batch/v1', true, 'cj'],
	['Job', 'batch/v1', true],
	['APIService', 'apiregistration.k8s.io/v1', false],
	['ClusterOperator', 'config.openshift.io/v1', false, 'co'],
	['EndpointSlice', 'discovery.k8s.io/v1', true],
	['HorizontalPodAutoscaler', 'autoscaling/v2', true, 'hpa'],
	['Ingress', 'networking.k8s.io/v1', true, 'ing'],
	['Lease', 'coordination.k8s.io/v1', true],
	['NetworkPolicy', 'networking.k8s.io/v1', true, 'netpol'],
	['PodDisruptionBudget', 'policy/v1', true, 'pdb'],
	['StorageClass', 'storage.k8s.io/v1', false, 'sc'],
];

const byName: ReadonlyMap<string, Kind> = new Map(
	rows.flatMap(([kind, apiVersion, isNamespaced, shortName = kind]) => {
		const singular = kind.toLowerCase();
		const names = [singular, `${singular}s`, `${singular}es`, singular.replace(/y$/, 'ies'), shortName];
		return names.map(name => [name, { apiVersion, kind, isNamespaced }] as const);
	}),
);

/** For a name that kubectl accepts, such as `Pod`, `po` or `deployments.apps`. */
export function kindNamed(name: string): Kind | undefined {
	const [own = '', ...rest] = name.toLowerCase().split('.');
	const kind = byName.get(own);
	const group = rest.filter(part => !/^v\d/.test(part)).join('.');
	return kind && groupOf(kind.apiVersion).startsWith(group) ? kind : undefined;
}
