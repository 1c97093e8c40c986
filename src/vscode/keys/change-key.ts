import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { KeyEdit } from '../../operations/run/edit-keys.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { decodeText } from '../../storage/format/value-kind.ts';
import type { App } from '../app.ts';
import { perform } from '../operations/operate-cluster.ts';
import type { KeyTarget } from './keys-of.ts';

/** Runs a change as a plan. With `seenRevision`, only if the key still has it; 0 stands for a missing key. */
export async function changeKey(
	app: App,
	{ saved, keys, name }: KeyTarget,
	edit: (key: string) => KeyEdit,
	seenRevision?: number,
): Promise<PlanEnd | undefined> {
	const key = decodeText(bytesOf(name));
	if (key === undefined) {
		throw new ExpectedError(t('Only keys that are text can be changed.'));
	}
	const { planEdit } = await import('../../operations/run/edit-keys.ts');
	const end = await perform(app, saved.key, {
		async plan(state) {
			const plan = await planEdit(state, keys, edit(key));
			// The plan guards against changes from now on; this covers the time in which the user typed.
			if (seenRevision !== undefined && ((await keys.value(bytesOf(name)))?.revision ?? 0) !== seenRevision) {
				throw new ExpectedError(
					seenRevision === 0
						? t('{0} already exists. Nothing was written.', key)
						: t('{0} was changed after you opened it. Nothing was written.', key),
				);
			}
			return plan;
		},
	});
	app.openKeys.refresh();
	return end;
}

/** Undefined for a value that an editor cannot show. */
export function storedText(value: Uint8Array): string | undefined {
	return value.includes(0) ? undefined : decodeText(value);
}
