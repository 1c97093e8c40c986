import { classCluster, freezePolicy, healthCheck, machineTemplate, plainCluster, startupCheck } from './manifests.ts';

/** A fault of Cluster API. Its name is also that of its Cluster. */
export interface ClusterApiFault {
	readonly name: string;
	readonly manifest: string;
	/** Commands that break the Cluster after it has become available. Without them, the manifest has the fault. */
	readonly breaks?: string;
	readonly cause: string;
	readonly firstLine: RegExp;
	/** The text of the line in the manifest that the cause is on. */
	readonly line?: string;
	/** The step of the action that the user chooses, and the values that it asks for. */
	readonly step: RegExp;
	/** What the user does by hand before that step, and the words that ask for it. */
	readonly before?: readonly [words: RegExp, commands: string];
	readonly NAME?: string;
	readonly FILE?: string;
	/** A command that prints FILE before the Cluster is broken. */
	readonly backup?: string;
	/** What the user does by hand in a step without commands. */
	readonly byHand?: string;
	readonly endsDeleted?: true;
}

const patch = (object: string, spec: unknown) =>
	`kubectl patch ${object} --type merge -p '${JSON.stringify({ spec })}'`;
const patchWorkers = (name: string, spec: unknown) => patch(`md ${name}-md`, { template: { spec } });
const controller = (name: string) => `-n ${name}-system deployment/${name}-controller-manager`;
const addFlag = (name: string, value: string) =>
	`kubectl patch ${controller(name)} --type json -p '${JSON.stringify([{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value }])}'`;
const addFinalizer = (object: string) =>
	`kubectl patch ${object} --type json -p '[{"op":"add","path":"/metadata/finalizers/-","value":"ipam.example.com/release"}]'`;

export const clusterApiFaults: readonly ClusterApiFault[] = [
	{
		name: 'no-template',
		manifest: plainCluster('no-template', { controlPlaneTemplate: 'no-tempalte' }),
		cause: 'cluster-api/object-missing',
		firstLine:
			/cannot create Machines because KubeadmControlPlane no-template-cp names DevMachineTemplate "no-tempalte", which does not exist/,
		line: 'name: no-tempalte',
		step: /If the name is wrong/,
		NAME: 'no-template',
	},
	{
		name: 'lost-template',
		manifest: plainCluster('lost-template'),
		breaks: 'kubectl delete devmachinetemplate lost-template; kubectl scale md lost-template-md --replicas 2',
		cause: 'cluster-api/object-missing',
		firstLine: /MachineDeployment lost-template-md names DevMachineTemplate "lost-template", which does not exist/,
		line: 'name: lost-template',
		step: /is the right name/,
		FILE: machineTemplate('lost-template'),
	},
	{
		name: 'no-vm',
		manifest: machineTemplate('never', '100h') + plainCluster('no-vm', { controlPlaneTemplate: 'never' }),
		cause: 'cluster-api/object-not-ready',
		firstLine:
			/waits for a control plane Machine because DevMachine no-vm-cp-\w+ is not ready: VMProvisioned: WaitingForStartupTimeout/,
		line: 'name: never',
		step: /If the template is wrong/,
		NAME: 'no-vm',
	},
	{
		name: 'rollout',
		manifest: machineTemplate('never', '100h') + plainCluster('rollout'),
		breaks: patchWorkers('rollout', { infrastructureRef: { name: 'never' } }),
		cause: 'cluster-api/object-not-ready',
		firstLine:
			/^This can be normal: The rollout of Cluster default\/rollout waits .* DevMachine rollout-md-\S+ is not ready: VMProvisioned: WaitingForStartupTimeout.* The API server is up\./,
		line: 'name: rollout',
		step: /If the template is wrong/,
		NAME: 'rollout',
	},
	{
		name: 'skew',
		manifest: plainCluster('skew'),
		breaks: patchWorkers('skew', { version: 'v1.36.0' }),
		cause: 'cluster-api/worker-version',
		firstLine: /skew-md has version v1\.36\.0, which is newer than the control plane \(v1\.35\.0\)/,
		line: 'version: v1.35.0',
		step: /Give the workers the version/,
	},
	{
		name: 'paused',
		manifest: plainCluster('paused'),
		breaks: `${patch('cluster paused', { paused: true })}; kubectl wait md/paused-md --for=condition=Paused; kubectl scale md paused-md --replicas 2`,
		cause: 'cluster-api/pause-holds-back',
		firstLine: /^Cluster default\/paused does not apply changes because it is paused.* The API server is up\./,
		step: /resume it/,
	},
	{
		name: 'hook',
		manifest: plainCluster('hook'),
		breaks:
			'kubectl annotate machine -l pool=hook pre-terminate.delete.hook.machine.cluster.x-k8s.io/backup=gone; kubectl delete cluster hook --wait=false',
		cause: 'cluster-api/deletion-waits',
		firstLine:
			/is still being deleted because Machine hook-md-\S+ waits for the deletion hook pre-terminate\S+\/backup/,
		step: /remove the hook/,
		endsDeleted: true,
	},
	{
		name: 'short-circuit',
		manifest: plainCluster('short-circuit', { workers: 3 }) + healthCheck('short-circuit'),
		// The marks are two requests. Without the pause, the check can replace the first Machine before it sees the second.
		breaks: [
			'kubectl annotate mhc short-circuit cluster.x-k8s.io/paused=',
			'kubectl wait mhc short-circuit --for=condition=Paused --timeout=60s',
			'machines=$(kubectl get machine -l pool=short-circuit -o name | head -2)',
			'for each in $machines; do kubectl annotate $each cluster.x-k8s.io/remediate-machine=; sleep 1; done',
			'kubectl annotate mhc short-circuit cluster.x-k8s.io/paused-',
		].join('; '),
		cause: 'cluster-api/too-many-unhealthy',
		firstLine: /too many are unhealthy for MachineHealthCheck short-circuit: .*total: 3, unhealthy: 2/,
		line: 'unhealthyLessThanOrEqualTo: 40%',
		step: /lift the limit/,
	},
	{
		name: 'core-down',
		manifest: plainCluster('core-down'),
		breaks: addFlag('capi', '--unknown'),
		cause: 'cluster-api/controller-stopped',
		firstLine: /capi-system\/capi-controller-manager,? has no ready pod/,
		step: /undo the change/,
	},
	{
		name: 'bootstrap-off',
		manifest: plainCluster('bootstrap-off'),
		breaks: `kubectl scale ${controller('capi-kubeadm-bootstrap')} --replicas 0; sleep 5; kubectl scale md bootstrap-off-md --replicas 2`,
		cause: 'cluster-api/controller-stopped',
		firstLine: /capi-kubeadm-bootstrap-controller-manager,? (?:is scaled to 0 replicas|has no ready pod)/,
		step: /start it/,
	},
	{
		name: 'unwatched',
		manifest: plainCluster('unwatched'),
		breaks: `${addFlag('capi-kubeadm-bootstrap', '--namespace=other')}; kubectl rollout status ${controller('capi-kubeadm-bootstrap')}; sleep 5; kubectl scale md unwatched-md --replicas 2`,
		cause: 'cluster-api/object-not-ready',
		firstLine:
			/^Cluster \S+ waits for a worker because no controller has written a status for KubeadmConfig unwatched-md-.* The API server is up\./,
		step: /undo the change/,
	},
	{
		name: 'lost-ca',
		manifest: plainCluster('lost-ca'),
		backup: `kubectl get secret lost-ca-ca -o yaml | sed -e '/^  resourceVersion:/d' -e '/^  uid:/d'`,
		breaks: 'kubectl delete secret lost-ca-ca; kubectl scale md lost-ca-md --replicas 2',
		cause: 'cluster-api/object-missing',
		firstLine: /needs the certificates in Secret "lost-ca-ca", which does not exist/,
		step: /Restore the Secret/,
	},
	{
		name: 'denied',
		manifest: plainCluster('denied') + freezePolicy(),
		breaks: 'kubectl label namespace default frozen=true; sleep 2; kubectl scale md denied-md --replicas 2',
		cause: 'cluster-api/object-not-ready',
		firstLine:
			/cannot create Machines because MachineSet denied-md-.* ValidatingAdmissionPolicy 'freeze' .* no new machines/,
		step: /Fix what they report/,
		byHand: 'kubectl label namespace default frozen-',
	},
	{
		name: 'finalizer',
		manifest: plainCluster('finalizer'),
		breaks: `${addFinalizer('$(kubectl get devmachine -l pool=finalizer -o name)')}; kubectl delete cluster finalizer --wait=false`,
		cause: 'cluster-api/deletion-waits',
		firstLine:
			/^Cluster \S+ is still being deleted because DevMachine finalizer-md-\S+ waits for its finalizers: ipam\.example\.com\/release.* The API server is up\./,
		step: /remove the finalizers/,
		endsDeleted: true,
	},
	{
		name: 'replaced',
		manifest: machineTemplate('slow', '70s') + plainCluster('replaced'),
		breaks: `kubectl apply -f - <<END\n${startupCheck('replaced', 30)}END\n${patchWorkers('replaced', { infrastructureRef: { name: 'slow' } })}`,
		cause: 'cluster-api/machines-replaced',
		firstLine:
			/Machines of MachineDeployment replaced-md in a row got no node within the nodeStartupTimeout of MachineHealthCheck replaced \(30 s\)/,
		step: /raise the timeout/,
	},
	{
		name: 'no-secret',
		manifest: plainCluster('no-secret', {
			files: [{ path: '/etc/site', contentFrom: { secret: { name: 'site', key: 'a' } } }],
		}),
		cause: 'cluster-api/object-missing',
		firstLine: /KubeadmConfig no-secret-md-\S+ names Secret "site", which does not exist/,
		line: 'name: site',
		step: /is the right name/,
		FILE: '{apiVersion: v1, kind: Secret, metadata: {name: site}, stringData: {a: b}}',
	},
	{
		name: 'no-bootstrap',
		manifest: plainCluster('no-bootstrap', { bootstrapTemplate: 'other' }),
		cause: 'cluster-api/object-missing',
		firstLine: /no-bootstrap-md names KubeadmConfigTemplate "other", which does not exist/,
		line: 'name: other',
		step: /If the name is wrong/,
		NAME: 'no-bootstrap',
	},
	{
		name: 'no-class',
		manifest: classCluster('no-class', { className: 'in-memroy' }),
		cause: 'cluster-api/object-missing',
		firstLine: /it names ClusterClass "in-memroy", which does not exist/,
		line: 'name: in-memroy',
		step: /If the name is wrong/,
		before: [
			/create a copy of the right ClusterClass/,
			`kubectl get clusterclass in-memory -o yaml | sed -e 's/^  name: in-memory$/  name: in-memroy/' -e '/^  resourceVersion:/d' -e '/^  uid:/d' | kubectl create -f -
			kubectl wait clusterclass/in-memroy --for=condition=VariablesReady`,
		],
		NAME: 'in-memory',
	},
];
