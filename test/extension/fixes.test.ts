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
import { activate, diagnosticsOf, eventually, workspaceUri } from './window.ts';

const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.2\n';
const subnet = (key: string, value = '10.244.0.0/16') => `${head}networking:\n  ${key}: ${value}`;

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

const typoIn = ({ uri }: TextDocument) => eventually('the typo', () => diagnosticsOf(uri, 'config/unknown-field')[0]);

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
			const document = await open(`${name}/a.yaml`, encode(subnet('podSubnt')), encoding);
			await typoIn(document);
			assert.ok((await fixAll(document)) && (await document.save()));
			assert.deepEqual(Buffer.from(await workspace.fs.readFile(document.uri)), encode(subnet('podSubnet')));
		});
	}

	for (const [name, comment] of [
		['latin1', '# Gr\xf6\xdfe\n'],
		['mixed', '# a\r\n'],
	]) {
		it(`are not offered if saving would change other bytes: ${name}`, async () => {
			const document = await open(`${name}/a.yaml`, inLatin1(comment + subnet('podSubnt')));
			await typoIn(document);
			assert.deepEqual(await editsIn(document, 'quickfix'), []);
			assert.equal(await fixAll(document), false);
		});
	}

	it('are not offered if they would add an error', async () => {
		const document = await open('error/a.yaml', subnet('podSubnt', 'nonsense'));
		await typoIn(document);
		assert.equal(await fixAll(document), false);
		const actions = await editsIn(document, 'quickfix');
		assert.deepEqual(
			actions.map(({ title }) => title),
			['Ignore config/unknown-field here'],
		);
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

	it('are all offered at the lightbulb if there are several', async () => {
		const several = `${subnet('podSubnt')}\n  dnsDomian: cluster.local\n`;
		const document = await open('bulb/a.yaml', several);
		await typoIn(document);
		const actions = await commands.executeCommand<CodeAction[]>(
			'vscode.executeCodeActionProvider',
			document.uri,
			new Range(4, 3, 4, 3),
			'quickfix',
		);
		const { command } = actions.find(({ title }) => title === 'Fix all auto-fixable problems') ?? {};
		assert.ok(command);
		await commands.executeCommand(command.command, ...(command.arguments ?? []));
		assert.equal(document.getText(), `${subnet('podSubnet')}\n  dnsDomain: cluster.local\n`);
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
			await editor.edit(edit => edit.insert(new Position(3, 0), subnet('podSubnt').slice(head.length)));
			await commands.executeCommand('workbench.action.files.save');
			assert.equal(Buffer.from(await workspace.fs.readFile(document.uri)).toString(), subnet('podSubnet'));
		} finally {
			await settings.update('codeActionsOnSave', undefined, true);
			await files.update('autoSave', undefined, true);
		}
	});

	it('are all applied if VS Code asks for other actions while Fix All waits for the file', async () => {
		const disk = new SlowDisk(subnet('podSubnt'));
		const markers = languages.createDiagnosticCollection('other');
		let requests = 0;
		const ending = Disposable.from(
			markers,
			workspace.registerFileSystemProvider('slow', disk),
			languages.registerCodeActionsProvider({ scheme: 'slow' }, { provideCodeActions: () => void requests++ }),
		);
		try {
			const { document } = await window.showTextDocument(Uri.parse('slow:/kubeadm.yaml'));
			await typoIn(document);
			await eventually('the first request', () => requests || undefined);
			disk.hold();
			await commands.executeCommand('editor.action.fixAll');
			await eventually('the read', () => disk.waiting || undefined);
			// Each marker causes a request after 250 ms, and the first request replaces that of Fix All after 500 ms.
			for (const message of ['a', 'b', 'c', 'd']) {
				const before = requests;
				markers.set(document.uri, [new Diagnostic(new Range(0, 0, 0, 1), message)]);
				await eventually('the next request', () => requests > before || undefined);
			}
			disk.release();
			await eventually('the fix', () => document.getText() === subnet('podSubnet') || undefined);
		} finally {
			disk.release();
			await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
			ending.dispose();
		}
	});
});
