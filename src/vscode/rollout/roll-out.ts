import { posix } from 'node:path';
import type { TextDocument } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ChangeTarget } from '../../operations/changes/request.ts';
import { describeNoChange, type Rollout } from '../../operations/rollout/request.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { planRollout } from '../../operations/run/rollout/plan-rollout.ts';
import type { App } from '../app.ts';
import { runJob } from '../changes/run-changes.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';
import { readKnownHosts } from '../nodes/ask-hosts.ts';
import { canCheckNodes } from '../nodes/unresponsive.ts';
import type { PlanPart } from '../operations/plan-part.ts';
import { ErrorWithAction } from '../ui/error-with-action.ts';
import { handFlagsButton } from './add-hand-flags.ts';
import { demandDocument, readBeside } from './documents.ts';
import { askRolloutHosts } from './rollout-nodes.ts';
import { findTiedContext } from './ties.ts';

/** The third argument of `rollOut` that asks for the hosts although some are known. */
const withOtherHosts = 'with-other-hosts';

/** Plans the rollout of a kubeadm file, by default the active one, with its unsaved changes. The plan is on the cluster's page. */
export async function rollOut(
	app: App,
	source?: unknown,
	context?: unknown,
	hosts?: unknown,
): Promise<PlanEnd | undefined> {
	const document = await demandDocument(source);
	// The button of an editor passes its group as the second argument.
	const key = typeof context === 'string' ? context : undefined;
	const tied = key === undefined ? await findTiedContext(app, document.uri) : undefined;
	const entry = tied ?? (await chooseContext(app, key));
	if (!entry) {
		return undefined;
	}
	if (entry.workload) {
		throw new ExpectedError(t('Cluster API manages {0}. Change its KubeadmControlPlane instead.', entry.context.name));
	}
	if (!canCheckNodes(app, entry.key)) {
		throw new ExpectedError(
			t('A rollout needs ssh to the nodes, but {0} is a local or a managed cluster.', entry.context.name),
		);
	}
	const name = posix.basename(document.uri.path);
	return runJob(app, entry.key, {
		title: t('Roll out {0}', name),
		needsHosts: true,
		chooseHosts: async cluster =>
			(hosts === withOtherHosts ? undefined : await readKnownHosts(app, cluster.key)) ?? askRolloutHosts(app, cluster),
		async prepare(target, part) {
			const rollout = await planDocument(document, name, target, part);
			const { plan, isResumed = false, handFlags } = rollout;
			const offers = handFlags.length > 0 ? [handFlagsButton(app, part, document.uri, handFlags)] : [];
			if (!plan) {
				part.end(
					{ stage: rollout.isIncomplete ? 'stopped' : 'completed', sentences: describeNoChange(rollout) },
					offers,
				);
			}
			return plan && { plan, isResumed, offers };
		},
		retry: () => rollOut(app, document.uri, entry.key),
	});
}

async function planDocument(
	document: TextDocument,
	name: string,
	target: ChangeTarget,
	part: PlanPart,
): Promise<Rollout> {
	const request = { name, text: document.getText(), readBeside: (other: string) => readBeside(document, other) };
	try {
		return await planRollout(request, target, part.closed);
	} catch (error) {
		if (error instanceof ExpectedError && error.next === 'check-nodes') {
			// "Check the Nodes…" would not propose the workers.
			const args = [document.uri, part.key, withOtherHosts];
			throw new ErrorWithAction(error.message, { title: t('Change Hosts…'), command: 'quorum.rollOut', args });
		}
		throw error;
	}
}
