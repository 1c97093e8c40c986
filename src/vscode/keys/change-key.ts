import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import type { Plan } from '../../operations/plan.ts';
import type { EditOptions, KeyEdit } from '../../operations/run/edit-keys.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { decodeText } from '../../storage/format/value-kind.ts';
import type { App } from '../app.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { perform } from '../operations/operate-cluster.ts';
import type { KeyTarget } from './keys-of.ts';

/** Runs a change as a plan. With `seenRevision`, it first stops if the key has another one; 0 stands for a missing key. */
export async function changeKey(
	app: App,
	{ saved, keys, name }: KeyTarget,
	edit: (key: string) => KeyEdit,
	seenRevision?: number,
): Promise<PlanEnd | undefined> {
	const key = exactText(bytesOf(name));
	if (key === undefined) {
		throw new ExpectedError(t('Only keys that are text can be changed.'));
	}
	const { planEdit } = await import('../../operations/run/edit-keys.ts');
	let seen = seenRevision;
	return performOnKeys(app, saved, async (state, options) => {
		const plan = await planEdit(state, keys, edit(key), options);
		// The plan guards against changes from now on; this covers the time in which the user typed.
		const revision = seen === undefined ? undefined : ((await keys.value(bytesOf(name)))?.revision ?? 0);
		if (revision !== seen) {
			const conflict = describeConflict(key, seen === 0, revision === 0);
			// The user now knows of the other change, and the next plan shows its value.
			seen = revision;
			throw new ExpectedError(
				`${conflict} ${t('Select Try Again to review a new plan with the current value and yours.')}`,
			);
		}
		return plan;
	});
}

export function describeConflict(key: string, isNew: boolean, isDeleted: boolean): string {
	if (isNew) {
		return t('{0} already exists. Nothing was written.', key);
	}
	return isDeleted
		? t('{0} was deleted after you opened it. Nothing was written.', key)
		: t('{0} was changed after you opened it. Nothing was written.', key);
}

/** Runs a plan that changes keys. For Kubernetes objects, first asks whether their API servers are stopped. */
export async function performOnKeys(
	app: App,
	saved: SavedConnection,
	createPlan: (state: ClusterState, options: EditOptions) => Promise<Plan>,
): Promise<PlanEnd | undefined> {
	const { ApiServerUnknown } = await import('../../operations/run/refuse-served-keys.ts');
	const plan = async (state: ClusterState): Promise<Plan | undefined> => {
		try {
			return await createPlan(state, {});
		} catch (error) {
			if (!(error instanceof ApiServerUnknown)) {
				throw error;
			}
			const confirm = t('All API Servers Are Stopped');
			const isStopped = (await window.showWarningMessage(error.message, { modal: true }, confirm)) === confirm;
			return isStopped ? createPlan(state, { areApiServersStopped: true }) : undefined;
		}
	};
	const end = await perform(app, saved.key, { plan });
	app.openKeys.refresh();
	return end;
}

/** Undefined for a value that an editor cannot show. */
export function storedText(value: Uint8Array): string | undefined {
	return value.includes(0) ? undefined : exactText(value);
}

/** `decodeText` with the byte order mark. */
export function exactText(bytes: Uint8Array): string | undefined {
	return decodeText(bytes) === undefined ? undefined : Buffer.from(bytes).toString();
}
