import assert from 'node:assert/strict';
import { commands, extensions, languages, Uri, workspace, type Diagnostic } from 'vscode';
import type { Api } from '../../src/extension.ts';
import type { Report } from '../../src/engine/diagnose.ts';
import { sceneVariable, type Scene } from '../harness/scene.ts';

/** The harness sets this variable. */
export const scene = JSON.parse(process.env[sceneVariable] ?? '{}') as Scene;

export const extensionId = 'quorum-tools.quorum';

export async function activate(): Promise<Api> {
	const extension = extensions.getExtension<Api>(extensionId);
	assert.ok(extension, 'the extension is not installed');
	return extension.activate();
}

/** Runs "Diagnose etcd" like the tree, and returns the report. */
export async function diagnose(connection: string): Promise<Report> {
	const report = await commands.executeCommand<Report | undefined>('quorum.diagnoseEtcd', connection);
	assert.ok(report, `${connection} was not diagnosed`);
	return report;
}

export function workspaceUri(path: string): Uri {
	const [folder] = workspace.workspaceFolders ?? [];
	assert.ok(folder, 'no folder is open');
	return Uri.joinPath(folder.uri, path);
}

export function codeOf({ code }: Diagnostic): string {
	return typeof code === 'object' ? String(code.value) : String(code);
}

/** The diagnostics of one check in one document. */
export function diagnosticsOf(uri: Uri, check: string): Diagnostic[] {
	return languages.getDiagnostics(uri).filter(each => codeOf(each) === check);
}

/** Waits for an asynchronous result of VS Code. The limit only names what never came: a stalled machine must not reach it. */
export async function eventually<T>(what: string, look: () => T | undefined | Promise<T | undefined>): Promise<T> {
	for (const deadline = Date.now() + 120_000; Date.now() < deadline; await pause(20)) {
		const found = await look();
		if (found !== undefined) {
			return found;
		}
	}
	throw new Error(`Timed out waiting for ${what}`);
}

export function pause(ms: number): Promise<void> {
	return new Promise(resolve => setTimeout(resolve, ms));
}
