import { access, constants } from 'node:fs/promises';
import type { Run } from '../../app/diagnosis.ts';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { sourceOf, type Cluster } from '../clusters/cluster.ts';
import { isOfOtherCluster, runDiagnosis } from '../diagnosis/run-diagnosis.ts';
import type { SessionRun } from '../session.ts';
import { hostFilesOf } from '../../host/host-files.ts';
import { sourceOfNodes } from './node-source.ts';

/** Diagnoses nodes with progress and a cancel button. Without a cluster, the report gets its own row. */
export function runOnNodes(
	app: App,
	choice: NodeChoice,
	cluster: Cluster | undefined,
): Promise<SessionRun | undefined> {
	const own = sourceOfNodes(choice);
	const row = cluster ? sourceOf(cluster) : own;
	const expected = cluster ? app.clusters.stateOf(row.key).id : '';
	const isForeign = (run: Run): boolean => isOfOtherCluster(run, expected);
	return runDiagnosis(app, {
		row,
		title: t('Checking {0}', own.name),
		findSource: async () => ({ kind: 'nodes', choice }),
		showsEarly: run => !isForeign(run),
		async finish(run, manifests) {
			if (isForeign(run)) {
				const note = t(
					'These nodes belong to the etcd cluster {0}, but {1} has the ID {2}.',
					run.report.cluster.id,
					row.name,
					expected,
				);
				return manifests.place({ ...run, report: { ...run.report, notes: [note, ...run.report.notes] } }, own);
			}
			const placed = await manifests.place(run, row);
			return choice.kind === 'local' ? { ...placed, readableFiles: await findReadableFiles(run) } : placed;
		},
	});
}

async function findReadableFiles({ collected }: Run): Promise<Set<string>> {
	const paths = [...hostFilesOf(collected.facts).keys()];
	const tried = await Promise.allSettled(paths.map(path => access(path, constants.R_OK)));
	return new Set(paths.filter((_, index) => tried[index]?.status === 'fulfilled'));
}
