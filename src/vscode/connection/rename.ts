import { ConfigurationTarget, workspace } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { PlanPart } from '../operations/plan-part.ts';
import { nameProblem } from './draft.ts';
import type { SavedConnection } from './saved-connection.ts';
import { askText, isLeft } from './steps.ts';
import { waitForDiagnosis } from './wait-for-diagnosis.ts';

/** Renames a user connection with all that belongs to it. Undefined if the user cancels. */
export async function askNewName(app: App, before: SavedConnection): Promise<SavedConnection | undefined> {
	await PlanPart.refuseWhileRunning(before.key);
	const findProblem = async (name: string): Promise<string | undefined> => {
		const others = (await app.connections.all()).filter(({ key }) => key !== before.key);
		return nameProblem(
			name,
			others.map(({ connection }) => connection.name),
		);
	};
	const name = await askText(
		{ title: t('Rename {0}', before.connection.name), step: 1, totalSteps: 1 },
		{ prompt: t('Name of this connection'), value: before.connection.name, problem: findProblem },
	);
	if (isLeft(name)) {
		return undefined;
	}
	await waitForDiagnosis(app, before.key);
	// It can have been locked or removed while the box was open.
	const current = await app.connections.find(before.key);
	if (!current || name === current.connection.name) {
		return undefined;
	}
	await PlanPart.refuseWhileRunning(before.key);
	const saved = await app.connections.save(
		{ ...current.connection, name },
		await app.connections.secretsOf(current),
		current,
	);
	app.openKeys.rename(current.key, saved.key);
	await app.clusters.rename(current.key, saved.key, name);
	await moveSchedule(current.connection.name, name);
	return saved;
}

/** The setting names connections. A workspace cannot set it. */
async function moveSchedule(from: string, to: string): Promise<void> {
	const settings = workspace.getConfiguration('quorum');
	const entries = Object.entries(Object(settings.inspect('snapshotSchedule')?.globalValue));
	if (entries.some(([name]) => name === from)) {
		const moved = entries.filter(([name]) => name !== to).map(([name, every]) => [name === from ? to : name, every]);
		await settings.update('snapshotSchedule', Object.fromEntries(moved), ConfigurationTarget.Global);
	}
}
