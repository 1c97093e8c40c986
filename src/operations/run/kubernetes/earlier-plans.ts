import { stateFolder } from '../../../base/node/state-folder.ts';
import { textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { isFinished } from '../../journal.ts';
import { allJournals } from '../plans.ts';

/** Between this machine and the API server. */
const maxSkewMs = 60_000;

/** Whether an object of the cluster was created from this one of a backup. */
export type WasRestored = (stored: KubeObject, present: KubeObject) => boolean;

/** Reads what plans have created before they stopped. They set owners last, so a new plan must set these, too. */
export async function readStoppedPlans(clusterId: string, onUnreadable: (why: string) => void): Promise<WasRestored> {
	const createdAt = new Map<string, number>();
	for (const journal of await allJournals(stateFolder(), onUnreadable)) {
		if (journal.plan.cluster.id !== clusterId || isFinished(journal)) {
			continue;
		}
		const actions = new Map(journal.plan.steps.map(({ id, action }) => [id, action]));
		for (const entry of journal.entries) {
			// A step that found an object instead of creating it reports that.
			const action = entry.kind === 'after' && entry.outcome === 'done' && !entry.reported && actions.get(entry.step);
			if (action && action.kind === 'kubernetes' && 'restore' in action) {
				createdAt.set(action.from.uid, entry.at);
			}
		}
	}
	return (stored, present) =>
		Date.parse(textOf(present, 'metadata', 'creationTimestamp') ?? '') <=
		(createdAt.get(stored.metadata.uid) ?? -Infinity) + maxSkewMs;
}
