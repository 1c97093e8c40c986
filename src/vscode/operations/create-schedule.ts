import { commands, ProgressLocation, window } from 'vscode';
import { SnapshotSchedule } from '../../operations/run/snapshots/schedule.ts';
import {
	identifyScheduled,
	newestGoodOf,
	saveScheduled,
	type ScheduledSave,
} from '../../operations/run/snapshots/save-scheduled.ts';
import type { SeenCluster } from '../../model/cluster-identity.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { readRunSettings, readSnapshotSchedule } from '../settings.ts';

/** Another cluster can appear at the same address, as behind a tunnel. */
const identifyEveryMs = 15 * 60_000;

export function createSchedule(app: App, signal: AbortSignal): SnapshotSchedule {
	// By connection, not by name: a name can be given to another cluster.
	const known = new Map<string, { readonly at: number; readonly cluster: SeenCluster | undefined }>();
	const newestOf = async (name: string, now: number): Promise<number | undefined> => {
		const access = await readAccess(app, name, signal);
		const key = JSON.stringify(access.connection);
		let seen = known.get(key);
		if (!seen || Math.abs(now - seen.at) > identifyEveryMs) {
			seen = { at: now, cluster: await identifyScheduled(access) };
			known.set(key, seen);
		}
		return newestGoodOf(seen.cluster ?? access.connection, now);
	};
	const saveAndForget = async (name: string): Promise<void> => {
		await save(app, name, signal);
		// The cluster that was saved can be another one than the one that was identified.
		known.clear();
	};
	return new SnapshotSchedule({
		now: () => Date.now(),
		scheduled: () => readSnapshotSchedule().scheduled,
		newestOf,
		save: saveAndForget,
		failed: (name, error) => showError(app, name, error),
	});
}

async function readAccess(app: App, name: string, signal: AbortSignal): Promise<Omit<ScheduledSave, 'keep'>> {
	const all = await app.connections.all();
	const saved = all.find(({ origin, connection }) => origin === 'user' && connection.name === name);
	if (!saved) {
		throw new ExpectedError(
			t('Connection "{0}" not found. Scheduled snapshots cannot use connections from workspace settings.', name),
		);
	}
	const secrets = await app.connections.secretsOf(saved);
	app.log.hide(secrets.password);
	app.log.hide(secrets.passphrase);
	const { timeoutMs } = readRunSettings();
	const log = (line: string) => app.log.info(`${name}: ${line}`);
	return { connection: await app.clusters.connectionOf(saved), secrets, timeoutMs, signal, log };
}

async function save(app: App, name: string, signal: AbortSignal): Promise<void> {
	const about = { ...(await readAccess(app, name, signal)), keep: readSnapshotSchedule().keep };
	const title = t('Saving a scheduled snapshot of {0}', name);
	await window.withProgress({ location: ProgressLocation.Window, title }, () => saveScheduled(about));
	app.connections.refresh();
}

function showError(app: App, name: string, error: unknown): void {
	app.log.failure(error);
	const message = t('Could not save the scheduled snapshot of {0}: {1}', name, messageOf(error));
	void window
		.showErrorMessage(message, t('Open Settings'))
		.then(chosen => chosen && commands.executeCommand('workbench.action.openSettings', 'quorum.snapshot'));
}
