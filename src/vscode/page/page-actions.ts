import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { findFirstTask } from '../../report/page/cards.ts';
import type { PageAction } from '../../report/page/links.ts';
import type { App } from '../app.ts';
import type { Cluster, ClusterState } from '../clusters/cluster.ts';
import { needsSignIn } from '../clusters/name-fault.ts';
import { findNextRepair } from '../findings/card-actions.ts';
import { placeLinkOf } from '../findings/finding-place.ts';
import { findAccessAction } from '../kubernetes/etcd-access-part.ts';
import { needsNodes, offersNodes } from '../nodes/unresponsive.ts';
import { takesRollouts } from '../rollout/takes-rollouts.ts';
import { commandLink, missingObjects, onlyLogin, pageCommands, withKnownHosts } from './command-link.ts';
import { isLocalClusterStopped, isManagedCluster } from '../../procedures/find-place.ts';

/** The buttons below the headline. The first is the main one: the fix, else the access that would tell more. */
export function listPageActions(app: App, cluster: Cluster, state: ClusterState): PageAction[] {
	const [main, ...others] = listNextSteps(app, cluster, state).filter(each => each !== false && each !== undefined);
	return [
		...(main ? [{ ...main, isMain: true }] : []),
		...others,
		...listOtherActions(app, cluster, state).filter(each => each !== false && each !== undefined),
	];
}

type Offers = (PageAction | false | undefined)[];

function listNextSteps(app: App, { key, access }: Cluster, state: ClusterState): Offers {
	const { shown, diagnosis, facts, course } = state;
	const action = (label: string, command: string): PageAction => ({ label, href: commandLink(command, key) });
	const kind = access.kind === 'report' ? access.source.kind : access.kind;
	const isFile = ['bundle', 'backup', 'recording', 'import'].includes(kind);
	const task = shown && findFirstTask(explain(shown.report), course);
	const hasReason =
		task && 'cause' in task && task.certainty !== 'open' && task.anchor?.kind === 'flag' && task.impact !== 'writes';
	const line = task && (isFile || hasReason) && placeLinkOf(shown, task);
	const canDiagnose = access.kind === 'report' ? kind === 'statefulset' : !(kind === 'bundle' && diagnosis);
	const again = { label: t('Diagnose Again'), href: commandLink(pageCommands.diagnose, key, withKnownHosts) };
	const diagnose = canDiagnose && (diagnosis ? again : action(t('Diagnose etcd'), pageCommands.diagnose));
	const deeper =
		access.kind === 'context' && (diagnosis ?? task) && findAccessAction(app.globalState, access.entry, facts);
	const nodes = offersNodes(app, key) && action(t('Check the Nodes…'), pageCommands.checkNodes);
	const isOnNode = task && needsNodes(shown, 'cause' in task ? task.findings : [task]);
	const signIn = { label: t('Sign In…'), href: commandLink(pageCommands.editConnection, key, onlyLogin) };
	const lacksLogin = kind === 'connection' && shown && needsSignIn(shown.report);
	const repeat = kind === 'nodes' ? action(t('Diagnose Again'), pageCommands.checkNodes) : diagnose;
	// Access to etcd tells nothing more about an application.
	const isOfApplication = task && 'cause' in task && task.layer === 'workloads';
	return [
		lacksLogin ? signIn : (findNextRepair(state) ?? (line && { ...line, label: t('Go to the Line') })),
		...(isOnNode ? [nodes, deeper, repeat] : isOfApplication ? [repeat, deeper, nodes] : [deeper, nodes, repeat]),
	];
}

function listOtherActions({ session }: App, { key, access }: Cluster, state: ClusterState): Offers {
	const { kind } = access;
	const { diagnosis, facts, isConnected, isDiagnosing, problem } = state;
	const action = (label: string, command: string): PageAction => ({ label, href: commandLink(command, key) });
	const isRunning = kind === 'connection' || kind === 'context';
	const isManaged = isManagedCluster(facts);
	const isEditable = access.kind === 'context' && !access.entry.workload && takesRollouts(facts) === true;
	return [
		isRunning && !isDiagnosing && (!isConnected || problem !== undefined) && action(t('Connect'), pageCommands.connect),
		isRunning && !isManaged && !isLocalClusterStopped(facts) && action(t('Run Maintenance…'), pageCommands.maintain),
		kind === 'backup' && {
			label: t('Restore Missing Objects…'),
			href: commandLink(pageCommands.restore, key, undefined, missingObjects),
		},
		diagnosis?.report.refused && action(t('Copy Missing RBAC Role'), pageCommands.copyRole),
		session.previous(key) && action(t('Compare with Previous'), pageCommands.compare),
		diagnosis && !session.early(key) && action(t('Export Report…'), pageCommands.export),
		isEditable && { ...action(t('Edit Cluster Configuration'), pageCommands.editConfiguration), isFolded: true },
		diagnosis && !session.early(key) && { ...action(t('Compare with…'), pageCommands.compareWith), isFolded: true },
		state.run && { ...action(t('Export Incident…'), pageCommands.exportIncident), isFolded: true },
	];
}
