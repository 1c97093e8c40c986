import { window, type Uri } from 'vscode';
import { t } from '../../base/localize.ts';
import { keepHandFlags, type NodeFlag } from '../../config/upgrade/keep-hand-flags.ts';
import { hasControlPlaneRole } from '../../procedures/find-place.ts';
import type { App } from '../app.ts';
import { demandCluster } from '../objects/read-cluster.ts';
import type { Button } from '../operations/plan-buttons.ts';
import { PlanPart } from '../operations/plan-part.ts';
import { showError } from '../ui/show-error.ts';
import { demandDocument } from './documents.ts';
import { applyAndShow, prepareEdits, readKubeadmDocument } from './kubeadm-document.ts';
import { readNodes } from './rollout-nodes.ts';

/** The button that adds to the kubeadm file what was added by hand on the nodes. If it cannot, the plan stays as it is. */
export function handFlagsButton(app: App, part: PlanPart, source: Uri, flags: readonly NodeFlag[]): Button {
	const failed = { command: 'quorum.rollOut', args: [source, part.key] };
	const press = () => void addHandFlags(app, part, source, flags).catch(error => showError(app, error, failed));
	return { label: t('Add to extraArgs'), isRepeatable: true, press };
}

async function addHandFlags(app: App, part: PlanPart, source: Uri, flags: readonly NodeFlag[]): Promise<void> {
	const nodes = await readNodes(app, await demandCluster(app, part.key));
	if (!nodes || !part.isOpen) {
		return;
	}
	const read = readKubeadmDocument(await demandDocument(source));
	const nodeCount = Math.max(
		nodes.objects.filter(hasControlPlaneRole).length,
		new Set(flags.flatMap(({ hosts }) => hosts)).size,
	);
	const { fix, added, refusals } = keepHandFlags(flags, nodeCount, read.cluster);
	if (fix) {
		const { edits, errors } = await prepareEdits(read, fix);
		await PlanPart.refuseWhileRunning(part.key);
		await applyAndShow(read, edits);
		// The plan was made from the earlier text.
		part.close();
		// A flag that names a file also needs its volume, which the quick fix of the error adds.
		void window.showInformationMessage(
			errors.length > 0
				? t('Added {0}. Fix the errors that are now marked in the file, then roll it out again.', added.join(', '))
				: t('Added {0}. Review the file, then roll it out again.', added.join(', ')),
		);
	}
	if (refusals.length > 0) {
		void window.showWarningMessage(t('Not added: {0}', refusals.join(' ')));
	}
}
