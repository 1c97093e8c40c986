import type { Uri } from 'vscode';
import type { ParsedFile } from '../../config/parse/index.ts';
import type { App } from '../app.ts';
import { readFileAnswers } from '../files/file-answers.ts';
import { isNamedBy } from '../files/manifest-files.ts';
import { knownFactsOf } from '../files/manifests.ts';
import type { PlacedRun } from '../files/own-files.ts';

/** Whether an open file belongs to a cluster, by what is known without connecting. */
export async function belongsTo(app: App, key: string, uri: Uri, file: ParsedFile): Promise<boolean> {
	const [{ sortFiles }, saved] = await Promise.all([
		import('../../config/belonging/sort-files.ts'),
		app.connections.find(key),
	]);
	// A diagnosis has also seen the other files of the workspace.
	const run: PlacedRun | undefined = app.clusters.stateOf(key).run;
	const isNamed = saved !== undefined && isNamedBy(saved, uri);
	const said = readFileAnswers(app.workspaceState, key).get(uri.toString()) ?? (isNamed || undefined);
	const sorted =
		run?.candidates?.find(each => each.uri === uri.toString()) ??
		sortFiles({ files: [file] }, await knownFactsOf(app, key), () => said).files[0];
	return sorted?.answer === 'yes';
}
