import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { bytesOf, mapKeyOf } from '../../storage/format/live-keys.ts';
import { decodeText } from '../../storage/format/value-kind.ts';
import { addressFolder } from '../api-server-keys.ts';
import type { ClusterState } from '../cluster-state.ts';
import { deletePlan, putPlan, type StoredKeys } from '../maintenance/edit-keys.ts';
import type { Plan } from '../plan.ts';
import { refuseServedKeys, type KeyRange } from './refuse-served-keys.ts';

export type KeyEdit = { readonly key: string } & ({ readonly value: string } | { readonly isPrefix: boolean });

/** Throws if the change overlaps the prefix of a running API server. */
export async function planEdit(state: ClusterState, keys: LiveKeys, edit: KeyEdit): Promise<Plan> {
	const { key } = edit;
	if (key === '') {
		throw new ExpectedError(t('The key must not be empty.'));
	}
	const name = mapKeyOf(new TextEncoder().encode(key));
	const isConfined = name.startsWith('/') && (await isDeniedAtTop(keys));
	const range = { name, isPrefix: 'isPrefix' in edit && edit.isPrefix, isConfined };
	// Read before the search: the transaction then notices each API server that the search was too early for.
	const stored = { ...(await readStored(keys, range)), isConfined };
	const plan =
		'value' in edit ? putPlan(state, key, edit.value, stored) : deletePlan(state, key, range.isPrefix, stored);
	await refuseServedKeys(state, keys, range);
	return plan;
}

async function isDeniedAtTop(keys: LiveKeys): Promise<boolean> {
	try {
		await keys.count(`/${addressFolder}`);
		return false;
	} catch (error) {
		if (error instanceof ProbeError && error.silence.stage === 'permission') {
			return true;
		}
		throw error;
	}
}

async function readStored(keys: LiveKeys, { name, isPrefix }: KeyRange): Promise<StoredKeys> {
	if (isPrefix) {
		const { count, revision } = await keys.countAt(name);
		return { count, revision, readAt: revision };
	}
	const readAt = await keys.revisionAt(name);
	const stored = await keys.value(bytesOf(name));
	const text = stored && decodeText(stored.value);
	return {
		count: stored ? 1 : 0,
		revision: stored?.revision ?? 0,
		readAt,
		...(text?.includes('\n') === false && { text }),
		...(stored?.lease !== undefined && { lease: stored.lease }),
	};
}
