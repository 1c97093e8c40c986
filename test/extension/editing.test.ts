import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import {
	commands,
	languages,
	MarkdownString,
	Position,
	Range,
	Uri,
	workspace,
	WorkspaceEdit,
	type CodeAction,
	type CodeLens,
	type CompletionList,
	type DocumentLink,
	type Hover,
	type InlayHint,
	type TextDocument,
} from 'vscode';
import { makePki } from '../support/pki.ts';
import { activate, codeOf, diagnosticsOf, eventually, scene, workspaceUri } from './window.ts';

const text = [
	'apiVersion: kubeadm.k8s.io/v1beta4',
	'kind: ClusterConfiguration',
	'kubernetesVersion: v1.36.2',
	'etcd:',
	'  local:',
	'    extraArgs:',
	'      - name: quota-backend-bytes',
	'        value: "8589934592"',
	'networking:',
	'  podSubnet: 10.244.0.0/16',
	'',
].join('\n');

function at(document: TextDocument, word: string) {
	return document.positionAt(document.getText().indexOf(word) + 2);
}

async function hovered(document: TextDocument, word: string): Promise<string> {
	const hovers = await commands.executeCommand<Hover[]>(
		'vscode.executeHoverProvider',
		document.uri,
		at(document, word),
	);
	return hovers
		.flatMap(({ contents }) => contents)
		.map(content => (content instanceof MarkdownString ? content.value : ''))
		.join('\n');
}

describe('The editor with a kubeadm file', () => {
	let document: TextDocument;

	before(async () => {
		await activate();
		document = await workspace.openTextDocument({ language: 'yaml', content: text });
	});

	it('describes fields and flags on hover', async () => {
		assert.match(await hovered(document, 'podSubnet'), /CIDR range for pods/);
		assert.match(await hovered(document, '8589934592'), /is 8 GiB/);
	});

	it('completes fields, flags, and values', async () => {
		const offered = async (content: string) => {
			const typed = await workspace.openTextDocument({ language: 'yaml', content });
			const end = typed.positionAt(content.length);
			const list = await commands.executeCommand<CompletionList>(
				'vscode.executeCompletionItemProvider',
				typed.uri,
				end,
			);
			return list.items.map(({ label }) => (typeof label === 'string' ? label : label.label));
		};
		assert.ok((await offered(`${text}  serv`)).includes('serviceSubnet'));
		assert.ok((await offered(`${text}encryptionAlgorithm: `)).includes('ECDSA-P256'));
		const pod = ['apiVersion: v1', 'kind: Pod', 'spec:', '  containers:', '  - command:', '    - etcd', '    - --quo'];
		assert.ok((await offered(pod.join('\n'))).includes('--quota-backend-bytes'));
	});

	for (const language of ['plaintext', 'properties', 'markdown']) {
		it(`recognizes the file in the language mode ${language}, and keeps its markers while a line is typed`, async () => {
			const typed = await workspace.openTextDocument({ language, content: text.replace('podSubnet', 'podSubnt') });
			const { uri } = typed;
			const { range } = await eventually('the typo', () => diagnosticsOf(uri, 'config/unknown-field')[0]);
			const fixesAt = async (place: Range) =>
				(await commands.executeCommand<CodeAction[]>('vscode.executeCodeActionProvider', uri, place))
					.map(({ title }) => title)
					.filter(title => title.startsWith('Rename'));
			assert.deepEqual(await fixesAt(range), ['Rename to "podSubnet"']);
			assert.match(await hovered(typed, '8589934592'), /is 8 GiB/);

			const edit = new WorkspaceEdit();
			edit.insert(uri, new Position(5, 0), '    ser\n');
			await workspace.applyEdit(edit);
			await eventually('the syntax error', () => diagnosticsOf(uri, 'config/yaml-invalid')[0]);
			const kept = languages.getDiagnostics(uri).find(each => codeOf(each) === 'config/unknown-field');
			assert.ok(kept);
			assert.equal(typed.getText(kept.range), 'podSubnt');
			assert.deepEqual(await fixesAt(kept.range), []);
			const list = await commands.executeCommand<CompletionList>(
				'vscode.executeCompletionItemProvider',
				uri,
				new Position(5, 7),
			);
			assert.ok(list.items.some(({ label }) => typeof label !== 'string' && label.label === 'serverCertSANs'));
		});
	}

	it('shows inlay hints for numbers', async () => {
		const hints = await commands.executeCommand<InlayHint[]>(
			'vscode.executeInlayHintProvider',
			document.uri,
			new Range(0, 0, document.lineCount, 0),
		);
		assert.deepEqual(
			hints.map(({ label }) => label),
			['8 GiB'],
		);
	});

	it('links to existing certificates, and shows their expiry', async () => {
		const folder = workspaceUri('node/etc/kubernetes/pki/etcd');
		mkdirSync(folder.fsPath, { recursive: true });
		const pki = await makePki(folder.fsPath);
		await pki.issue('named', { dnsNames: ['cp-1'], notAfter: new Date('2099-01-31T12:00:00Z') });
		const uri = workspaceUri('node/etc/kubernetes/manifests/etcd.yaml');
		const pod = ['apiVersion: v1', 'kind: Pod', 'spec:', '  containers:', '  - command:', '    - etcd'];
		const flags = ['--cert-file=/etc/kubernetes/pki/etcd/named.crt', '--key-file=/etc/kubernetes/pki/etcd/absent.key'];
		const content = [...pod, ...flags.map(flag => `    - ${flag}`), ''].join('\n');
		await workspace.fs.writeFile(uri, new TextEncoder().encode(content));
		const manifest = await workspace.openTextDocument(uri);
		const links = await commands.executeCommand<DocumentLink[]>('vscode.executeLinkProvider', uri, 10);
		assert.deepEqual(
			links.map(({ range, target }) => [manifest.getText(range), target?.path]),
			[['/etc/kubernetes/pki/etcd/named.crt', Uri.joinPath(folder, 'named.crt').path]],
		);
		const hints = await commands.executeCommand<InlayHint[]>(
			'vscode.executeInlayHintProvider',
			uri,
			new Range(0, 0, manifest.lineCount, 0),
		);
		assert.match(hints.map(({ label }) => label).join(), /^valid until 2099-01-31 \(\d+ d\): cp-1, /);
	});

	it('offers a diagnosis if a connection belongs to the cluster of the file', async () => {
		const lensesOf = async (endpoint: string) => {
			const pod = ['apiVersion: v1', 'kind: Pod', 'spec:', '  containers:', '  - command:', '    - etcd'];
			const content = [...pod, '    - --name=m0', `    - --listen-client-urls=${endpoint}`, ''].join('\n');
			const manifest = await workspace.openTextDocument({ language: 'yaml', content });
			return commands.executeCommand<CodeLens[]>('vscode.executeCodeLensProvider', manifest.uri, 10);
		};
		const titles = (await lensesOf(scene.endpoints[0] ?? '')).map(({ command }) => command?.title);
		assert.deepEqual(titles.sort(), ['Diagnose this cluster (own)', 'Diagnose this cluster (team)']);
		assert.deepEqual(await lensesOf('http://127.0.0.1:1'), []);
	});
});
