import { stringify } from 'yaml';

const api = 'cluster.x-k8s.io';
const provisioning = (startupDuration: string) => ({ provisioning: { startupDuration, startupJitter: '0' } });

function objectOf(group: string, kind: string, name: string, spec: unknown): string {
	const object = { apiVersion: `${group}${api}/v1beta2`, kind, metadata: { name }, spec };
	return `---\n${stringify(object, { aliasDuplicateObjects: false })}`;
}

/** `startup`: how long a machine needs to start. */
export function machineTemplate(name: string, startup = '1s'): string {
	const inMemory = { vm: provisioning(startup) };
	return objectOf('infrastructure.', 'DevMachineTemplate', name, { template: { spec: { backend: { inMemory } } } });
}

export interface Shape {
	readonly workers?: number;
	readonly controlPlaneTemplate?: string;
	readonly bootstrapTemplate?: string;
	/** Files on the workers. */
	readonly files?: readonly unknown[];
}

/** A Cluster without a ClusterClass, with the control plane NAME-cp and the workers NAME-md. */
export function plainCluster(name: string, shape: Shape = {}): string {
	const { workers = 1, controlPlaneTemplate = name, bootstrapTemplate = name, files } = shape;
	const joinConfiguration = { nodeRegistration: { criSocket: 'unix:///run/none.sock' } };
	const infrastructure = (kind: string, to: string) => ({ apiGroup: `infrastructure.${api}`, kind, name: to });
	return [
		machineTemplate(name),
		objectOf('infrastructure.', 'DevCluster', name, { backend: { inMemory: {} } }),
		objectOf('bootstrap.', 'KubeadmConfigTemplate', name, { template: { spec: { joinConfiguration, files } } }),
		objectOf('controlplane.', 'KubeadmControlPlane', `${name}-cp`, {
			replicas: 1,
			version: 'v1.35.0',
			kubeadmConfigSpec: { joinConfiguration },
			machineTemplate: { spec: { infrastructureRef: infrastructure('DevMachineTemplate', controlPlaneTemplate) } },
		}),
		objectOf('', 'Cluster', name, {
			infrastructureRef: infrastructure('DevCluster', name),
			controlPlaneRef: { apiGroup: `controlplane.${api}`, kind: 'KubeadmControlPlane', name: `${name}-cp` },
		}),
		objectOf('', 'MachineDeployment', `${name}-md`, {
			clusterName: name,
			replicas: workers,
			selector: { matchLabels: { pool: name } },
			template: {
				metadata: { labels: { pool: name } },
				spec: {
					clusterName: name,
					version: 'v1.35.0',
					infrastructureRef: infrastructure('DevMachineTemplate', name),
					bootstrap: {
						configRef: { apiGroup: `bootstrap.${api}`, kind: 'KubeadmConfigTemplate', name: bootstrapTemplate },
					},
				},
			},
		}),
	].join('');
}

/** A Cluster of a ClusterClass, with a pool that has no workers. */
export function classCluster(
	name: string,
	{
		className = 'in-memory',
		version = 'v1.35.0',
		controlPlanes = 1,
		workers = 1,
		variables = undefined as unknown,
	} = {},
): string {
	const machineDeployments = [
		{ class: 'default-worker', name: 'main', replicas: workers },
		{ class: 'default-worker', name: 'spare', replicas: 0 },
	];
	return objectOf('', 'Cluster', name, {
		topology: {
			classRef: { name: className },
			version,
			controlPlane: { replicas: controlPlanes },
			workers: { machineDeployments },
			variables,
		},
	});
}

export function startupCheck(name: string, nodeStartupTimeoutSeconds: number): string {
	const selector = { matchLabels: { pool: name } };
	return objectOf('', 'MachineHealthCheck', name, {
		clusterName: name,
		selector,
		checks: { nodeStartupTimeoutSeconds },
	});
}

/** A policy that denies new DevMachines while the namespace has the label `frozen`. */
export function freezePolicy(): string {
	const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'freeze' } };
	const rule = {
		apiGroups: [`infrastructure.${api}`],
		apiVersions: ['*'],
		operations: ['CREATE'],
		resources: ['devmachines'],
	};
	const policy = {
		matchConstraints: { resourceRules: [rule] },
		validations: [{ expression: 'false', message: 'no new machines' }],
	};
	const matchResources = { namespaceSelector: { matchLabels: { frozen: 'true' } } };
	return [
		{ ...head, kind: 'ValidatingAdmissionPolicy', spec: policy },
		{
			...head,
			kind: 'ValidatingAdmissionPolicyBinding',
			spec: { policyName: 'freeze', validationActions: ['Deny'], matchResources },
		},
	]
		.map(each => `---\n${stringify(each)}`)
		.join('');
}

export function healthCheck(name: string): string {
	return objectOf('', 'MachineHealthCheck', name, {
		clusterName: name,
		selector: { matchLabels: { pool: name } },
		remediation: { triggerIf: { unhealthyLessThanOrEqualTo: '40%' } },
	});
}
