import { join } from 'node:path';
import { Uri, workspace, type WorkspaceFolder } from 'vscode';
import { targetsOf } from '../../config/analysis/config-check.ts';
import { holdsConfiguration } from '../../config/analysis/config-signs.ts';
import { isConsidered } from '../../config/analysis/considered.ts';
import { lintFiles, readLintFiles } from '../../config/lint/lint-files.ts';
import { exclusionOf } from '../../config/node/exclusion.ts';
import type { WorkspaceFiles } from '../../config/node/workspace.ts';
import { configDocumentsOf } from '../../config/parse/index.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import type { Targets } from '../../model/facts.ts';
import type { FindingsByFile } from './file-markers.ts';
import { lintOptions } from './finding-diagnostics.ts';
import { isOurs } from './ours.ts';

/** The files of the workspace as they are on disk. */
export interface SavedFiles extends WorkspaceFiles {
	readonly folders: readonly string[];
	readonly excluded: readonly string[];
}

export interface LintedFolders {
	readonly report: Report;
	/** Also has the files without findings. */
	readonly findings: FindingsByFile;
	/** By URI, for the files that take their Kubernetes version from their folder. */
	readonly versions: ReadonlyMap<string, Targets>;
}

export function listLocalFolders(): WorkspaceFolder[] {
	return (workspace.workspaceFolders ?? []).filter(({ uri }) => uri.scheme === 'file');
}

export async function readFolders(signal: AbortSignal, read = readLintFiles): Promise<SavedFiles> {
	const folders = listLocalFolders().map(({ uri }) => uri.fsPath);
	const excluded = listLocalFolders().flatMap(({ uri }) =>
		Object.entries(workspace.getConfiguration('files', uri).get<Record<string, unknown>>('exclude') ?? {})
			.filter(([, isOn]) => isOn === true)
			.map(([glob]) => join(uri.fsPath, glob)),
	);
	return { folders, excluded, ...(await read(folders, signal, excluded)) };
}

/** Does what `quorum lint` does, with the settings of the window and the unsaved text of its editors. */
export async function lintFolders(
	{ files, skipped, folders, excluded }: SavedFiles,
	signal: AbortSignal,
	onFile?: (path: string, total: number) => void,
): Promise<LintedFolders> {
	const sources = new Map(files.map(file => [file.path, file]));
	for (const document of workspace.textDocuments.filter(({ isDirty, uri }) => isDirty && uri.scheme === 'file')) {
		const path = document.uri.fsPath;
		const folder = workspace.getWorkspaceFolder(document.uri)?.uri.fsPath;
		const isInside =
			folder !== undefined &&
			(isConsidered(path) || holdsConfiguration(document.getText())) &&
			!exclusionOf(excluded, folder)(path);
		if (sources.has(path) || (isInside && isOurs(document))) {
			sources.set(path, { ...sources.get(path), path, text: document.getText() });
		}
	}
	const withCertificates = workspace.isTrusted ? folders : [];
	const { report, set } = await lintFiles(
		[...sources.values()],
		withCertificates,
		lintOptions(),
		skipped,
		signal,
		({ path }) => onFile?.(path, sources.size),
	);
	const documents = configDocumentsOf(set);
	const versions = set.files.flatMap(({ source, configs }) => {
		const [own, ofFolder] = [targetsOf(configs[0], configs, {}), targetsOf(configs[0], documents, {})];
		return !own.kubernetes && ofFolder.kubernetes ? [[Uri.file(source.path).toString(), ofFolder] as const] : [];
	});
	const found = Map.groupBy(findingsOf(report), ({ location }) => location?.file);
	return {
		report,
		versions: new Map(versions),
		findings: new Map([...sources.keys()].map(path => [Uri.file(path).toString(), found.get(path) ?? []])),
	};
}
