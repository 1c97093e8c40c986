import { window, type InputBoxOptions, type QuickPickItem } from 'vscode';
import { parseBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import type { Plan } from '../../operations/plan.ts';
import type { WorkspaceFile } from '../files/manifest-files.ts';
import type { Need } from './applies-now.ts';

/** Finds the files of the workspace that belong to the cluster. */
type FindFiles = () => Promise<readonly WorkspaceFile[]>;

/** An operation; `plan` prompts for missing options. `undefined` if the user cancels. */
export interface Operation extends QuickPickItem {
	/** Tells the gate in advance which plan comes, so that the members calculate no hash that it does not need. */
	readonly planKind?: string;
	/** With it, Quorum logs in to the user's hosts, to download a snapshot that can only be saved on a node. */
	readonly savesSnapshot?: boolean | undefined;
	readonly needs?: Need;
	plan(state: ClusterState, findFiles: FindFiles): Promise<Plan | undefined>;
}

/** Operations on the whole cluster. Their plans are loaded on first use. */
export function clusterOperations(): Operation[] {
	return [
		{ label: t('Save a snapshot'), savesSnapshot: true, plan: state => planSnapshot(state) },
		{ label: t('Defragment all members'), planKind: 'defragment', plan: state => defragment(state) },
		{ label: t('Compact'), plan: planCompaction },
		{ label: t('Free space'), savesSnapshot: true, plan: resolveNospace },
		{ label: t('Disarm an alarm'), needs: 'alarm', plan: disarm },
		{ label: t('Add a member'), plan: addMember },
		{
			label: t('Transfer leadership'),
			needs: 'other-voter',
			planKind: 'move-leader',
			plan: state => moveLeader(state),
		},
		{ label: t('Cancel downgrade'), needs: 'downgrade', planKind: 'downgrade-cancel', plan: cancelDowngrade },
	];
}

export async function planSnapshot(state: ClusterState, member?: string): Promise<Plan> {
	const { snapshotPlan } = await import('../../operations/maintenance/snapshot.ts');
	const { newSnapshotPath } = await import('../../operations/run/maintenance.ts');
	return snapshotPlan(state, { path: newSnapshotPath(state), ...(member !== undefined && { member }) });
}

export async function defragment(state: ClusterState, members: readonly string[] = []): Promise<Plan> {
	const { defragmentPlan } = await import('../../operations/maintenance/defragment.ts');
	return defragmentPlan(state, members);
}

export async function planCompaction(state: ClusterState): Promise<Plan | undefined> {
	const { compactPlan, newestRevision } = await import('../../operations/maintenance/compact.ts');
	const newest = newestRevision(state);
	const text = await askText({
		title: t('Compact'),
		prompt: t('Revision to compact to. The latest revision is {0}.', newest),
		value: String(newest),
		validateInput: typed => (/^\d+$/.test(typed) ? undefined : t('The value must be 0 or a positive integer.')),
	});
	return text === undefined ? undefined : compactPlan(state, Number(text));
}

/** The page of the plan opens at the same time, and can take the focus. */
async function askText(options: InputBoxOptions): Promise<string | undefined> {
	return window.showInputBox({ ...options, ignoreFocusOut: true });
}

/** Asks for a new quota only if nothing else helps. Shows where workspace files set it. */
export async function resolveNospace(state: ClusterState, findFiles: FindFiles): Promise<Plan | undefined> {
	const { isQuotaTheWay, nospacePlan } = await import('../../operations/maintenance/alarms.ts');
	const { newSnapshotPath, quotaPlaces } = await import('../../operations/run/maintenance.ts');
	const text = isQuotaTheWay(state)
		? await askText({
				title: t('Free space'),
				prompt: t('New space quota, such as 8GiB. Leave empty to keep the current quota.'),
				validateInput: typed =>
					typed === '' || parseBytes(typed) !== undefined ? undefined : t('Use a size such as 8GiB or 8589934592.'),
			})
		: '';
	if (text === undefined) {
		return undefined;
	}
	const quotaBytes = parseBytes(text);
	return nospacePlan(state, {
		isEarly: true,
		snapshotPath: newSnapshotPath(state),
		placeOf: quotaPlaces(await findFiles()),
		...(quotaBytes !== undefined && { quotaBytes }),
	});
}

export async function disarm(state: ClusterState): Promise<Plan | undefined> {
	const { disarmPlan } = await import('../../operations/maintenance/alarms.ts');
	const kinds = [...new Set(state.alarms.map(({ alarm }) => alarm))];
	const alarm = kinds.length > 1 ? await pick(kinds) : (kinds[0] ?? 'NOSPACE');
	return alarm === undefined ? undefined : disarmPlan(state, alarm);
}

async function pick<T extends string>(texts: readonly T[]): Promise<T | undefined> {
	const items = texts.map(label => ({ label }));
	return (await window.showQuickPick(items, { ignoreFocusOut: true }))?.label;
}

export async function addMember(state: ClusterState): Promise<Plan | undefined> {
	const { addMemberPlan } = await import('../../operations/maintenance/members.ts');
	// Before the questions, so that the user types nothing for a plan that is refused.
	(await import('../../operations/gate/gate.ts')).passGate(state, 'member-add');
	(await import('../../operations/maintenance/by-installation.ts')).assertMayAdd(state);
	const title = t('Add a member');
	const name = await askName(title);
	const peerUrl = name && (await askPeerUrl(title, ''));
	return name && peerUrl ? addMemberPlan(state, name, peerUrl) : undefined;
}

export function askName(title: string): Promise<string | undefined> {
	return askText({ title, prompt: t('Name of the new member. Must match the --name flag of its etcd.') });
}

export function askPeerUrl(title: string, value: string): Promise<string | undefined> {
	const prompt = t('Peer URL, such as https://10.0.0.1:2380');
	return askText({ title, prompt, value });
}

export async function moveLeader(state: ClusterState, member?: string): Promise<Plan> {
	const { moveLeaderPlan } = await import('../../operations/maintenance/move-leader.ts');
	return moveLeaderPlan(state, member);
}

async function cancelDowngrade(state: ClusterState): Promise<Plan> {
	const { cancelDowngradePlan } = await import('../../operations/maintenance/downgrade.ts');
	return cancelDowngradePlan(state);
}
