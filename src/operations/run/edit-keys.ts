import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { prefixRangeEnd, type LiveKeys } from '../../keys/live-keys.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { bytesOf, mapKeyOf } from '../../storage/format/live-keys.ts';
import { printable } from '../../storage/inspect/printable.ts';
import { addressFolder, isApiServerObject } from '../api-server-keys.ts';
import type { ClusterState } from '../cluster-state.ts';
import { maxListedKeys } from '../keys/keys-in-words.ts';
import { deletePlan, putPlan, type StoredKeys } from '../maintenance/edit-keys.ts';
import type { Plan } from '../plan.ts';
import { withKeptValuesNote } from './keys/kept-values.ts';
import { refuseObject, refuseServedKeys, type KeyRange } from './refuse-served-keys.ts';

export type KeyEdit = { readonly key: string } & ({ readonly value: string } | { readonly isPrefix: boolean });

export interface EditOptions {
	/** The user says so. An API server that Quorum sees still stops the plan. */
	readonly areApiServersStopped?: boolean;
	readonly signal?: AbortSignal;
}

const maxListedFolders = 10;

/** Throws if the change overlaps the prefix of a running API server, or touches an object that one may be using. */
export async function planEdit(
	state: ClusterState,
	keys: LiveKeys,
	edit: KeyEdit,
	{ areApiServersStopped = false, signal = new AbortController().signal }: EditOptions = {},
): Promise<Plan> {
	const { key } = edit;
	if (key === '') {
		throw new ExpectedError(t('The key must not be empty.'));
	}
	const range = await readRange(keys, key, 'isPrefix' in edit && edit.isPrefix);
	// Read before the search: the transaction then notices each API server that the search was too early for.
	const stored = { ...(await readStored(keys, range)), isConfined: range.isConfined };
	const plan =
		'value' in edit ? putPlan(state, key, edit.value, stored) : deletePlan(state, key, range.isPrefix, stored);
	await refuseServedKeys(state, keys, range);
	if (!areApiServersStopped) {
		const values = [stored.value, 'value' in edit ? Buffer.from(edit.value) : undefined];
		if (values.some(value => value && isApiServerObject(bytesOf(range.name), value))) {
			refuseObject(bytesOf(range.name));
		}
		if (range.isPrefix) {
			await refuseObjectsWithPrefix(keys, range.name, signal);
		}
	}
	return withKeptValuesNote(plan, stateFolder());
}

export async function readRange(keys: LiveKeys, key: string, isPrefix: boolean): Promise<Required<KeyRange>> {
	const name = mapKeyOf(new TextEncoder().encode(key));
	return { name, isPrefix, isConfined: name.startsWith('/') && (await isDeniedAtTop(keys)) };
}

async function refuseObjectsWithPrefix(keys: LiveKeys, prefix: string, signal: AbortSignal): Promise<void> {
	for await (const page of keys.values(prefix, prefixRangeEnd(prefix), signal)) {
		const object = page.find(({ key, value }) => isApiServerObject(key, value));
		if (object) {
			refuseObject(object.key);
		}
	}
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
		const { names } = await keys.search(name, maxListedKeys);
		const { rows } = await keys.page(name, name, maxListedFolders);
		return {
			count,
			revision,
			readAt: revision,
			names: names.map(each => printable(bytesOf(each))),
			folders: rows.flatMap(row =>
				row.kind === 'folder' ? { name: printable(bytesOf(row.name)), count: row.keys } : [],
			),
		};
	}
	const readAt = await keys.revisionAt(name);
	const stored = await keys.value(bytesOf(name));
	return {
		count: stored ? 1 : 0,
		revision: stored?.revision ?? 0,
		readAt,
		...(stored && { value: stored.value }),
		...(stored?.lease !== undefined && { lease: stored.lease }),
	};
}
