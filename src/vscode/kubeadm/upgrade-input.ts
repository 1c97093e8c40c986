import { Uri, workspace } from 'vscode';
import type { UpgradeInput } from '../../app/upgrade/check-upgrade.ts';
import { readUpgradeFiles } from '../../app/upgrade/read-files.ts';
import { mayBePatch } from '../../config/analysis/patch-names.ts';
import { parseFiles } from '../../config/parse/parse.ts';
import { withinMemory } from '../../config/parse/yaml/lean.ts';
import { findPatchFiles } from '../../config/patches/find-patches.ts';
import { readNodeSnapshots } from '../../operations/run/node-snapshots.ts';
import type { App } from '../app.ts';
import { openManifests } from '../files/manifests.ts';
import { readFolders } from '../language/lint-folders.ts';
import type { SessionRun } from '../session.ts';

export interface EditorInput extends UpgradeInput {
	readonly run: SessionRun | undefined;
	/** Of `files`, by their path. */
	readonly uris: ReadonlyMap<string, Uri>;
}

/** The files of a diagnosed cluster, or else all of the workspace, with the unsaved text of their editors. */
export async function readUpgradeInput(
	app: App,
	run: SessionRun | undefined,
	signal: AbortSignal,
): Promise<EditorInput> {
	if (run) {
		const manifests = await openManifests(app, run.source.key);
		const uris = new Map(manifests.files.map(({ path, uri }) => [path, Uri.parse(uri)]));
		const own = manifests.sort(run.collected.facts).own.files;
		// A patch does not show its cluster, but the configuration that names it does.
		const candidates = parseFiles(
			manifests.files.filter(({ path }) => mayBePatch(path) && !own.some(({ source }) => source.path === path)),
		);
		const patches = findPatchFiles(own, candidates.files);
		const nodeSnapshots = await readNodeSnapshots(message => app.log.warn(message));
		return { files: [...own, ...patches], skipped: [], run, uris, nodeSnapshots };
	}
	const { files, skipped } = await readFolders(signal, readUpgradeFiles);
	const open = new Map(workspace.textDocuments.map(document => [document.uri.toString(), document]));
	const sources = files.map(file => ({
		...file,
		text: open.get(Uri.file(file.path).toString())?.getText() ?? file.text,
	}));
	return {
		...parseFiles(withinMemory(sources)),
		skipped,
		run,
		uris: new Map(files.map(({ path }) => [path, Uri.file(path)])),
	};
}
