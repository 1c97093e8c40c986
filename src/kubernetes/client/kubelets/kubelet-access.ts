import { ExpectedError } from '../../../base/errors.ts';
import { patientTimeout } from '../../../base/node/patient-timeout.ts';
import { isObject } from '../../../base/shapes.ts';
import { readKubeletAccess } from '../../../config/analysis/open-access.ts';
import type { Facts } from '../../../model/facts.ts';
import { conditionOf, type KubeObject, type Listing } from '../../../model/kubernetes.ts';
import { isRenewedWithin } from '../../analysis/leases.ts';
import { isReady } from '../../analysis/nodes.ts';
import { staleLeaseMs } from '../../analysis/wanted-logs.ts';
import type { ApiClient } from '../api-client.ts';
import { apiCalls } from '../calls.ts';
import { isAllowed } from '../reviews.ts';
import { readKubeletConfig, readKubeletDisks } from './kubelet-answers.ts';

/** Quorum defaults. A kubelet that does not respond must not delay the diagnosis. */
const mostKubelets = 24;
const kubeletMs = 2000;

/**
 * The settings of running kubelets: those under DiskPressure, and some from all parts of the list of nodes. One that cannot be read is left out.
 * Quorum never asks for the permission that this needs: `get nodes/proxy` also runs commands in pods.
 */
export async function readKubeletAccesses(
	client: ApiClient,
	nodes: Listing,
	leases: Listing,
	runSignal: AbortSignal,
): Promise<Facts['kubeletAccess']> {
	const renewing = new Set(
		leases.objects
			.filter(lease => lease.metadata.namespace === 'kube-node-lease')
			.filter(lease => isRenewedWithin(leases, lease, Date.now(), staleLeaseMs))
			.map(({ metadata }) => metadata.name),
	);
	const running = nodes.objects.filter(node => isReady(node) && renewing.has(node.metadata.name));
	const step = Math.ceil(running.length / mostKubelets);
	const signal = AbortSignal.any([runSignal, patientTimeout(kubeletMs)]);
	const orNone = (error: unknown): undefined => {
		if (!runSignal.aborted && (signal.aborted || error instanceof ExpectedError)) {
			return undefined;
		}
		throw error;
	};
	// Denied requests for this resource would alarm whoever reads the audit log.
	const review = { verb: 'get', resource: 'nodes', subresource: 'proxy' } as const;
	if (running.length === 0 || !(await isAllowed(client, review, signal).catch(orNone))) {
		return [];
	}
	const isPressed = (node: KubeObject): boolean => conditionOf(node, 'DiskPressure')?.status === 'True';
	const chosen = new Set([...running.filter(isPressed), ...running.filter((_node, index) => index % step === 0)]);
	const reads = [...chosen].slice(0, mostKubelets).map(async (node): Promise<Facts['kubeletAccess']> => {
		const { name } = node.metadata;
		const [body, summary] = await Promise.all([
			client.json(apiCalls.kubeletConfig(name), signal).catch(orNone),
			// The summary has all pods of the node.
			isPressed(node) ? client.json(apiCalls.kubeletStats(name), signal).catch(orNone) : undefined,
		]);
		const config = isObject(body) ? body['kubeletconfig'] : undefined;
		const disks = readKubeletDisks(summary);
		return isObject(config)
			? [
					{
						node: name,
						settings: readKubeletAccess(config),
						config: readKubeletConfig(config),
						...(disks.length > 0 && { disks }),
					},
				]
			: [];
	});
	return (await Promise.all(reads)).flat();
}
