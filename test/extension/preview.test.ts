import assert from 'node:assert/strict';
import {
	commands,
	languages,
	Range,
	Selection,
	window,
	workspace,
	type CodeLens,
	type DocumentLink,
	type TextDocument,
	type TextEditor,
	type Uri,
} from 'vscode';
import { activate, eventually } from './window.ts';

const content = [
	'apiVersion: kubeadm.k8s.io/v1beta4',
	'kind: ClusterConfiguration',
	'kubernetesVersion: v1.36.2',
	'networking:',
	'  serviceSubnet: 10.100.0.0/16',
	'',
].join('\n');

describe('Preview Control Plane', () => {
	let editor: TextEditor;
	let preview: TextDocument;
	const shows = (text: string) => eventually(text, () => preview.getText().includes(text) || undefined);
	const setSubnet = (text: string) => editor.edit(edit => edit.replace(new Range(4, 17, 4, 99), text));

	before(async () => {
		await activate();
		editor = await window.showTextDocument(await workspace.openTextDocument({ language: 'yaml', content }));
	});

	after(async () => {
		await window.showTextDocument(editor.document, editor.viewColumn);
		await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
		await commands.executeCommand('workbench.action.closeAllEditors');
	});

	it('opens from its CodeLens beside the file, which keeps the focus', async () => {
		const lenses = await commands.executeCommand<CodeLens[]>('vscode.executeCodeLensProvider', editor.document.uri);
		const { command } = lenses.find(lens => lens.command?.title === 'Preview Control Plane') ?? {};
		assert.ok(command);
		const uri = await commands.executeCommand<Uri>(command.command, ...(command.arguments ?? []));
		preview = await workspace.openTextDocument(uri);
		assert.match(preview.getText(), /--service-cluster-ip-range=10\.100\.0\.0\/16 +# line 5/);
		assert.equal(window.activeTextEditor, editor);
		assert.notEqual(window.visibleTextEditors.find(({ document }) => document === preview)?.viewColumn ?? 1, 1);
	});

	it('follows the text, and keeps the last result while that is not valid', async () => {
		await setSubnet('10.200.0.0/16');
		await shows('--service-cluster-ip-range=10.200.0.0/16');
		await setSubnet('"10.3');
		await shows('This is the last valid result.');
		await shows('--service-cluster-ip-range=10.200.0.0/16');
		assert.deepEqual(languages.getDiagnostics(preview.uri), []);
	});

	it('scrolls to what the line of the cursor sets', async () => {
		editor.selection = new Selection(4, 0, 4, 0);
		const isVisible = () =>
			window.visibleTextEditors
				.find(({ document }) => document === preview)
				?.visibleRanges.some(range => preview.getText(range).includes('10.200.0.0/16'));
		await eventually('the flag', () => isVisible() || undefined);
		editor.selection = new Selection(0, 0, 0, 0);
	});

	it('links a value to its line', async () => {
		const links = await commands.executeCommand<DocumentLink[]>('vscode.executeLinkProvider', preview.uri);
		const { target } = links.find(({ range }) => preview.getText(range).startsWith('--service-cluster-ip')) ?? {};
		assert.equal(target?.scheme, 'command');
		await window.showTextDocument(preview, 2);
		await commands.executeCommand(target.path, ...JSON.parse(target.query));
		await eventually(
			'the line',
			() => (window.activeTextEditor === editor && editor.selection.active.line === 4) || undefined,
		);
	});
});
