import { Disposable, languages, workspace, type Uri } from 'vscode';
import type { App } from '../app.ts';
import { statusUri } from '../documents/show.ts';
import { followFiles } from '../files/follow-files.ts';
import type { SessionRun } from '../session.ts';

/** Shows the findings of all clusters in the Problems view, each on the line that `finderOf` gives. */
export function registerLiveDiagnostics(app: App): Disposable {
	const collection = languages.createDiagnosticCollection('quorum-live');
	let timer: NodeJS.Timeout | undefined;
	let updating = Promise.resolve();
	let waiting: Promise<void> | undefined;
	let shown: readonly SessionRun[] = [];
	const { markers } = app.editing;
	// Lint reports after each keystroke, and placing the findings again is slow.
	let assumed: { readonly uri: string; readonly check: string; readonly covers: boolean }[] = [];
	const isCovered = (uri: string, check: string) => {
		const covers = markers.covers(uri, check);
		assumed.push({ uri, check, covers });
		return covers;
	};
	const onLint = () => assumed.some(({ uri, check, covers }) => markers.covers(uri, check) !== covers) && soon();
	const update = async () => {
		if (shown.length + app.clusters.runs().length === 0) {
			return;
		}
		const { showMarkers } = await import('./show-markers.ts');
		shown = app.clusters.runs();
		assumed = [];
		await showMarkers(collection, shown, isCovered);
	};
	const soon = () => {
		clearTimeout(timer);
		// One at a time, so that older markers never replace newer ones.
		timer = setTimeout(() => {
			waiting ??= updating.then(() => {
				waiting = undefined;
				return (updating = update().catch(error => app.log.bug(error)));
			});
		}, 0);
	};
	const onCluster = (key: string | undefined) => {
		const run = key === undefined ? undefined : app.clusters.stateOf(key).shown;
		if (run) {
			app.documents.refresh(statusUri(run));
		}
		soon();
	};
	// An object is read again when it is opened, and its lines can differ from those of the run.
	const onDocument = ({ uri }: { readonly uri: Uri }) => uri.scheme === 'quorum' && soon();
	return Disposable.from(
		collection,
		followFiles(app),
		app.clusters.onDidChange(onCluster),
		markers.onDidChange(onLint),
		workspace.onDidOpenTextDocument(onDocument),
		workspace.onDidChangeTextDocument(({ document }) => onDocument(document)),
		{ dispose: () => clearTimeout(timer) },
	);
}
