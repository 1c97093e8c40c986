import assert from 'node:assert/strict';
import { commands, Range, window, workspace, type CodeAction, type TextDocument } from 'vscode';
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
			const [all] = await editsIn(document, 'source.fixAll.quorum');
			assert.ok(all?.edit && (await workspace.applyEdit(all.edit)) && (await document.save()));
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
			assert.deepEqual(
				[...(await editsIn(document, 'quickfix')), ...(await editsIn(document, 'source.fixAll.quorum'))],
				[],
			);
		});
	}

	it('are not offered if they would add an error', async () => {
		const document = await open('error/a.yaml', subnet('podSubnt', 'nonsense'));
		await typoIn(document);
		const actions = [...(await editsIn(document, 'quickfix')), ...(await editsIn(document, 'source.fixAll.quorum'))];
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
		assert.deepEqual(await editsIn(document, 'source.fixAll.quorum'), []);
	});
});
