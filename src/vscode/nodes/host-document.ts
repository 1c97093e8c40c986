import { basename, posix } from 'node:path';
import { Uri } from 'vscode';
import { applyBaseline } from '../../app/leads/expected-text.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import type { SessionRun } from '../session.ts';
import { hostFilesOf } from '../../host/host-files.ts';
import { findEditableFile } from './edit/editable-files.ts';
import { viewScheme } from './edit/schemes.ts';

/** The file of a location: in the workspace, on this machine, in a bundle, or as it was read on a host. */
export function fileUriOf(run: SessionRun, name: string): Uri | undefined {
	const file = hostFilesOf(run.collected.facts).get(name);
	if (!file) {
		const uri = run.files.get(name);
		if (uri === undefined && name !== '' && run.source.kind === 'bundle') {
			return documentUri(
				'bundle',
				basename(name).replace(/\.(?:gz|zst|xz)$/, ''),
				JSON.stringify([run.source.key, name]),
			);
		}
		return uri === undefined ? undefined : Uri.parse(uri);
	}
	if (run.readableFiles?.has(name)) {
		return Uri.file(file.path);
	}
	const uri = documentUri('host', `${file.host} ${posix.basename(file.path)}`, `${name}\n${run.source.key}`);
	return findEditableFile(run, name) ? uri.with({ scheme: viewScheme }) : uri;
}

/** The name of the file of a host in its report, and the key of its cluster. */
export function parseHostUri({ query }: Uri): { readonly name: string; readonly key: string } {
	const split = query.lastIndexOf('\n');
	return { name: query.slice(0, split), key: query.slice(split + 1) };
}

/** The fragment of the URI of a file that is shown with the values of kubeadm. */
export const baselineFragment = 'kubeadm';

export async function renderHostFile({ clusters }: App, uri: Uri): Promise<string | undefined> {
	const { name, key } = parseHostUri(uri);
	await clusters.find(key);
	const { facts, shown } = clusters.stateOf(key);
	const text = hostFilesOf(facts).get(name)?.text;
	return text && uri.fragment === baselineFragment ? applyBaseline(name, text, shown?.report.leads ?? []) : text;
}
