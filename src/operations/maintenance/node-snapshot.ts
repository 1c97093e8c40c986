import { formatBytes, MiB } from '../../base/bytes.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { absolutePath, folderOf } from '../../base/host-paths.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { ActionStep } from '../../model/action.ts';
import type { Status } from '../../model/facts.ts';
import { nodeSnapshotName } from '../../model/shapes/node-snapshots.ts';
import { nameOrId, type ClusterState, type LiveMember, type MemberPod } from '../cluster-state.ts';
import type { EtcdCall } from '../etcd-call.ts';
import { etcdctl } from '../etcdctl.ts';
import { CertificateRequired, commandInPod, findPod } from '../in-pods.ts';
import type { Plan, Step } from '../plan.ts';
import { commandOn, downloadCommand, downloadId, downloadStep, removalStep, spaceOnHost } from './download-steps.ts';
import { callMs } from './parts.ts';

export type NodeFile = Omit<Extract<EtcdCall, { name: 'snapshot-on-node' }>, 'name'>;

/** Room for four more WAL files. Quorum default. */
const reserveBytes = 256 * MiB;

/** A defragmentation after the snapshot needs room for the data in use, too. */
export function spaceForSnapshot({ dbSizeBytes, dbSizeInUseBytes }: Status): number {
	return dbSizeBytes + dbSizeInUseBytes + reserveBytes;
}

/**
 * etcdctl writes a snapshot only to a file, and the image of etcd has no program that prints one. The only other volume of
 * kubeadm's pod holds the certificates. etcd keeps its own files below `member`.
 */
function placeSnapshot(state: ClusterState, member: LiveMember): { readonly pod: MemberPod; readonly file: NodeFile } {
	const pod = findPod(state, member.endpoint);
	if (!pod?.dataDir) {
		throw new CertificateRequired(
			t('The pod of {0} has no folder of its node in which a snapshot could stay.', nameOrId(member)),
		);
	}
	const name = nodeSnapshotName(state.takenAt);
	const file = {
		path: absolutePath(name, pod.dataDir.path),
		node: pod.node,
		hostPath: absolutePath(name, pod.dataDir.hostPath),
		// Images of these versions can lack etcdutl, and later versions of etcdctl cannot read a snapshot.
		reader: /^3\.[45]\./.test(member.status.version) ? 'etcdctl' : 'etcdutl',
	} as const;
	return { pod, file };
}

/** Empty if the snapshot comes to this machine. */
export function nodeSnapshotNotes(state: ClusterState, member: LiveMember): string[] {
	if (!state.exec) {
		return [];
	}
	const { pod, file } = placeSnapshot(state, member);
	const { node, hostPath } = file;
	if (pod.host) {
		return [
			t(
				'The snapshot is saved on node {0} as {1}, and downloaded with SSH. It is deleted on the node only after the copy is verified.',
				node,
				hostPath,
			),
		];
	}
	const { sshProblems } = state.exec;
	return [
		t(
			'The snapshot cannot be copied out of the pod. It stays on node {0} as {1}, on the disk of etcd, and contains all secrets.',
			node,
			hostPath,
		),
		sshProblems
			? [t('None of the given hosts could be used as node {0}.', node), ...sshProblems].join(' ')
			: forFrontEnd({
					commandLine: t('To download it instead, add `--ssh {0}`.', node),
					editor: t('To download it instead, first name the hosts of the cluster with Check the Nodes.'),
				}),
	];
}

/** Whether the snapshot of this member cannot come to this machine. */
export function staysOnNode(state: ClusterState, { endpoint }: LiveMember): boolean {
	return state.exec !== undefined && findPod(state, endpoint)?.host === undefined;
}

/** With SSH, the snapshot is downloaded to `path`, where `verify` checks it. */
export function nodeSnapshotSteps(state: ClusterState, member: LiveMember, path: string, verify: Step): Step[] {
	const { pod, file } = placeSnapshot(state, member);
	const { timeoutMs } = verify;
	const target = { kind: 'etcd', endpoint: member.endpoint, memberId: member.id } as const;
	const save: Step = {
		id: 'snapshot',
		title: t('Save the database of {0}', nameOrId(member)),
		action: { ...target, call: { name: 'snapshot-on-node', ...file, ...(pod.host && { isSpaceChecked: true }) } },
		command: etcdctl(state, member.endpoint, 'snapshot', 'save', file.path),
		undo: t('Delete {0} on node {1}.', file.hostPath, file.node),
		canRepeat: true,
		timeoutMs,
	};
	if (pod.host) {
		return [
			{ ...save, precheck: spaceOnHost(pod.host, file.hostPath, spaceForSnapshot(member.status)) },
			downloadStep(pod.host, file.hostPath, path, member.status.dbSizeBytes),
			verify,
			removalStep(pod.host, file.hostPath, path),
		];
	}
	return [
		freeSpaceStep(member, pod, file),
		save,
		{
			id: 'verify-snapshot',
			title: t('Verify the snapshot on node {0}', file.node),
			action: { ...target, call: { name: 'verify-on-node', ...file } },
			command: commandInPod(pod, [file.reader, 'snapshot', 'status', file.path]),
			canRepeat: true,
			timeoutMs,
		},
	];
}

/** A manual step, because Kubernetes does not report the free space of a hostPath volume. */
function freeSpaceStep({ status }: LiveMember, { kubectl }: MemberPod, { node, hostPath }: NodeFile): Step {
	const needed = formatBytes(spaceForSnapshot(status));
	const folder = folderOf(hostPath);
	const summary = shellCommand([...kubectl, 'get', `--raw=/api/v1/nodes/${node}/proxy/stats/summary`]);
	return {
		id: 'check-free-space',
		title: t('Check that {0} on node {1} has {2} free', folder, node, needed),
		action: {
			kind: 'manual',
			host: node,
			instructions: [
				t('Quorum cannot read the free space there, and etcd stops if its disk is full. Run the command on the node.'),
				t(
					'If etcd has no disk of its own, you can also read `node.fs.availableBytes` in the output of `{0}`.',
					summary,
				),
			],
		},
		command: shellCommand(['df', '-h', folder]),
		canRepeat: true,
		timeoutMs: callMs,
	};
}

export function stepsForNodeSnapshots({ steps }: Plan): ActionStep[] {
	if (steps.some(({ id }) => id === downloadId)) {
		return [];
	}
	return steps.flatMap(({ action }) =>
		action.kind === 'etcd' && action.call.name === 'snapshot-on-node' ? moveByHand(action.call) : [],
	);
}

function moveByHand({ node, hostPath }: NodeFile): ActionStep[] {
	const host = { name: node, destination: node, sudo: true };
	const copy = hostPath.slice(hostPath.lastIndexOf('/') + 1);
	return [
		{
			kind: 'manual',
			text: t(
				'The snapshot is {0} on node {1}. Move it to another machine, because it takes space from etcd and is lost with the node.',
				hostPath,
				node,
			),
			commands: [downloadCommand(host, hostPath, copy), shellCommand(['quorum', 'inspect', copy, 'check'])],
		},
		{
			kind: 'manual',
			text: t('Only if the copy has the right SHA-256 checksum and no problems, delete the file on the node.'),
			commands: [commandOn(host, ['rm', hostPath])],
		},
	];
}
