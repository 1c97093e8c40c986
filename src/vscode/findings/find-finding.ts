import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { findingsOf } from '../../engine/report.ts';
import { findingKey, type Finding } from '../../model/finding.ts';
import type { App } from '../app.ts';
import type { WorkspaceFile } from '../files/manifest-files.ts';
import { placeAgain, readFilesOf } from '../files/manifests.ts';
import type { SessionRun } from '../session.ts';
import { FindingNode } from '../tree/finding-node.ts';

export interface FoundNow {
	readonly run: SessionRun;
	readonly finding: Finding;
	/** The files that configure the cluster, as they are now. */
	readonly files: readonly WorkspaceFile[];
}

/** A finding with its place in the current files, given as a tree item or as the keys of its run and itself. */
export async function findFinding(app: App, from: unknown, key: unknown): Promise<FoundNow> {
	const run = from instanceof FindingNode ? from.run : app.clusters.stateOf(String(from)).run;
	const wanted = from instanceof FindingNode ? findingKey(from.finding) : String(key);
	const files = run ? await readFilesOf(run) : [];
	const finding = run && findingsOf((await placeAgain(run, files)).report).find(each => findingKey(each) === wanted);
	if (!finding) {
		throw new ExpectedError(t('The finding no longer exists. Diagnose the cluster again.'));
	}
	return { run, finding, files };
}
