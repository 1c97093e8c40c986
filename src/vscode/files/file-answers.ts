import type { Memento } from 'vscode';
import { isObject } from '../../base/shapes.ts';

/** By URI of the file: whether the user has said that it belongs to the cluster. */
export type FileAnswers = ReadonlyMap<string, boolean>;

function storageKey(cluster: string): string {
	return `clusterFiles:${cluster}`;
}

/** An entry that cannot be read is no answer, so the user is asked again. */
export function readFileAnswers(state: Memento, cluster: string): FileAnswers {
	const stored = state.get<unknown>(storageKey(cluster));
	const entries = Object.entries(isObject(stored) ? stored : {});
	return new Map(entries.filter((entry): entry is [string, boolean] => typeof entry[1] === 'boolean'));
}

export async function saveFileAnswers(state: Memento, cluster: string, answers: FileAnswers): Promise<void> {
	await state.update(storageKey(cluster), Object.fromEntries([...readFileAnswers(state, cluster), ...answers]));
}

/** Without `to`, the answers are removed. */
export async function moveFileAnswers(state: Memento, from: string, to?: string): Promise<void> {
	const stored = state.get<unknown>(storageKey(from));
	if (stored !== undefined && to !== from) {
		await Promise.all([to && state.update(storageKey(to), stored), state.update(storageKey(from), undefined)]);
	}
}
