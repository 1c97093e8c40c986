import type { Run } from '../../app/diagnosis.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterOf, sourceOf, targetOf } from '../clusters/cluster.ts';
import type { Diagnosis } from '../diagnosis/run-diagnosis.ts';
import { maxFiles } from '../files/manifest-files.ts';
import { secretsFor } from './ask-secrets.ts';
import type { SavedConnection } from './saved-connection.ts';

/** Asks for a missing password. Undefined if the user cancels. */
export async function prepareDiagnosis(app: App, saved: SavedConnection, deep = false): Promise<Diagnosis | undefined> {
	const secrets = await secretsFor(app, saved);
	const row = sourceOf(clusterOf(saved));
	return (
		secrets && {
			row,
			deep,
			async findSource() {
				const connection = await app.clusters.connectionOf(saved);
				app.log.info(`${connection.name}: asking ${connection.endpoints.join(', ') || connection.discoverySrv}`);
				return { kind: 'endpoints', connection, secrets };
			},
			async finish(run, manifests) {
				const placed = await manifests.place(manifests.isCutOff ? withCutOffNote(run) : run, row);
				return (await isStillSaved(app, saved)) ? placed : undefined;
			},
		}
	);
}

/** During a diagnosis, its connection can be renamed, removed or pointed elsewhere, also by another window. */
async function isStillSaved(app: App, saved: SavedConnection): Promise<boolean> {
	const current = await app.connections.find(saved.key);
	return current !== undefined && targetOf(clusterOf(current)) === targetOf(clusterOf(saved));
}

function withCutOffNote(run: Run): Run {
	const note = t(
		'Only {0} files were searched for manifests. Add the manifests of this cluster to its connection.',
		maxFiles,
	);
	return { ...run, report: { ...run.report, notes: [...run.report.notes, note] } };
}
