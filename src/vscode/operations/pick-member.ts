import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import { nameWithId, type ClusterState } from '../../operations/cluster-state.ts';

/** The ID of the member that the user selects for a task. */
export async function pickMember({ name, members }: ClusterState, title: string): Promise<string | undefined> {
	const items = members.map(member => ({ label: nameWithId(member), detail: member.endpoint ?? '', id: member.id }));
	const placeHolder = t('Select a member of {0}. You can review the plan before it runs.', name);
	return (await window.showQuickPick(items, { title, placeHolder, ignoreFocusOut: true }))?.id;
}
