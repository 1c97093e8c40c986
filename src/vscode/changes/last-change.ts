import { t } from '../../base/localize.ts';
import { reachOf } from '../../operations/changes/route.ts';
import type { Plan } from '../../operations/plan.ts';
import { findUndoableRun } from '../../operations/run/plan-history.ts';
import { html, prose, type Html } from '../../report/page/html.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { sourceOfNodes } from '../nodes/node-source.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import { dayAndTime } from '../ui/time.ts';

/** All clusters of kubeadm have a context of the same name, so its file counts too. */
export function isChangeOf({ cluster, diagnosis }: Plan, { key, name, access }: Cluster): boolean {
	if (!diagnosis) {
		return false;
	}
	const { nodes, through } = reachOf(diagnosis.route, {});
	switch (access.kind) {
		case 'context': {
			const own = access.entry.workload ? undefined : access.entry.choice;
			return cluster.name === access.entry.context.name && through?.file === own?.file;
		}
		case 'connection':
			return cluster.name === name && !through;
		default:
			return nodes !== undefined && sourceOfNodes(nodes).key === key;
	}
}

/** For the cluster page: the newest change that can be undone. It is from the journals, so it outlasts the window. */
export async function readLastChange(cluster: Cluster): Promise<Html | undefined> {
	const found = await findUndoableRun(plan => isChangeOf(plan, cluster), Date.now());
	if (!found) {
		return undefined;
	}
	const { id, title, state, writtenAt } = found;
	const time = dayAndTime(writtenAt);
	const sentence =
		state === 'completed'
			? t("Quorum's last change, at {0}: {1}.", time, title)
			: t('The plan "{0}" stopped at {1}, and may have left changes.', title, time);
	return html`<p class="note actions last-change">
			<span>${prose(sentence)}</span> <a href="${commandLink(pageCommands.undo, cluster.key, id)}">${t('Undo…')}</a>
		</p>
		${{ html: '<style>p.note.last-change { margin-bottom: 16px; }</style>' }}`;
}
