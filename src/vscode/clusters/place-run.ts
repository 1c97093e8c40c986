import type { Run } from '../../app/diagnose.ts';
import { findingsOf } from '../../engine/diagnose.ts';
import type { App } from '../app.ts';
import { findManifestFiles, findWorkspaceManifests } from '../manifest-files.ts';
import { parseManifests } from '../manifests.ts';
import type { SessionRun } from '../session.ts';
import { sourceOf, type Cluster } from './cluster.ts';

/** Puts the findings of a poll or of a stored run on the files of its cluster. */
export async function placeRun(_app: App, cluster: Cluster, run: Run): Promise<SessionRun> {
	const { access } = cluster;
	const find = () => (access.kind === 'connection' ? findManifestFiles(access.saved) : findWorkspaceManifests());
	const files = findingsOf(run.report).length === 0 ? [] : await find();
	return (await parseManifests(files)).place(run, sourceOf(cluster));
}
