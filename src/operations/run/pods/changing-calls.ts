import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { etcdctlError } from '../../../kubernetes/client/etcdctl-probes.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { StepRun } from '../../executor.ts';
import type { PodClient } from './pod-client.ts';

/** The stream to the pod ended without an exit code, which says nothing about the command. */
export class UnknownResult extends ExpectedError {}

/** Runs an etcdctl command that changes something, with the time limit of its step instead of etcdctl's 5 s. */
export async function change(client: PodClient, args: readonly string[], { timeoutMs }: StepRun): Promise<undefined> {
	const output = await client.etcdctl(args, timeoutMs).catch((error: unknown) => {
		throw error instanceof ProbeError
			? new UnknownResult(
					t(
						'The result is unknown, and the command may still be running. If you resume the plan, it checks the cluster first. {0}',
						error.message,
					),
				)
			: error;
	});
	if (output.exitCode !== 0) {
		throw etcdctlError(output);
	}
}
