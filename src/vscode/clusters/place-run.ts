import type { Run } from '../../app/diagnosis.ts';
import { findingsOf } from '../../engine/report.ts';
import { openManifests, parseManifests, type FileSources } from '../files/manifests.ts';
import type { SessionRun } from '../session.ts';
import { sourceOf, type Cluster } from './cluster.ts';

/** Puts the findings of a stored run on the files of its cluster. */
export async function placeRun(app: FileSources, cluster: Cluster, run: Run): Promise<SessionRun> {
	const needsNoFiles = findingsOf(run.report).length === 0 && !run.collected.facts.manifests;
	const manifests = needsNoFiles ? parseManifests([]) : openManifests(app, cluster.key);
	return (await manifests).place(run, sourceOf(cluster));
}
