import { Disposable, workspace } from 'vscode';
import type { SnapshotSchedule } from '../../operations/run/snapshots/schedule.ts';
import type { App } from '../app.ts';
import { readSnapshotSchedule } from '../settings.ts';

/** Interval between checks for due snapshots. */
const checkEveryMs = 60_000;

/** Saves scheduled snapshots while this window is open. A workspace cannot set the schedule. */
export function registerSnapshotSchedule(app: App): Disposable {
	const abort = new AbortController();
	let schedule: Promise<SnapshotSchedule> | undefined;
	const look = async (isChanged: boolean) => {
		if (!workspace.isTrusted || readSnapshotSchedule().scheduled.length === 0) {
			return;
		}
		const loaded = await (schedule ??= import('./create-schedule.ts').then(({ createSchedule }) =>
			createSchedule(app, abort.signal),
		));
		if (isChanged) {
			loaded.forgive();
		}
		await loaded.look();
	};
	const lookNow = (isChanged = false) => void look(isChanged).catch((error: unknown) => app.log.failure(error));
	const timer = setInterval(lookNow, checkEveryMs);
	lookNow();
	return Disposable.from(
		workspace.onDidChangeConfiguration(event => event.affectsConfiguration('quorum') && lookNow(true)),
		workspace.onDidGrantWorkspaceTrust(() => lookNow()),
		{ dispose: () => clearInterval(timer) },
		{ dispose: () => abort.abort() },
	);
}
