import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { MemberClient } from '../../../etcd/client/member-client.ts';
import { prefixRangeEnd, type LiveKeys } from '../../../keys/live-keys.ts';
import { mapKeyOf } from '../../../storage/format/live-keys.ts';
import type { KeyCall } from '../../etcd-call.ts';
import type { StepRun } from '../../executor.ts';
import { isWrittenByUndo, type KeptKey } from '../../keys/kept-key.ts';
import { countKeys } from '../../keys/keys-in-words.ts';
import { describeLeftKeys } from '../../keys/undo-plan.ts';
import { addToTally, compareKept, emptyTally, type ComparedKey } from '../keys/compare-kept.ts';
import { keepValues, keptValuesPath, toKeptKey } from '../keys/kept-values.ts';
import { findPendingValue, removePendingValue } from '../keys/pending-value.ts';
import { deleteCall, KeysChanged, putCall, restoreCall } from './changing-calls.ts';

/** The running plan, and the state folder for its files. */
export interface PlanPlace {
	readonly planId: string;
	readonly folder: string;
}

/** `keys` and `client` lead to the same member. */
interface KeyWork extends PlanPlace {
	readonly keys: LiveKeys;
	readonly client: MemberClient;
	readonly run: StepRun;
}

type CallNamed<N> = Extract<KeyCall, { name: N }>;

/** Saves the old values, and only then changes the keys. Returns a sentence for the journal. */
export async function changeKeys(call: KeyCall, work: KeyWork): Promise<string | undefined> {
	const saved = t('The old values are in {0}.', keptValuesPath(work.folder, work.planId));
	if (call.name === 'undo') {
		return [...(await undo(call, work)), saved].join(' ');
	}
	if (call.name === 'delete') {
		await keep(readOldKeys(call, undefined, work), work);
		await work.client.call(deleteCall(call));
		return saved;
	}
	await put(call, work);
	return call.revision === 0 ? undefined : saved;
}

async function put(call: CallNamed<'put' | 'put-secret'>, work: KeyWork): Promise<void> {
	const { folder, planId } = work;
	const value = call.value === undefined ? await findPendingValue(folder, planId) : Buffer.from(call.value);
	if (!value) {
		throw new KeysChanged();
	}
	try {
		await keep(readOldKeys(call, value, work), work);
		await work.client.call(putCall(call, value));
	} catch (error) {
		// After any other error, the plan can be resumed.
		if (error instanceof KeysChanged) {
			await removePendingValue(folder, planId);
		}
		throw error;
	}
	await removePendingValue(folder, planId);
}

/** The transaction fails if a key has changed after `revision`, so it replaces no other values than these. */
async function* readOldKeys(
	call: CallNamed<'put' | 'put-secret' | 'delete'>,
	written: Uint8Array | undefined,
	work: KeyWork,
): AsyncGenerator<KeptKey[]> {
	const key = Buffer.from(call.key);
	const name = mapKeyOf(key);
	const end = call.name === 'delete' && call.isPrefix ? prefixRangeEnd(name) : `${name}\0`;
	let count = 0;
	for await (const page of work.keys.values(name, end, work.run.deadline)) {
		if (page.some(({ revision }) => revision > call.revision)) {
			throw new KeysChanged();
		}
		count += page.length;
		yield page.map(old => toKeptKey(old.key, old, written));
	}
	if (written && count === 0) {
		if (call.revision > 0) {
			throw new KeysChanged();
		}
		yield [toKeptKey(key, undefined, written)];
	}
}

async function keep(pages: AsyncIterable<KeptKey[]>, { folder, planId, run }: KeyWork): Promise<void> {
	async function* withProgress(): AsyncGenerator<KeptKey[]> {
		let count = 0;
		for await (const page of pages) {
			stopIfCanceled(run);
			count += page.length;
			run.tell(t('Saving the old values: {0}', countKeys(count)));
			yield page;
		}
	}
	try {
		await keepValues(keptValuesPath(folder, planId), withProgress());
	} catch (error) {
		throw error instanceof ExpectedError && !(error instanceof KeysChanged)
			? new ExpectedError(t('Nothing was changed, because the old values could not be saved. {0}', error.message))
			: error;
	}
}

/** One transaction for each page. A resumed undo finds the keys of earlier pages restored, and skips them. */
async function undo(call: CallNamed<'undo'>, work: KeyWork): Promise<string[]> {
	const { keys, client, run } = work;
	const compare = (): AsyncGenerator<ComparedKey[]> =>
		compareKept(keys, keptValuesPath(work.folder, call.planId), run.deadline);
	async function* readReplaced(): AsyncGenerator<KeptKey[]> {
		for await (const page of compare()) {
			yield selectWrites(call, page).map(({ key, present, oldValue }) => toKeptKey(key, present, oldValue));
		}
	}
	await keep(readReplaced(), work);
	const tally = emptyTally();
	let count = 0;
	let { readAt } = call;
	try {
		for await (const page of compare()) {
			stopIfCanceled(run);
			addToTally(tally, page);
			const writes = selectWrites(call, page);
			if (writes.length > 0) {
				// The Leases that the undo itself restores are no sign of an API server.
				readAt = await client.call(restoreCall({ ...call, readAt }, writes));
				count += writes.length;
				run.tell(t('Restored {0}.', countKeys(count)));
			}
		}
	} catch (error) {
		if (count === 0 || !(error instanceof ExpectedError)) {
			throw error;
		}
		const reason =
			error instanceof KeysChanged ? t('Then a key changed, or an API server started. Undo it again.') : error.message;
		throw new ExpectedError([t('Restored {0}.', countKeys(count)), reason].join(' '));
	}
	return [t('Restored {0}.', countKeys(count)), ...(call.isForced ? [] : describeLeftKeys(tally))];
}

/** Throws for a change that the user has not seen in the plan. */
function selectWrites({ isForced, readAt }: CallNamed<'undo'>, page: readonly ComparedKey[]): ComparedKey[] {
	const writes = page.filter(({ standing }) => isWrittenByUndo(standing, isForced));
	if (writes.some(({ present }) => present && present.revision > readAt)) {
		throw new KeysChanged();
	}
	return writes;
}

function stopIfCanceled({ cancelled }: StepRun): void {
	if (cancelled.aborted) {
		throw new ExpectedError(t('The plan was canceled.'));
	}
}
