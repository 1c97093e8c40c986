import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { commands, window, workspace, type CompletionList, type Hover } from 'vscode';
import { activate, diagnosticsOf, eventually, workspaceUri } from './window.ts';

const files = [
	{
		path: 'node-files/containerd/config.toml',
		text: 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\nsandbox_image = "https://example.com/pause"\n',
		check: 'config/containerd-value-invalid',
		word: 'sandbox_image',
		says: /pause container/,
		offers: 'max_concurrent_downloads',
	},
	{
		path: 'node-files/certs.d/docker.io/hosts.toml',
		text: '[host."https://mirror.example.com"]\ncapabilities = ["fetch"]\n',
		check: 'config/containerd-value-invalid',
		word: 'capabilities',
		says: /map tags to digests/,
		offers: 'skip_verify',
	},
	{
		path: 'node-files/providers.yaml',
		text: 'apiVersion: kubelet.config.k8s.io/v1\nkind: CredentialProviderConfig\nproviders:\n- name: a/b\n  matchImages: [a]\n',
		check: 'config/credential-provider-invalid',
		word: 'matchImages',
		says: /one part of the host name/,
		offers: 'defaultCacheDuration',
	},
	{
		path: 'node-files/providers.json',
		text: '{"apiVersion": "kubelet.config.k8s.io/v1", "kind": "CredentialProviderConfig",\n"providers": [{"name": "a/b",\n"matchImages": ["a"]}]}',
		check: 'config/credential-provider-invalid',
		word: 'matchImages',
		says: /one part of the host name/,
		offers: 'defaultCacheDuration',
	},
];

describe('The editor with the files of a node', () => {
	before(activate);

	after(async () => {
		await commands.executeCommand('workbench.action.closeAllEditors');
		rmSync(workspaceUri('node-files').fsPath, { recursive: true });
	});

	for (const { path, text, check, word, says, offers } of files) {
		it(`has markers, hover and completion in ${path}`, async () => {
			const uri = workspaceUri(path);
			mkdirSync(dirname(uri.fsPath), { recursive: true });
			writeFileSync(uri.fsPath, text);
			const document = await workspace.openTextDocument(uri);
			await window.showTextDocument(document);
			await eventually('the marker', () => diagnosticsOf(uri, check)[0]);
			const position = document.positionAt(text.indexOf(word) + 2);
			const hovers = await commands.executeCommand<Hover[]>('vscode.executeHoverProvider', uri, position);
			const shown = hovers.flatMap(({ contents }) =>
				contents.map(each => (typeof each === 'string' ? each : each.value)),
			);
			assert.match(shown.join('\n'), says);
			const { items } = await commands.executeCommand<CompletionList>(
				'vscode.executeCompletionItemProvider',
				uri,
				document.positionAt(text.indexOf(word)),
			);
			assert.ok(items.some(({ label }) => (typeof label === 'string' ? label : label.label) === offers));
		});
	}
});
