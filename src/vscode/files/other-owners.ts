import type { App } from '../app.ts';
import { readFileAnswers } from './file-answers.ts';
import { findOwnFiles, knownFactsOf } from './manifests.ts';
import { withOtherOwners, type Candidate, type FileOwner } from './own-files.ts';

/** The files without evidence for a cluster, with the answer "no" for those that belong to another one. Connects to nothing. */
export async function applyOtherOwners<File extends Omit<Candidate, 'isOwn'>>(
	app: App,
	key: string,
	files: readonly File[],
): Promise<readonly File[]> {
	if (!files.some(({ answer }) => answer === 'unknown')) {
		return files;
	}
	const owners: FileOwner[] = [];
	for (const { key: other, name, access } of await app.clusters.all()) {
		// A kubeconfig can have hundreds of contexts, of which nothing is known.
		const isKnown =
			app.clusters.stateOf(other).shown !== undefined || readFileAnswers(app.workspaceState, other).size > 0;
		if (other !== key && (access.kind === 'connection' || (access.kind === 'context' && isKnown))) {
			const uris = (await findOwnFiles(app, other)).map(({ uri }) => uri);
			owners.push({ name, facts: await knownFactsOf(app, other), uris });
		}
	}
	return withOtherOwners(files, await knownFactsOf(app, key), owners);
}
