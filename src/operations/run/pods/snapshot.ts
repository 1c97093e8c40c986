import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { folderOf } from '../../../base/host-paths.ts';
import { t } from '../../../base/localize.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { Json } from '../../../etcd/import/json.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { StepRun } from '../../executor.ts';
import { spaceForSnapshot, type NodeFile } from '../../maintenance/node-snapshot.ts';
import { change } from './changing-calls.ts';
import type { PodClient } from './pod-client.ts';

type FileState =
	| { readonly state: 'valid'; readonly status: Json }
	| { readonly state: 'missing' | 'no-reader' }
	| { readonly state: 'invalid'; readonly reason: string };

/**
 * etcdctl would replace an existing file. The name has the millisecond of the plan, so only an earlier attempt of this step
 * can have created one. etcdctl gives a file its name only when it is complete.
 */
export async function saveOnNode(client: PodClient, file: NodeFile, run: StepRun): Promise<string> {
	const exists = async (path: string) =>
		['valid', 'invalid'].includes((await readState(client, { ...file, path }, run)).state);
	if (await exists(`${file.path}.part`)) {
		throw new ExpectedError(
			t(
				'An earlier attempt still writes {0} on node {1}, or has left it there. Wait, or delete that file.',
				`${file.hostPath}.part`,
				file.node,
			),
		);
	}
	if (await exists(file.path)) {
		return t('{0} exists on node {1}, and was not replaced.', file.hostPath, file.node);
	}
	const space = file.isSpaceChecked ? [] : await checkFreeSpace(client, file);
	await change(client, ['snapshot', 'save', file.path], run);
	return [t('Saved {0} on node {1}.', file.hostPath, file.node), ...space].join(' ');
}

/**
 * The kubelet reports only its own disk, which kubeadm shares with etcd by default. Nothing shows whether it does here, so enough
 * space there does not replace the manual step. Throws if there is too little, and returns a sentence if it is unknown.
 */
async function checkFreeSpace(client: PodClient, { node, hostPath }: NodeFile): Promise<string[]> {
	const neededBytes = spaceForSnapshot(await client.call(calls.status));
	let freeBytes: number;
	try {
		freeBytes = await client.readFreeBytes();
	} catch (error) {
		if (error instanceof ExpectedError) {
			return [t('Could not read the free space on node {0}: {1}', node, error.message)];
		}
		throw error;
	}
	if (freeBytes < neededBytes) {
		throw new ExpectedError(
			t(
				'No snapshot was saved, because it could fill the disk of etcd. The kubelet of {0} reports {1} free, and {2} is needed. Free space there, and resume the plan. If {3} is on another disk with enough space, run the command of this step yourself, and then resume the plan.',
				node,
				formatBytes(freeBytes),
				formatBytes(neededBytes),
				folderOf(hostPath),
			),
		);
	}
	return [];
}

/** Checks each page of the file. Its SHA-256 is checked only by a restore, or by Quorum on a copy. */
export async function verifyOnNode(client: PodClient, file: NodeFile, run: StepRun): Promise<string> {
	const found = await readState(client, file, run);
	switch (found.state) {
		case 'valid':
			return t(
				'The structure is valid: {0}, revision {1}. The checksum cannot be verified in the pod.',
				formatBytes(found.status.number('totalSize')),
				found.status.number('revision'),
			);
		case 'no-reader':
			return t('Not verified, because the pod has no {0}.', file.reader);
		case 'missing':
			throw new ExpectedError(t('{0} does not exist on node {1}. Create a new plan.', file.hostPath, file.node));
		case 'invalid':
			throw new ExpectedError(t('Could not verify {0} on node {1}: {2}', file.hostPath, file.node, found.reason));
	}
}

/** containerd reports this instead of an exit code, and CRI-O as output. */
const noProgram = /executable file .*not found/;

/** The image of etcd has no other program that can test for a file. */
async function readState(client: PodClient, { reader, path }: NodeFile, { timeoutMs }: StepRun): Promise<FileState> {
	try {
		const argv = [reader, 'snapshot', 'status', path, '--write-out=json'];
		const { stdout, stderr, exitCode } = await client.run(argv, timeoutMs);
		if (exitCode === 0) {
			return { state: 'valid', status: Json.parse(stdout) };
		}
		if (noProgram.test(stderr)) {
			return { state: 'no-reader' };
		}
		const reason = /^(?:Error|panic): .*/m.exec(stderr)?.[0] ?? stderr.trim();
		return reason.includes(`${path}: no such file`)
			? { state: 'missing' }
			: { state: 'invalid', reason: wholeMessage(reason) };
	} catch (error) {
		if (error instanceof ProbeError && noProgram.test(error.message)) {
			return { state: 'no-reader' };
		}
		throw error;
	}
}
