import { Disposable, workspace, type Uri } from 'vscode';
import type { App } from '../app.ts';
import { moveFileAnswers } from './file-answers.ts';
import type { PlacedRun } from './own-files.ts';
import type { SessionRun } from '../session.ts';

/** Delay between the last keystroke and the update. */
const settleMs = 150;

/** Keeps the findings of all clusters on their lines while files change, and asks on the page about files without evidence. */
export function followFiles(app: App): Disposable {
	const edited = new Set<string>();
	const asked = new Map<string, string>();
	let asking = Promise.resolve();
	let timer: NodeJS.Timeout | undefined;
	let placing = Promise.resolve();
	let watcher: Disposable | undefined;
	const placeEdited = async () => {
		const { placeAgain } = await import('./manifests.ts');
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
	const onCluster = (key: string) => {
		const { id, run }: { id: string; run: PlacedRun | undefined } = app.clusters.stateOf(key);
		if (run && run.files.size > 0) {
			watcher ??= watchFiles(onFile);
		}
		// The questions take a search of the workspace, so a poll that changes no answer does not draw them again.
		const answers = JSON.stringify([id, run?.candidates, run?.isOfOtherFiles]);
		if (asked.get(key) !== answers) {
			asked.set(key, answers);
			asking = asking
				.then(async () => (await import('./file-questions.ts')).drawFileQuestions(app, key))
				.catch(error => app.log.bug(error));
		}
	};
	const move = (from: string, to?: string) =>
		void moveFileAnswers(app.workspaceState, from, to).catch(error => app.log.bug(error));
	return Disposable.from(
		app.clusters.onDidRename(({ from, to }) => move(from.key, to.key)),
		app.clusters.onDidForget(key => {
			asked.delete(key);
			move(key);
		}),
		workspace.onDidChangeTextDocument(({ document }) => onFile(document.uri)),
		// Unsaved changes end with their editor.
		workspace.onDidCloseTextDocument(({ uri }) => onFile(uri)),
		app.clusters.onDidChange(key => key !== undefined && onCluster(key)),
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
