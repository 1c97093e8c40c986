import { documentOf } from '../../report/markdown-text.ts';
import { stepsInMarkdown } from '../../report/markdown-steps.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { writeSteps } from '../../engine/commands.ts';
import { manual, onHost, type Step } from '../../model/action.ts';
import { defaultRancher, type Rancher } from '../../procedures/installation.ts';
import { joinCluster, leaveCluster } from '../../procedures/join-cluster.ts';
import { freeSpace } from '../../procedures/member-remedies.ts';
import { recover } from '../../procedures/recover.ts';
import { renderRemedy } from '../../procedures/remedy.ts';
import { renewCertificates } from '../../procedures/renew-certificates.ts';
import { replaceMember } from '../../procedures/replace-member.ts';
import { restore, saveSnapshot } from '../../procedures/restore.ts';
import { setFlags } from '../../procedures/set-flags.ts';
import { anyTarget } from '../../procedures/target.ts';
import { configFileOf, type Managed } from '../../procedures/vendor.ts';

export const distributions = ['k3s', 'rke2', 'talos', 'openshift', 'cluster-api', 'vks'] as const;
export type Distribution = (typeof distributions)[number];

interface Advice {
	readonly title: string;
	readonly command: string;
	readonly reason: string;
}

/** For distributions that manage etcd themselves: the commands to use instead of a plan, and the reason. */
export function guidance(distribution: Distribution): string {
	return documentOf([[`# ${t('etcd maintenance with {0}', distribution)}`], ...sectionsOf(distribution)]);
}

function sectionsOf(distribution: Distribution): string[][] {
	switch (distribution) {
		case 'k3s':
		case 'rke2':
			return proceduresOf(defaultRancher(distribution));
		case 'talos':
		case 'openshift':
			return proceduresOf({ kind: distribution });
		case 'cluster-api':
		case 'vks':
			return (distribution === 'vks' ? vks() : clusterApi()).flatMap(({ title, command, reason }) => [
				[`## ${title}`],
				['```sh', ...command.split('\n'), '```'],
				[reason],
			]);
	}
}

function proceduresOf(installation: Managed): string[][] {
	const target = anyTarget();
	const section = (title: string, steps: readonly Step[], ...notes: readonly string[]): string[][] => [
		[`## ${title}`],
		...notes.map(note => [note]),
		stepsInMarkdown(writeSteps(steps)),
	];
	const oneAtATime = t('Change one node at a time, and a healthy one only while the cluster tolerates a failure.');
	const quota = { setFlags: ['--quota-backend-bytes=8589934592'] };
	return [
		[t('NAME is the name of the node to change, and NODE is its address.')],
		...section(
			t('Save a snapshot'),
			saveSnapshot(installation, target),
			...(installation.kind === 'rancher' ? snapshotNotes(installation) : []),
		),
		...section(t('Defragment and disarm the NOSPACE alarm'), [resolveAlarm(installation)]),
		...section(t('Raise the space quota'), setFlags(installation, target, quota), oneAtATime),
		...section(t('Add a member'), joinCluster(installation)),
		...section(t('Remove a member that runs'), leaveCluster(installation, target, false), oneAtATime),
		...(installation.kind === 'rancher'
			? section(t('Remove one of only two servers'), leaveCluster(installation, target, true))
			: []),
		...section(t('Replace a member'), replaceMember(installation, target), oneAtATime),
		...section(t('Renew certificates'), renewCertificates(installation, target), oneAtATime),
		...section(t('Recover from quorum loss'), recover(installation)),
		...section(t('Restore a snapshot'), restore(installation, 'FILE')),
	];
}

/** Quorum cannot run on a node of Talos. */
function resolveAlarm(installation: Managed): Step {
	const text = t(
		'On a node, this finds etcd by itself; elsewhere, add a connection. If it must compact, older values of all keys are deleted.',
	);
	return installation.kind === 'talos'
		? manual(renderRemedy(freeSpace(''), installation))
		: manual(text, { calls: [onHost('quorum', 'alarm', 'resolve', '--unlock')] });
}

function snapshotNotes(rancher: Rancher): string[] {
	return [
		t(
			'The snapshot does not contain the server token, and cannot be restored on a new host without it. Keep a copy of {0} in a safe place outside the cluster.',
			`${rancher.dataDir}/server/token`,
		),
		t(
			'Each server also saves one every 12 hours, and keeps five. `etcd-snapshot-schedule-cron` and `etcd-snapshot-retention` in {0} change that.',
			configFileOf(rancher),
		),
	];
}

function clusterApi(): Advice[] {
	return [
		{
			title: t('Before manual changes'),
			command: pause(true),
			reason: t(
				'The control plane controller adds and removes etcd members automatically. It can revert manual changes or conflict with them.',
			),
		},
		{
			title: t('Remove or replace a member'),
			command: 'kubectl annotate machine MACHINE -n NAMESPACE cluster.x-k8s.io/remediate-machine=""',
			reason: t(
				'The controller checks the quorum, transfers leadership, removes the member and creates a new Machine. A MachineHealthCheck must select the Machine, and the cluster must not be paused.',
			),
		},
		{
			title: t('Raise the space quota'),
			command: `kubectl patch kubeadmcontrolplanes.v1beta1.controlplane.cluster.x-k8s.io NAME -n NAMESPACE --type merge -p '{"spec":{"kubeadmConfigSpec":{"clusterConfiguration":{"etcd":{"local":{"extraArgs":{"quota-backend-bytes":"8589934592"}}}}}}}'`,
			reason: t(
				'This rolls out new Machines (v1beta1; in v1beta2, extraArgs is a list). A manifest that you change on a node is lost when its Machine is replaced.',
			),
		},
		{
			title: t('Save a snapshot, defragment, compact'),
			command:
				'kubectl -n kube-system exec etcd-NODE -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key endpoint status',
			reason: t('The controller does not do this. Use Quorum plans with a connection to the members.'),
		},
		{
			title: t('After manual changes'),
			command: pause(false),
			reason: t('A cluster that stays paused is neither remediated nor upgraded.'),
		},
	];
}

function pause(value: boolean): string {
	const patch = `{"spec":{"paused":${value}}}`;
	return shellCommand(['kubectl', 'patch', 'cluster', 'NAME', '-n', 'NAMESPACE', '--type', 'merge', '-p', patch]);
}

// Source: Broadcom articles 440293 and 427318; README of etcd-recovery
function vks(): Advice[] {
	return [
		{
			title: t('Find the cause on the Supervisor'),
			command: 'quorum capi describe NAME --namespace NAMESPACE --context SUPERVISOR',
			reason: t(
				'A VKS cluster is a Cluster API cluster with kubeadm, and the Supervisor is its management cluster. NAMESPACE is the namespace of the Cluster on the Supervisor.',
			),
		},
		{
			title: t('Diagnose the VKS cluster and its etcd'),
			command: 'quorum diagnose --context SUPERVISOR --workload NAMESPACE/NAME --route exec',
			reason: t('This needs the API server of the VKS cluster, and permission to read the Secret NAME-kubeconfig.'),
		},
		{
			title: t('Log in to a node'),
			command: [
				`(umask 077; kubectl --context SUPERVISOR -n NAMESPACE get secret NAME-ssh -o 'jsonpath={.data.ssh-privatekey}' | base64 -d > KEY_FILE)`,
				'ssh -i KEY_FILE vmware-system-user@NODE_ADDRESS',
			].join('\n'),
			reason: t(
				'This user can use sudo. Its password is in the Secret NAME-ssh-password, under ssh-passwordkey (Broadcom article 440293).',
			),
		},
		{
			title: t('Before manual changes'),
			command: pause(true),
			reason: t(
				'Run this on the Supervisor before a recovery. Otherwise, its controllers can replace the Machines that you repair.',
			),
		},
		{
			title: t('Recover from quorum loss'),
			command: 'quorum recover run --hosts hosts.json --dry-run',
			reason: t(
				'This compares the data of the control plane nodes and prints the steps, with what would be lost. In hosts.json, name each node with the user and key from above.',
			),
		},
		{
			title: t('After manual changes'),
			command: pause(false),
			reason: t('A cluster that stays paused is neither remediated nor upgraded.'),
		},
		{
			title: t('A Machine stays in Deleting after a repair'),
			command: 'kubectl --context SUPERVISOR -n NAMESPACE get machines',
			reason: t(
				'If the controller reports "cluster has fewer than 2 control plane nodes; removing an etcd member is not supported", follow Broadcom article 427318.',
			),
		},
		{
			title: t('The Supervisor itself'),
			command: 'quorum diagnose --context SUPERVISOR',
			reason: t(
				'This only reads, and lists what your permissions hide as not checked. Users of a namespace cannot reach the etcd of the Supervisor. This guide has no steps that change it.',
			),
		},
	];
}
