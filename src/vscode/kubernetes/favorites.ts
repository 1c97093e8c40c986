import * as v from 'valibot';
import { texts } from '../../base/schema.ts';
import type { Memento } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readStored, unreadableInWords, type StoredFormat } from '../../base/stored-format.ts';

const listKey = 'favoriteContexts';
/** A key of its own, because earlier releases expect a plain list. */
const formatKey = 'favoriteContextsFormat';

const schema = v.object({ [listKey]: texts });
export const favoritesFormat: StoredFormat<v.InferOutput<typeof schema>> = { version: 1, schema };

/** The keys of the favorite contexts; none, and the reason, if they cannot be read. */
export function readFavorites(state: Memento): { readonly keys: readonly string[]; readonly problem?: string } {
	const read = readStored(favoritesFormat, { format: state.get(formatKey), [listKey]: state.get(listKey, []) });
	return 'value' in read
		? { keys: read.value[listKey] }
		: { keys: [], problem: unreadableInWords(t('The list of favorites'), read) };
}

/** Returns the new favorites. Throws `ExpectedError` if the stored ones cannot be read. */
export async function toggleFavorite(state: Memento, key: string): Promise<readonly string[]> {
	const { keys, problem } = readFavorites(state);
	if (problem !== undefined) {
		throw new ExpectedError(problem);
	}
	const toggled = keys.includes(key) ? keys.filter(each => each !== key) : [...keys, key];
	await Promise.all([state.update(formatKey, favoritesFormat.version), state.update(listKey, toggled)]);
	return toggled;
}
