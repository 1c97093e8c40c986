import { posix } from 'node:path';
import { Uri } from 'vscode';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import type { SessionRun } from '../session.ts';
import { hostFilesOf } from '../../host/host-files.ts';

/** The file of a location: in the workspace, on this machine, or as it was read on a host. */
export function fileUriOf(run: SessionRun, name: string): Uri | undefined {
	const file = hostFilesOf(run.collected.facts).get(name);
	if (!file) {
		const uri = run.files.get(name);
		return uri === undefined ? undefined : Uri.parse(uri);
	}
	return run.readableFiles?.has(name)
		? Uri.file(file.path)
		: documentUri('host', `${file.host} ${posix.basename(file.path)}`, `${name}\n${run.source.key}`);
}

export async function renderHostFile({ clusters }: App, query: string): Promise<string | undefined> {
	const split = query.lastIndexOf('\n');
	const key = query.slice(split + 1);
	await clusters.find(key);
	return hostFilesOf(clusters.stateOf(key).facts).get(query.slice(0, split))?.text;
}
