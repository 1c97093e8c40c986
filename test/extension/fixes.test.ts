import assert from 'node:assert/strict';
import {
	commands,
	Diagnostic,
	Disposable,
	languages,
	Position,
	Range,
	Uri,
	window,
	workspace,
	type CodeAction,
	type TextDocument,
} from 'vscode';
import { fixAll } from './fix-all.ts';
import { SlowDisk } from './slow-disk.ts';
import { activate, diagnosticsOf, eventually, pause, workspaceUri } from './window.ts';

const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.2\n';
const networking = (key: string, value: string) => `${head}networking:\n  ${key}: "${value}"`;
const spaced = networking('podSubnet', '10.244.0.0/16, fd00::/56');
const tight = networking('podSubnet', '10.244.0.0/16,fd00::/56');

async function open(path: string, bytes: Uint8Array | string, encoding?: string): Promise<TextDocument> {
	const uri = workspaceUri(`fixes/${path}`);
	await workspace.fs.writeFile(uri, Buffer.from(bytes));
	return encoding === undefined ? workspace.openTextDocument(uri) : workspace.openTextDocument(uri, { encoding });
}

/** The actions of a kind that would change the document. */
async function editsIn(document: TextDocument, kind: string): Promise<CodeAction[]> {
	const range = new Range(0, 0, document.lineCount, 0);
	const actions = await commands.executeCommand<CodeAction[]>(
		'vscode.executeCodeActionProvider',
		document.uri,
		range,
		kind,
	);
	return actions.filter(({ edit }) => edit && edit.size > 0);
}

const problemIn = ({ uri }: TextDocument, check = 'config/pod-subnet-invalid') =>
	eventually('the problem', () => diagnosticsOf(uri, check)[0]);

describe('Fixes in the editor', () => {
	before(activate);
	after(async () => {
		await commands.executeCommand('workbench.action.closeAllEditors');
		await workspace.fs.delete(workspaceUri('fixes'), { recursive: true });
	});

	const inLatin1 = (text: string) => Buffer.from(text, 'latin1');
	const kept: readonly (readonly [name: string, encode: (text: string) => Buffer, encoding?: string])[] = [
		['mark', text => Buffer.from(`\uFEFF# 配置\r\n${text.replaceAll('\n', '\r\n')}`)],
		['utf16', text => Buffer.from(`\uFEFF# 配置\n${text}`, 'utf16le')],
		['gbk', text => inLatin1(`# \xc5\xe4\xd6\xc3\n${text}`), 'gbk'],
	];
	for (const [name, encode, encoding] of kept) {
		it(`keep the other bytes of a file: ${name}`, async () => {
			const document = await open(`${name}/a.yaml`, encode(spaced), encoding);
			await problemIn(document);
			assert.ok((await fixAll(document)) && (await document.save()));
			assert.deepEqual(Buffer.from(await workspace.fs.readFile(document.uri)), encode(tight));
		});
	}

	for (const [name, comment] of [
		['latin1', '# Gr\xf6\xdfe\n'],
		['mixed', '# a\r\n'],
	]) {
		it(`are not offered if saving would change other bytes: ${name}`, async () => {
			const document = await open(`${name}/a.yaml`, inLatin1(comment + spaced));
			await problemIn(document);
			assert.deepEqual(await editsIn(document, 'quickfix'), []);
			assert.equal(await fixAll(document), false);
		});
	}

	it('are not offered if they would add an error', async () => {
		const document = await open('error/a.yaml', networking('podSubnt', 'nonsense'));
		await problemIn(document, 'config/unknown-field');
		assert.equal(await fixAll(document), false);
		const actions = await editsIn(document, 'quickfix');
		assert.deepEqual(
			actions.map(({ title }) => title),
			['Ignore config/unknown-field here'],
		);
	});

	it('are left to the user if they activate a setting that is ignored', async () => {
		const document = await open('ignored/a.yaml', networking('podSubnt', '10.244.0.0/16'));
		await problemIn(document, 'config/unknown-field');
		assert.equal(await fixAll(document), false);
		const rename = (await editsIn(document, 'quickfix')).find(({ title }) => title === 'Rename to "podSubnet"');
		assert.ok(rename && !rename.isPreferred);
	});

	it('migrate only as far as the Kubernetes version of the folder allows', async () => {
		await open('old/cluster.yaml', head.replace('v1beta4', 'v1beta3').replace('1.36', '1.29'));
		const document = await open('old/init.yaml', 'apiVersion: kubeadm.k8s.io/v1beta2\nkind: InitConfiguration\n');
		await window.showTextDocument(document);
		await commands.executeCommand('quorum.migrateKubeadm');
		assert.equal(document.getText(), 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\n');
		await document.save();
		assert.equal(await fixAll(document), false);
	});

	it('ask before they change the manifest of a node', async () => {
		const pod = [
			'apiVersion: v1',
			'kind: Pod',
			'metadata: {name: etcd, namespace: kube-system}',
			'spec:',
			'  containers:',
			'    - name: etcd',
			'      image: registry.k8s.io/etcd:3.6.4-0',
			'      command:',
			'        - etcd',
			'        - --experimental-watch-progress-notify-interval=5s',
			'',
		].join('\n');
		const document = await open('node/etc/kubernetes/manifests/etcd.yaml', pod);
		const action = await eventually('the quick fix', async () => {
			const actions = await commands.executeCommand<CodeAction[]>(
				'vscode.executeCodeActionProvider',
				document.uri,
				new Range(9, 14, 9, 14),
				'quickfix',
			);
			return actions.find(({ isPreferred }) => isPreferred);
		});
		const { command, edit } = action;
		assert.ok(command && !edit);
		const { showWarningMessage } = window;
		const answers = [undefined, undefined, 'Change File'];
		const details: string[] = [];
		Object.assign(window, {
			showWarningMessage: (_question: string, { detail }: { readonly detail: string }) => {
				details.push(detail);
				return Promise.resolve(answers.shift());
			},
		});
		try {
			assert.equal(await fixAll(document), false);
			await commands.executeCommand(command.command, ...(command.arguments ?? []));
			assert.equal(document.getText(), pod);
			await commands.executeCommand(command.command, ...(command.arguments ?? []));
			assert.equal(document.getText(), pod.replace('experimental-', ''));
			assert.equal(details.filter(detail => /quorum/i.test(detail)).length, 3);
		} finally {
			Object.assign(window, { showWarningMessage });
			await document.save();
		}
	});

	it('are all offered at the lightbulb if there are several', async () => {
		const several = `${spaced}\nclusterName: a\nclusterName: b\n`;
		const document = await open('bulb/a.yaml', several);
		await problemIn(document);
		const actions = await commands.executeCommand<CodeAction[]>(
			'vscode.executeCodeActionProvider',
			document.uri,
			new Range(4, 16, 4, 16),
			'quickfix',
		);
		const { command } = actions.find(({ title }) => title === 'Fix all auto-fixable problems') ?? {};
		assert.ok(command);
		await commands.executeCommand(command.command, ...(command.arguments ?? []));
		assert.equal(document.getText(), `${tight}\nclusterName: b\n`);
		await document.save();
	});

	it('are all applied when the file is saved', async () => {
		const settings = workspace.getConfiguration('editor');
		const files = workspace.getConfiguration('files');
		// Auto Save, the default in a browser, runs no code actions.
		await files.update('autoSave', 'off', true);
		await settings.update('codeActionsOnSave', { 'source.fixAll.quorum': 'explicit' }, true);
		try {
			const document = await open('save/a.yaml', head);
			const editor = await window.showTextDocument(document);
			await editor.edit(edit => edit.insert(new Position(3, 0), spaced.slice(head.length)));
			await commands.executeCommand('workbench.action.files.save');
			assert.equal(Buffer.from(await workspace.fs.readFile(document.uri)).toString(), tight);
		} finally {
			await settings.update('codeActionsOnSave', undefined, true);
			await files.update('autoSave', undefined, true);
		}
	});

	it('are all applied if VS Code asks for other actions while Fix All waits for the file', async () => {
		const disk = new SlowDisk(spaced);
		const markers = languages.createDiagnosticCollection('other');
		let requests = 0;
		const ending = Disposable.from(
			markers,
			workspace.registerFileSystemProvider('slow', disk),
			languages.registerCodeActionsProvider({ scheme: 'slow' }, { provideCodeActions: () => void requests++ }),
		);
		try {
			const { document } = await window.showTextDocument(Uri.parse('slow:/kubeadm.yaml'));
			await problemIn(document);
			await eventually('the first request', () => requests || undefined);
			disk.hold();
			// VS Code drops the command if a request of its own starts before even an immediate answer has arrived.
			for (let attempt = 0; disk.waiting === 0; attempt++) {
				assert.ok(attempt < 10, 'Fix All does not read the file.');
				await commands.executeCommand('editor.action.fixAll');
				await pause(1000);
			}
			// Each marker causes a request after 250 ms, and the first request replaces that of Fix All after 500 ms.
			for (const message of ['a', 'b', 'c', 'd']) {
				const before = requests;
				markers.set(document.uri, [new Diagnostic(new Range(0, 0, 0, 1), message)]);
				await eventually('the next request', () => requests > before || undefined);
			}
			disk.release();
			await eventually('the fix', () => document.getText() === tight || undefined);
		} finally {
			disk.release();
			await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
			ending.dispose();
		}
	});
});
