import assert from 'node:assert/strict';
import { commands, DiagnosticSeverity, languages, window, workspace, type Diagnostic } from 'vscode';
import { activate, codeOf, eventually, pause, workspaceUri } from './window.ts';

const kubeadm = (line: string) =>
	`apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.2\n${line}\n`;
const [faulty, correct] = [kubeadm('clusterNam: a'), kubeadm('clusterName: a')];
const typo = ['config/unknown-field'];

describe('Lint Workspace', () => {
	const uriOf = (name: string) => workspaceUri(`linted/${name}`);
	const write = (name: string, text: string) => workspace.fs.writeFile(uriOf(name), Buffer.from(text));
	const checksIn = (name: string) => languages.getDiagnostics(uriOf(name)).map(codeOf);
	const has = (name: string, checks: readonly string[]) =>
		eventually(`[${checks.join()}] in ${name}`, () => checksIn(name).join() === checks.join() || undefined);
	const lint = () => commands.executeCommand<string>('quorum.lintWorkspace');

	before(async () => {
		await activate();
		await Promise.all(['a', 'b', 'c', 'd'].map(name => write(`${name}/kubeadm.yaml`, faulty)));
		await write('a/kubeadm.old.yaml', faulty);
		await write('a/template.yaml', kubeadm('#@ if a:\nclusterName: a\n#@ end'));
		await workspace.getConfiguration('files').update('exclude', { '**/*.{old,bak}.yaml': true }, true);
		// In a browser it is on, and would save the text that must stay unsaved.
		await workspace.getConfiguration('files').update('autoSave', 'off', true);
	});

	after(async () => {
		await commands.executeCommand('workbench.action.closeAllEditors');
		await workspace.getConfiguration('files').update('exclude', undefined, true);
		await workspace.getConfiguration('files').update('autoSave', undefined, true);
		await workspace.fs.delete(uriOf(''), { recursive: true });
	});

	it('marks files that are not open, except excluded ones, and counts those that it could not check', async () => {
		assert.deepEqual(checksIn('a/kubeadm.yaml'), []);
		assert.match(await lint(), /^\d+ errors?, \d+ warnings?, \d+ info\. Could not check \d+ files?\.$/);
		assert.deepEqual(
			['a', 'b', 'c', 'd'].flatMap(name => checksIn(`${name}/kubeadm.yaml`)),
			[...typo, ...typo, ...typo, ...typo],
		);
		assert.deepEqual(checksIn('a/kubeadm.old.yaml'), []);
	});

	it('counts the unsaved text, and has each marker once while a file is opened and closed', async () => {
		const errors = async () => Number(/\d+/.exec(await lint())?.[0]);
		const before = await errors();
		// Unlike the API, the command does not keep the document after its editor.
		await commands.executeCommand('vscode.open', uriOf('b/kubeadm.yaml'));
		const editor = await eventually('the editor', () =>
			window.visibleTextEditors.find(({ document }) => document.uri.path.endsWith('b/kubeadm.yaml')),
		);
		await editor.edit(edit => edit.insert(editor.document.positionAt(faulty.length), 'dnss: {}\n'));
		await has('b/kubeadm.yaml', [...typo, ...typo]);
		assert.equal(await errors(), before + 1);
		assert.deepEqual(checksIn('b/kubeadm.yaml'), [...typo, ...typo]);
		await pause(1500);
		assert.ok(editor.document.isDirty);
		await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
		await eventually('the end of the document', () => editor.document.isClosed || undefined);
		await has('b/kubeadm.yaml', typo);
	});

	it('gives an open file the Kubernetes version of its folder, like the command line', async () => {
		await write('a/init.yaml', 'apiVersion: kubeadm.k8s.io/v1beta2\nkind: InitConfiguration\n');
		await lint();
		const editor = await window.showTextDocument(uriOf('a/init.yaml'));
		await editor.edit(edit => edit.insert(editor.document.positionAt(0), '# one\n'));
		const isMoved = ({ range }: Diagnostic) => range.start.line === 1;
		const marker = await eventually('the marker of the editor', () =>
			languages.getDiagnostics(uriOf('a/init.yaml')).find(isMoved),
		);
		assert.equal(marker.severity, DiagnosticSeverity.Error);
		await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
	});

	it('follows files that are changed, created and deleted', async () => {
		await write('c/kubeadm.yaml', correct);
		await write('a/new.yaml', faulty);
		await workspace.fs.delete(uriOf('d'), { recursive: true });
		await Promise.all([has('c/kubeadm.yaml', []), has('a/new.yaml', typo), has('d/kubeadm.yaml', [])]);
	});
});
