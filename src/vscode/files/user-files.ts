import { Uri, workspace } from 'vscode';
import { ownFilesIn } from '../../app/own-files.ts';
import type { UserFiles } from '../../app/sources/diagnose.ts';
import { readCertificateFiles } from '../../config/node/certificate-files.ts';
import { certificatePathsOf, specsOf, type ManifestSet } from '../../config/parse/index.ts';
import { saidOf, type KnownFile } from './own-files.ts';

/** The files for a diagnosis, with the certificates that they name. As for lint, only those in a trusted workspace are read. */
export async function readUserFiles(
	set: ManifestSet,
	files: readonly KnownFile[],
	signal: AbortSignal,
): Promise<UserFiles> {
	const uris = new Map(files.map(({ path, uri }) => [path, uri]));
	const paths = certificatePathsOf(set).flatMap(each => {
		const uri = Uri.parse(uris.get(each.file) ?? '');
		return uri.scheme === 'file' ? [{ ...each, file: uri.fsPath }] : [];
	});
	const folders = workspace.isTrusted ? (workspace.workspaceFolders ?? []) : [];
	const roots = folders.filter(({ uri }) => uri.scheme === 'file').map(({ uri }) => uri.fsPath);
	const said = saidOf(files);
	return {
		specs: specsOf(set),
		ownFiles: ownFilesIn(set, () => said, await readCertificateFiles(paths, roots, signal)),
	};
}
