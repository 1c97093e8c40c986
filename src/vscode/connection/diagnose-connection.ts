import type { Run } from '../../app/diagnosis.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterOf, sourceOf } from '../clusters/cluster.ts';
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
			finish: (run, manifests) => manifests.place(manifests.isCutOff ? withCutOffNote(run) : run, row),
		}
	);
}

function withCutOffNote(run: Run): Run {
	const note = t(
		'Only {0} files were searched for manifests. Add the manifests of this cluster to its connection.',
		maxFiles,
	);
	return { ...run, report: { ...run.report, notes: [...run.report.notes, note] } };
}
