import { ExpectedError } from '../../../base/errors.ts';
import { canonicalHost } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import type { Machine } from '../../../host/analysis/machine.ts';
import { kubectl } from '../../../model/action.ts';
import { itemsOf, textOf } from '../../../model/kubernetes.ts';
import { printCalls } from '../../changes/object-plan.ts';
import type { ApiRoute } from '../../changes/object-step.ts';
import type { ChangeContext, PreparedChanges, Trial } from '../../changes/request.ts';
import type { Step } from '../../plan.ts';
import type { MergedFile } from '../../rollout/notes.ts';
import { withLiveObjects } from '../changes/prepare-objects.ts';
import type { LiveObjects } from '../kubernetes/live-objects.ts';
import { listServingRequests } from './serving-request.ts';

/** A controller manager that has just restarted signs only once it leads. The timer of the host allows for this. Quorum default. */
const approvalMs = 100_000;

const permissions = [
	{ verb: 'patch', group: 'certificates.k8s.io', resource: 'certificatesigningrequests', subresource: 'approval' },
	{ verb: 'get', resource: 'nodes', subresource: 'proxy' },
] as const;

/** Ends the trial of each node that gets `serverTLSBootstrap` with the approval of its request. Throws `ExpectedError`. */
export async function addApprovals(
	prepared: PreparedChanges,
	files: readonly MergedFile[],
	context: ChangeContext,
): Promise<PreparedChanges> {
	const machines = files
		.filter(({ changes }) => changes.some(({ key, to }) => key === 'serverTLSBootstrap' && to?.value === true))
		.map(({ machine }) => machine);
	if (machines.length === 0) {
		return prepared;
	}
	return withLiveObjects(context, async (live, route, hosts) => {
		await Promise.all(permissions.map(permission => live.demand(permission)));
		const approvals = await Promise.all(machines.map(machine => planApproval(machine, live, route)));
		const warnings = approvals.flatMap(each => each.warnings);
		const addStep = ({ steps, keep }: Trial): Trial => {
			const own = approvals.filter(({ host }) =>
				steps.some(({ action }) => action.kind === 'node' && action.work.name === host),
			);
			return { steps: [...steps, ...own.map(({ step }) => step)], keep };
		};
		const note = t(
			'Kubernetes does not approve requests for serving certificates. Approve those of new nodes, and those for a renewal, yourself or with a controller. Otherwise, kubectl logs and exec fail for that node.',
		);
		return {
			...prepared,
			trials: prepared.trials.map(addStep),
			hosts: [...hosts, ...prepared.hosts],
			notes: [note, ...prepared.notes],
			warnings: [...(prepared.warnings ?? []), ...warnings],
			lowersSecurity: prepared.lowersSecurity === true || warnings.length > 0,
		};
	});
}

interface Approval {
	readonly host: string;
	readonly step: Step;
	readonly warnings: readonly string[];
}

/** A kubelet asks for the addresses of its Node. It has written them itself, so they are compared with the host. */
async function planApproval({ name: host, state }: Machine, live: LiveObjects, route: ApiRoute): Promise<Approval> {
	const node = state.nodeName ?? state.hostname;
	const addresses = itemsOf(await live.read({ apiVersion: 'v1', kind: 'Node', name: node }), 'status', 'addresses');
	const names = [...new Set(addresses.flatMap(each => textOf(each, 'address') ?? []).map(canonicalHost))];
	if (names.length === 0) {
		throw new ExpectedError(t('The Node {0} has no address, so its kubelet cannot ask for a certificate.', node));
	}
	const own = [node, state.hostname, ...state.addresses].map(canonicalHost);
	const foreign = names.filter(name => !own.includes(name));
	const earlier = (await listServingRequests(node, live)).map(({ metadata }) => metadata.name);
	const calls = [
		kubectl('get', 'csr'),
		kubectl('describe', 'csr', 'REQUEST'),
		kubectl('certificate', 'approve', 'REQUEST'),
		kubectl('get', `--raw=/api/v1/nodes/${node}/proxy/healthz`),
	];
	const step: Step = {
		id: `approve-${host}`,
		title: t('Approve the serving certificate of the kubelet on {0} for {1}, and test it', host, allNamesOf(names)),
		action: { kind: 'serving-certificate', route, node, names, earlier },
		command: [
			`# ${t('REQUEST is the newest request of {0}. Approve it only if it has no other names.', `system:node:${node}`)}`,
			...calls.map(call => printCalls([call], route)),
		].join('\n'),
		canRepeat: true,
		timeoutMs: approvalMs,
	};
	const warning = t(
		'The certificate of the kubelet on {0} would be valid for {1}, which the host does not have. Check that it belongs to this node, as the public address of a cloud instance does.',
		host,
		allNamesOf(foreign),
	);
	return { host, step, warnings: foreign.length > 0 ? [warning] : [] };
}
