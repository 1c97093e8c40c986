import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import type { LiveKeys } from '../../../keys/live-keys.ts';
import { identityInWords, isSameCluster } from '../../../storage/analysis/cluster-identity.ts';
import { isApiServerObject } from '../../api-server-keys.ts';
import { assertQuorum, identityOfState, type ClusterState } from '../../cluster-state.ts';
import { describeLeftKeys, findKeyCall, undoPlan } from '../../keys/undo-plan.ts';
import type { Plan } from '../../plan.ts';
import { readRange, type EditOptions } from '../edit-keys.ts';
import { readJournal } from '../journals.ts';
import { refuseObject, refuseServedKeys } from '../refuse-served-keys.ts';
import { addToTally, compareKept, emptyTally } from './compare-kept.ts';
import { hasKeptValues, keptValuesPath, withKeptValuesNote } from './kept-values.ts';

export interface UndoOptions extends EditOptions {
	/** Called if keys were changed later, or their lease has expired. True restores them too. */
	readonly askToForce?: (leftKeys: readonly string[]) => boolean | Promise<boolean>;
	readonly folder?: string;
}

/** Plans to bring back what an earlier plan has deleted or overwritten. Reads the whole file, so damage shows before any write. */
export async function planUndo(
	state: ClusterState,
	keys: LiveKeys,
	planId: string,
	options: UndoOptions = {},
): Promise<Plan> {
	const { askToForce, folder = stateFolder(), signal = new AbortController().signal } = options;
	const { plan } = await readJournal(folder, planId);
	const call = findKeyCall(plan);
	const path = keptValuesPath(folder, planId);
	if (!call) {
		throw new ExpectedError(t('Plan {0} is not a change of keys.', planId));
	}
	if (!(await hasKeptValues(path))) {
		throw new ExpectedError(t('Plan {0} cannot be undone, because it has no old values in {1}.', planId, path));
	}
	assertQuorum(state);
	assertSameCluster(plan, state);
	const range = await readRange(keys, call.key, 'isPrefix' in call && call.isPrefix);
	const readAt = await keys.revisionAt(range.name);
	await refuseServedKeys(state, keys, range);
	const tally = emptyTally();
	for await (const page of compareKept(keys, path, signal)) {
		addToTally(tally, page);
		for (const { key, standing, oldValue, present } of page) {
			const isObject = [oldValue, present?.value].some(value => value && isApiServerObject(key, value));
			if (isObject && standing !== 'restored' && !options.areApiServersStopped) {
				refuseObject(key);
			}
		}
	}
	const leftKeys = describeLeftKeys(tally);
	const isForced = leftKeys.length > 0 && ((await askToForce?.(leftKeys)) ?? false);
	const review = { keys: tally, readAt, isConfined: range.isConfined };
	return withKeptValuesNote(undoPlan(state, plan, call, review, isForced), folder);
}

function assertSameCluster({ cluster: { identity } }: Plan, state: ClusterState): void {
	const now = identityOfState(state);
	if (identity && !isSameCluster(identity, now)) {
		throw new ExpectedError(
			t(
				'The old values are from another cluster. Then: {0}. Now: {1}. No changes were made.',
				identityInWords(identity),
				identityInWords(now),
			),
		);
	}
}
