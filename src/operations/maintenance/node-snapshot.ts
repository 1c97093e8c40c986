import { formatBytes, MiB } from '../../base/bytes.ts';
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
	const { node, hostPath } = placeSnapshot(state, member).file;
	return [
		t(
			'The snapshot cannot be copied out of the pod. It stays on node {0} as {1}, on the disk of etcd, and contains all secrets.',
			node,
			hostPath,
		),
	];
}

export function nodeSnapshotSteps(state: ClusterState, member: LiveMember, timeoutMs: number): Step[] {
	const { pod, file } = placeSnapshot(state, member);
	const target = { kind: 'etcd', endpoint: member.endpoint, memberId: member.id } as const;
	return [
		freeSpaceStep(member, pod, file),
		{
			id: 'snapshot',
			title: t('Save the database of {0}', nameOrId(member)),
			action: { ...target, call: { name: 'snapshot-on-node', ...file } },
			command: etcdctl(state, member.endpoint, 'snapshot', 'save', file.path),
			undo: t('Delete {0} on node {1}.', file.hostPath, file.node),
			canRepeat: true,
			timeoutMs,
		},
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
	return steps
		.flatMap(({ action }) => (action.kind === 'etcd' && action.call.name === 'snapshot-on-node' ? [action.call] : []))
		.map(({ node, hostPath }) => ({
			kind: 'manual',
			text: t(
				'The snapshot is {0} on node {1}. Move it to another machine, because it takes space from etcd and is lost with the node.',
				hostPath,
				node,
			),
		}));
}
