import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import type { NodeFile } from '../../../host/mask/placeholders.ts';
import type { ChangeTarget } from '../../../operations/changes/request.ts';
import { readNodeFile } from '../../../operations/run/changes/node-file.ts';
import type { App } from '../../app.ts';
import { findChangeTarget } from '../../changes/change-target.ts';
import type { SessionRun } from '../../session.ts';
import { withProgress } from '../../ui/progress.ts';
import { checkNodes } from '../check-nodes.ts';

export interface Reading {
	/** With its secrets. */
	readonly real: string;
	readonly run: SessionRun;
	readonly target: ChangeTarget;
}

/** Undefined if the user cancels. */
export async function readRealFile(app: App, key: string, { host, path }: NodeFile): Promise<Reading | undefined> {
	// A report of nodes ends with its window, and a new diagnosis of them gets the same key.
	if (!(await app.clusters.find(key)) && !key.startsWith('nodes:')) {
		throw new ExpectedError(
			t('The cluster of this file is no longer listed. Copy your text, and open the file again.'),
		);
	}
	const run = await findRunOfNodes(app, key, each =>
		machinesOf(each.collected.facts.hosts ?? []).some(({ name }) => name === host),
	);
	const { target } = (run && (await findChangeTarget(app, key, true))) ?? {};
	if (!run || !target) {
		return undefined;
	}
	return withProgress(t('Reading {0} on {1}', path, host), async ({ signal }) => ({
		real: await readNodeFile(target, run, host, path, signal),
		run,
		target,
	}));
}

/** The last diagnosis if it has what is needed, or else a new one of the nodes. Undefined if the user cancels. */
export async function findRunOfNodes(
	app: App,
	key: string,
	isEnough: (run: SessionRun) => boolean,
): Promise<SessionRun | undefined> {
	// It loads what an earlier window has stored.
	await app.clusters.find(key);
	const { diagnosis } = app.clusters.stateOf(key);
	if (diagnosis && isEnough(diagnosis)) {
		return diagnosis;
	}
	return (await checkNodes(app, key)) && app.clusters.stateOf(key).diagnosis;
}
