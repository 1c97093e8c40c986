import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { lookup } from 'node:dns/promises';
import { connect } from 'node:net';
import { commands, extensions, Uri, window, workspace } from 'vscode';
import { untilQuiet, watchOutside, type Outside } from './outside.ts';
import { activate, diagnose, eventually, extensionId, pause, scene } from './window.ts';

// This file must be the first by name, because it tests the first activation of the window.
describe('The extension before the first diagnosis', () => {
	let outside: Outside;
	let files: readonly Uri[];

	before(async () => {
		// VS Code starts processes for its file search and its Markdown preview, so these run before the recording.
		files = await workspace.findFiles('**/*.{yaml,yml}');
		await extensions.getExtension('vscode.markdown-language-features')?.activate();
		await untilQuiet();
	});

	beforeEach(() => {
		outside = watchOutside();
	});

	afterEach(() => outside.end());

	it('opens no socket and starts no process on activation, for its views, or for YAML files', async () => {
		assert.equal(extensions.getExtension(extensionId)?.isActive, false, 'the extension was already active');
		await commands.executeCommand('workbench.view.extension.quorum');
		await activate();
		await commands.executeCommand('quorum.clusters.focus');
		assert.ok(files.length >= 8, `${files.length} files`);
		for (const file of files) {
			await window.showTextDocument(file);
		}
		await commands.executeCommand('quorum.refreshClusters');
		await pause(1500);
		assert.deepEqual(outside.contacts, []);
	});

	it('is tested with a recorder that detects connections, DNS queries, and processes', async () => {
		const socket = connect(9, '127.0.0.1');
		await new Promise(resolve => socket.once('close', resolve).once('error', () => undefined));
		await lookup('localhost');
		spawnSync('true');
		await new Promise(resolve => spawn('true').once('close', resolve));
		const kinds = new Set(outside.contacts.map(contact => contact.split(' ')[0]));
		for (const kind of ['TCPWRAP', 'GETADDRINFOREQWRAP', 'spawnSync', 'spawn']) {
			assert.ok(kinds.has(kind), `${kind} is not among ${[...kinds].join(', ')}`);
		}
	});

	it('opens no socket for the sample report', async () => {
		await commands.executeCommand('quorum.openSample');
		assert.deepEqual(outside.contacts, []);
		await commands.executeCommand('quorum.removeReport', 'recording:sample');
	});

	// Last, because the diagnosed cluster is then polled.
	it('is tested with a recorder that detects the connections of a diagnosis', async () => {
		await diagnose('team');
		const own = outside.contacts.filter(contact => contact.startsWith('TCPWRAP') && contact.includes('/dist/'));
		assert.ok(own.length >= scene.endpoints.length, outside.contacts.join('\n'));
	});
});

describe('The extension', () => {
	it('registers every command of its manifest', async () => {
		await activate();
		// Another test validates the manifest.
		const manifest = extensions.getExtension(extensionId)?.packageJSON as {
			readonly contributes: { readonly commands: readonly { readonly command: string }[] };
		};
		const registered = new Set(await commands.getCommands(true));
		const missing = manifest.contributes.commands.filter(({ command }) => !registered.has(command));
		assert.ok(manifest.contributes.commands.length > 15);
		assert.deepEqual(missing, []);
	});

	it('opens the bundled documentation of a check', async () => {
		await commands.executeCommand('quorum.showCheck', 'etcd/quota-near-limit');
		const tabs = () => window.tabGroups.all.flatMap(group => group.tabs);
		await eventually('the page', () => tabs().find(({ label }) => label.includes('checks.md')));
		const page = Uri.joinPath(extensions.getExtension(extensionId)?.extensionUri ?? Uri.file('/'), 'docs', 'checks.md');
		assert.match((await workspace.openTextDocument(page)).getText(), /^## etcd\/quota-near-limit$/m);
	});
});
