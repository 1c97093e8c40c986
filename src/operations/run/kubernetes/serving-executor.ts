import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { sleep } from '../../../base/node/wait.ts';
import { ApiError } from '../../../kubernetes/client/api-client.ts';
import { conditionOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { ServingAction } from '../../rollout/serving-step.ts';
import { findObjection, listServingRequests, requestKind } from '../rollout/serving-request.ts';
import { openRoute } from './api-route.ts';
import { confirmAccess } from './executor.ts';

type Access = Awaited<ReturnType<typeof confirmAccess>>;

const pauseMs = 1000;
/** The wait ends before the time limit of its step, so that it can say what was missing. */
const shareOfStep = 0.8;

/** Approves one verified request of a kubelet, and tests that kubelet through the API server. Only the plan runner may use it. */
export function servingExecutor(
	hosts: readonly SshHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
): Pick<Executor<ServingAction, never>, 'act'> {
	const logins = hosts.map(ssh => ({ ssh, secrets: secrets[ssh.name] }));
	const act = async (action: ServingAction, run: StepRun): Promise<string> => {
		const cluster = await openRoute(action.route, logins, run.deadline);
		try {
			return await awaitCertificate(action, await confirmAccess(cluster, action.route.clusterId, run.deadline), run);
		} finally {
			cluster.close();
		}
	};
	return { act };
}

/** A kubelet that still has a certificate from the cluster makes no request, and a controller can approve one first. */
async function awaitCertificate(action: ServingAction, access: Access, run: StepRun): Promise<string> {
	const { node, earlier } = action;
	const end = Date.now() + run.timeoutMs * shareOfStep;
	const reported: string[] = [];
	for (;;) {
		const failure = await testKubelet(node, access);
		if (failure === undefined) {
			return [...reported, t('The API server reaches the kubelet on {0}.', node)].join(' ');
		}
		const request = (await listServingRequests(node, access.live)).findLast(
			({ metadata }) => !earlier.includes(metadata.name),
		);
		if (request && reported.length === 0 && isPending(request) && (await approve(request, action, access))) {
			reported.push(t('Approved the request {0}.', request.metadata.name));
		}
		const status = describeWait(node, request, failure);
		if (Date.now() >= end || run.cancelled.aborted) {
			throw new ExpectedError(status);
		}
		run.tell(status);
		await sleep(pauseMs, run.cancelled);
	}
}

/** The error of the API server, on the same path as `kubectl logs`. */
async function testKubelet(node: string, { send }: Access): Promise<string | undefined> {
	try {
		await send({ verb: 'GET', path: `/api/v1/nodes/${encodeURIComponent(node)}/proxy/healthz` });
		return undefined;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message;
		}
		throw error;
	}
}

function isPending(request: KubeObject): boolean {
	return ['Approved', 'Denied', 'Failed'].every(type => !conditionOf(request, type));
}

/** False if the request has changed since it was read. Throws `ExpectedError` if it is not the one that the plan has shown. */
async function approve(request: KubeObject, action: ServingAction, { live, send }: Access): Promise<boolean> {
	const { name } = request.metadata;
	const resourceVersion = textOf(request, 'metadata', 'resourceVersion');
	const objection = await findObjection(request, action);
	if (objection !== undefined) {
		throw new ExpectedError(t('The request {0} of {1} was not approved. {2}', name, action.node, objection));
	}
	const conditions = [{ type: 'Approved', status: 'True', reason: 'QuorumApprove' }];
	try {
		await send({
			verb: 'PATCH',
			path: `${await live.locate({ ...requestKind, name })}/approval`,
			contentType: 'application/merge-patch+json',
			body: JSON.stringify({ metadata: { resourceVersion }, status: { conditions } }),
		});
		return true;
	} catch (error) {
		if (error instanceof ApiError && error.status === 409) {
			return false;
		}
		throw error;
	}
}

function describeWait(node: string, request: KubeObject | undefined, failure: string): string {
	const unreachable = t('The API server does not reach the kubelet on {0}: {1}', node, failure);
	if (!request) {
		return `${t('The kubelet on {0} has made no request for a serving certificate.', node)} ${unreachable}`;
	}
	const { name } = request.metadata;
	const refusal = conditionOf(request, 'Denied') ?? conditionOf(request, 'Failed');
	if (refusal) {
		return t('The request {0} was denied or has failed: {1}', name, refusal.message ?? refusal.reason ?? '');
	}
	return textOf(request, 'status', 'certificate') === undefined
		? t('The request {0} is not signed yet. The controller manager needs the key of the CA for that.', name)
		: unreachable;
}
