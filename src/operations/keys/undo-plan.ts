import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../cluster-state.ts';
import { isKeyCall, type KeyCall } from '../etcd-call.ts';
import { addressFolders, planKeyCall, undoCommand } from '../maintenance/edit-keys.ts';
import type { Plan } from '../plan.ts';
import { isWrittenByUndo, type KeyStanding } from './kept-key.ts';
import { countKeys, listKeys, maxListedKeys, nameKeys, type KeyList } from './keys-in-words.ts';

/** The keys of an earlier plan, as the undo was created. */
export interface UndoReview {
	readonly keys: Readonly<Record<KeyStanding, KeyList>>;
	/** The revision of the store before they were read. */
	readonly readAt: number;
	/** See `foldersToGuard`. */
	readonly isConfined: boolean;
}

/** Undefined if the plan changes no keys. */
export function findKeyCall({ steps }: Plan): KeyCall | undefined {
	return steps.flatMap(({ action }) => (action.kind === 'etcd' ? action.call : [])).find(isKeyCall);
}

/** Gives the keys of an earlier plan their old values back. `undone` is its call. */
export function undoPlan(
	state: ClusterState,
	{ id, title }: Plan,
	undone: KeyCall,
	{ keys, readAt, isConfined }: UndoReview,
	isForced: boolean,
): Plan {
	const standings = ['changed', 'expired', 'restorable'] as const;
	const written = standings.filter(each => isWrittenByUndo(each, isForced)).map(each => keys[each]);
	const count = written.reduce((sum, list) => sum + list.count, 0);
	const left = isForced ? [] : describeLeftKeys(keys);
	if (count === 0) {
		throw left.length > 0
			? new ExpectedError([t('Nothing was changed.'), ...left, ...forceAdvice()].join(' '))
			: new ExpectedError(t('Nothing to undo: the keys are as they were before plan {0}.', id));
	}
	const { key } = undone;
	const isPrefix = 'isPrefix' in undone && undone.isPrefix;
	const unless = addressFolders(key, isConfined);
	const names = written.flatMap(list => list.names).slice(0, maxListedKeys);
	return planKeyCall(
		state,
		{ name: 'undo', planId: id, key, isPrefix, isForced, unless, readAt },
		{
			title: t('Undo "{0}"', title),
			command: undoCommand(state, id, isForced),
			notes: [
				...left,
				...(left.length > 0 ? forceAdvice() : []),
				t('These keys go back to their state before plan {0} ({1}):', id, countKeys(count)),
				...listKeys({ count, names }),
			],
			losses: [
				...(undone.name === 'delete' ? [] : [t('What plan {0} has written is replaced.', id)]),
				...(isForced ? describeForcedKeys(keys) : []),
			],
		},
	);
}

function forceAdvice(): string[] {
	return forFrontEnd({ commandLine: [t('To restore these keys too, add --force.')], editor: [] });
}

/** The keys that an undo leaves alone unless it is forced. */
export function describeLeftKeys({ changed, expired }: UndoReview['keys']): string[] {
	return [
		...(changed.count > 0 ? [t('Not restored, because changed after the plan: {0}.', nameKeys(changed))] : []),
		...(expired.count > 0 ? [t('Not restored, because the lease has expired: {0}.', nameKeys(expired))] : []),
	];
}

function describeForcedKeys({ changed, expired }: UndoReview['keys']): string[] {
	return [
		...(changed.count > 0 ? [t('Later changes are overwritten: {0}.', nameKeys(changed))] : []),
		...(expired.count > 0
			? [t('Restored without a lease, so a lock among them is never released: {0}.', nameKeys(expired))]
			: []),
	];
}
