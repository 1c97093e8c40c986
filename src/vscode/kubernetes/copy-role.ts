import { env, window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import type { FactName } from '../../model/facts.ts';
import { roleFor } from '../../report/minimal-role.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseRun } from '../ui/choose.ts';
import type { SessionRun, Source } from '../session.ts';

/** A tree row of a run with missing permissions. */
export interface RefusedRow {
	readonly refusedRun: SessionRun;
	/** Undefined for all missing facts of the run. */
	readonly missing?: readonly FactName[];
}

/** Copies the minimal role for a tree row or a run to the clipboard. */
export async function copyRole(app: App, target?: unknown): Promise<string | undefined> {
	const missing = await missingRole(app, target);
	if (missing) {
		await env.clipboard.writeText(missing.role);
		void window.showInformationMessage(
			t('The role was copied. Send it to the person who grants permissions in {0}.', missing.source.name),
		);
	}
	return missing?.role;
}

export async function missingRole(
	app: App,
	target: unknown,
): Promise<{ readonly role: string; readonly source: Source } | undefined> {
	const row = isRow(target) ? target : undefined;
	const run = row?.refusedRun ?? (await chooseRun(app, target));
	if (!run) {
		return undefined;
	}
	const { refused } = run.report;
	if (refused === undefined) {
		throw new ExpectedError(t('The API server did not deny any requests in this run.'));
	}
	return { role: roleFor(refused, row?.missing), source: run.source };
}

/** Checks properties instead of the class, which is loaded later. */
function isRow(target: unknown): target is RefusedRow {
	return typeof target === 'object' && target !== null && 'refusedRun' in target && target.refusedRun !== undefined;
}
