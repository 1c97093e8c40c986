import { Disposable, workspace, type Uri } from 'vscode';
import type { App } from '../app.ts';
import { moveFileAnswers } from './file-answers.ts';
import { placeAgain } from './manifests.ts';
import type { PlacedRun } from './own-files.ts';
import type { SessionRun } from '../session.ts';

/** Delay between the last keystroke and the update. */
const settleMs = 150;

/** Keeps the findings of all clusters on their lines while files change, and asks on the page about files without evidence. */
export function followFiles(app: App): Disposable {
	const edited = new Set<string>();
	const asked = new Map<string, PlacedRun['candidates']>();
	let timer: NodeJS.Timeout | undefined;
	let placing = Promise.resolve();
	let watcher: Disposable | undefined;
	const placeEdited = async () => {
		const keys = [...edited];
		edited.clear();
		await Promise.all(keys.map(key => replaceRuns(app, key, placeAgain)));
	};
	const onFile = (uri: Uri) => {
		const changed = uri.toString();
		const isChanged = (file: string) => file === changed || file.startsWith(`${changed}/`);
		const runs = app.clusters.runs().filter(({ files }) => [...files.values()].some(isChanged));
		if (runs.length > 0) {
			runs.forEach(({ source }) => edited.add(source.key));
			clearTimeout(timer);
			timer = setTimeout(() => (placing = placing.then(placeEdited).catch(error => app.log.bug(error))), settleMs);
		}
	};
	const onCluster = async (key: string) => {
		const run: PlacedRun | undefined = app.clusters.stateOf(key).run;
		if (run && run.files.size > 0) {
			watcher ??= watchFiles(onFile);
		}
		if (asked.get(key) !== run?.candidates) {
			asked.set(key, run?.candidates);
			const [{ setPagePart }, { filesPart }] = await Promise.all([
				import('../page/cluster-page.ts'),
				import('../page/files-part.ts'),
			]);
			const now = app.clusters.stateOf(key).run;
			setPagePart(key, 'files', now && filesPart(now));
		}
	};
	const move = (from: string, to?: string) =>
		void moveFileAnswers(app.workspaceState, from, to).catch(error => app.log.bug(error));
	return Disposable.from(
		app.clusters.onDidRename(({ from, to }) => move(from.key, to.key)),
		app.clusters.onDidForget(key => move(key)),
		workspace.onDidChangeTextDocument(({ document }) => onFile(document.uri)),
		// Unsaved changes end with their editor.
		workspace.onDidCloseTextDocument(({ uri }) => onFile(uri)),
		app.clusters.onDidChange(key => key !== undefined && void onCluster(key).catch(error => app.log.bug(error))),
		{ dispose: () => clearTimeout(timer) },
		{ dispose: () => watcher?.dispose() },
	);
}

/** Places the findings of a cluster again, and gives the result to all views. */
export async function replaceRuns(
	app: App,
	key: string,
	place: (run: SessionRun) => Promise<SessionRun>,
): Promise<void> {
	for (let run = app.session.latest(key); run;) {
		const placed = await place(run);
		// If a diagnosis has ended in the meantime, that one is placed.
		const latest = app.session.latest(key);
		if (latest === run && placed !== run) {
			app.session.replace(placed);
		}
		run = latest === run ? undefined : latest;
	}
	await app.clusters.placePollAgain(key, place);
}

/** Changes outside the editor, such as a checkout. */
function watchFiles(onFile: (uri: Uri) => void): Disposable {
	const watcher = workspace.createFileSystemWatcher('**/*');
	return Disposable.from(
		watcher,
		watcher.onDidChange(onFile),
		watcher.onDidCreate(onFile),
		watcher.onDidDelete(onFile),
	);
}
