import { workspace } from 'vscode';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ChangeTarget } from '../../operations/changes/request.ts';
import { hostSecretsOf } from '../../operations/changes/route.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { askHosts, readKnownHosts } from '../nodes/ask-hosts.ts';
import { readNodeChoice } from '../nodes/node-hosts.ts';
import { sourceOfNodes } from '../nodes/node-source.ts';
import { rememberedHosts } from '../nodes/remembered-hosts.ts';
import { thisMachineKey } from '../nodes/this-machine.ts';
import { accessToHosts } from '../operations/host-access.ts';
import type { Walk } from '../operations/walk-plan.ts';
import { readRunSettings } from '../settings.ts';
import { diagnoseChanged } from './diagnose-changed.ts';

export interface FoundTarget {
	readonly target: ChangeTarget;
	/** What a plan for the target needs to run. */
	readonly access: Omit<Walk, 'plan'>;
}

/** Finds the hosts of a connection or a context. Undefined if the user cancels. */
export type ChooseHosts = (cluster: Cluster) => Promise<NodeChoice | undefined>;

/**
 * The ways in which Quorum may change a cluster of the sidebar. It connects to nothing, and asks for hosts only if they are
 * needed and not known. Undefined if the user cancels.
 */
export async function findChangeTarget(
	app: App,
	key: string,
	needsHosts: boolean,
	chooseHosts?: ChooseHosts,
): Promise<FoundTarget | undefined> {
	const cluster = await app.clusters.find(key);
	if (!cluster || !isLive(cluster)) {
		throw new ExpectedError(t('Quorum changes only a live cluster. Diagnose it first.'));
	}
	const { access: way } = cluster;
	const entry = way.kind === 'context' ? way.entry : undefined;
	// The file of a workload cluster is the kubeconfig of its management cluster.
	const through = entry?.workload ? undefined : entry?.choice;
	if (entry && !through && !needsHosts) {
		throw new ExpectedError(t('Add the kubeconfig of this workload cluster, and run the plan on its context.'));
	}
	const usesHosts = needsHosts || !through;
	const nodes = usesHosts ? await findNodes(app, cluster, chooseHosts) : undefined;
	if (usesHosts && !nodes) {
		return undefined;
	}
	const hostSecrets = hostSecretsOf({ ...(nodes && { nodes }) });
	Object.values(hostSecrets).forEach(secrets => Object.values(secrets).forEach(secret => app.log.hide(secret)));
	const name = way.kind === 'report' ? '' : (entry?.context.name ?? cluster.name);
	const own = { key, name: name || cluster.name, ...(entry && { entry }) };
	const access = await accessToHosts(app, way.kind === 'connection' ? { ...own, saved: way.saved } : own, hostSecrets);
	return {
		target: {
			name,
			isProduction: access.runner.connection.isProduction ?? false,
			timeoutMs: readRunSettings().timeoutMs,
			...(nodes && { nodes }),
			...(through && {
				through: { context: through.context, ...(through.file !== undefined && { file: through.file }) },
			}),
		},
		access: { ...access, diagnose: () => diagnoseChanged(app, cluster, nodes) },
	};
}

function isLive({ access }: Cluster): boolean {
	return access.kind === 'report' ? access.source.kind === 'nodes' : ['connection', 'context'].includes(access.kind);
}

async function findNodes(app: App, cluster: Cluster, chooseHosts?: ChooseHosts): Promise<NodeChoice | undefined> {
	if (!workspace.isTrusted) {
		throw new ExpectedError(t('Changing a node starts programs. Trust this workspace, or open an empty window.'), {
			next: 'trust-workspace',
		});
	}
	if (cluster.key === thisMachineKey) {
		return { kind: 'local' };
	}
	if (cluster.access.kind === 'report') {
		return findNodesOfReport(app, cluster);
	}
	return chooseHosts ? chooseHosts(cluster) : ((await readKnownHosts(app, cluster.key)) ?? askHosts(app, cluster));
}

/** Only the hosts of the last report without a cluster are remembered, and they can be those of another report. */
async function findNodesOfReport(app: App, { key, name }: Cluster): Promise<NodeChoice | undefined> {
	const text = rememberedHosts(app.workspaceState, undefined);
	const known =
		text === undefined ? undefined : await readNodeChoice(text, workspace.workspaceFolders?.[0]?.uri.fsPath);
	const choice = known && sourceOfNodes(known).key === key ? known : await askHosts(app, undefined);
	if (choice && sourceOfNodes(choice).key !== key) {
		throw new ExpectedError(t('This report is about other hosts: {0}. No changes were made.', name));
	}
	return choice;
}
