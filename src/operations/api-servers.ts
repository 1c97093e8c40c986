import { hostOf } from '../base/hosts.ts';
import type { Step } from './plan.ts';
import type { ActHost } from './recovery/act-host.ts';
import { isAssessed, type Assessment } from './recovery/assessment.ts';
import { stopApiServersByHandStep } from './recovery/control-plane-steps.ts';
import type { LeftOut } from './recovery/force-plan.ts';
import { withApiServer } from './recovery/phases.ts';

/**
 * A step for the API servers that the plan cannot stop. Their caches would keep objects that the recovered data lacks, and miss new
 * ones at the revisions that they have seen already. `isKubernetes` is about the file to restore.
 */
export function otherApiServerSteps(
	assessments: readonly Assessment[],
	hosts: readonly ActHost[],
	left: readonly LeftOut[],
	isKubernetes = false,
): Step[] {
	const databases = assessments.filter(isAssessed).flatMap(({ disk }) => disk?.database ?? []);
	const stopped = withApiServer(hosts);
	// The step that keeps a host stopped includes its API server.
	const known = [
		...stopped.flatMap(({ ssh, clientUrl, peerUrl }) => [ssh.destination, hostOf(clientUrl), hostOf(peerUrl)]),
		...(stopped.length > 0 ? left.flatMap(({ clientUrls }) => clientUrls.map(hostOf)) : []),
	];
	const addresses = new Set(databases.flatMap(({ apiServers = [] }) => apiServers));
	const others = [...addresses].filter(address => !known.includes(address));
	const hasObjects = isKubernetes || databases.some(({ createdAt }) => createdAt !== undefined);
	return others.length > 0 || (hasObjects && stopped.length === 0) ? [stopApiServersByHandStep(others)] : [];
}
