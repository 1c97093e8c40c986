import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { commands, extensions, LanguageModelTextPart, lm, Range, Uri, window, workspace } from 'vscode';
import type { Report } from '../../src/engine/diagnose.ts';
import { explain } from '../../src/engine/explain.ts';
import { activate, diagnose, diagnosticsOf, eventually, extensionId, scene, workspaceUri } from './window.ts';

interface Causes {
	readonly causes: readonly { readonly cause: string; readonly because: string }[];
}

const firstCause = ({ causes: [first] }: Causes) => `${first?.cause}: ${first?.because}`;

describe('An error in the manifest of a member that is down', () => {
	const check = 'config/etcd-flag-unknown';
	const original = workspaceUri('manifests/etcd-m2.yaml');
	// No other test has opened this path.
	const manifest = workspaceUri('manifests/etcd-m2-changed.yaml');
	const recording = Uri.file(join(scene.configHome, 'refused.json'));
	let bytes: Uint8Array;
	let live: Report;
	let expected: string;

	before(async () => {
		await activate();
		bytes = await workspace.fs.readFile(original);
		await workspace.fs.delete(original);
		const text = Buffer.from(bytes).toString().replace('--quota-backend-bytes', '--quota-backend-byte');
		await workspace.fs.writeFile(manifest, Buffer.from(text));
		live = await diagnose('team');
		await commands.executeCommand('quorum.recordRun', 'team', recording, false);
		const cli = join(extensions.getExtension(extensionId)?.extensionPath ?? '', 'dist', 'cli.js');
		const source = ['--endpoints', scene.endpoints.join(), '--manifests', 'manifests'];
		const { stdout } = spawnSync(process.execPath, [cli, 'diagnose', ...source, '--window', '0', '--format', 'json'], {
			cwd: workspaceUri('.').fsPath,
			env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
			encoding: 'utf8',
			timeout: 120_000,
		});
		expected = firstCause(JSON.parse(stdout));
	});

	after(async () => {
		await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
		await workspace.fs.delete(manifest);
		await workspace.fs.writeFile(original, bytes);
		await diagnose('team');
	});

	it('is the cause in the window, as on the command line', () => {
		assert.match(expected, /m2 cannot start.*quota-backend-byte\b/);
		assert.equal(firstCause(explain(live)), expected);
	});

	it('is the cause in a recording', async () => {
		const replayed = await commands.executeCommand<Report>('quorum.replayRecording', recording);
		await commands.executeCommand('quorum.removeReport', `recording:${recording.toString()}`);
		assert.equal(firstCause(explain(replayed)), expected);
	});

	it('is the cause for an assistant', async () => {
		const options = { input: { recording: recording.fsPath }, toolInvocationToken: undefined };
		const [answer] = (await lm.invokeTool('quorum_diagnose', options)).content;
		assert.ok(answer instanceof LanguageModelTextPart);
		assert.equal(firstCause(JSON.parse(answer.value)), expected);
	});

	it('is read by an assistant in the shown cluster, without the IDs of checks that did not run', async () => {
		const ask = async (name: string) =>
			JSON.parse(Object((await lm.invokeTool(name, { input: {}, toolInvocationToken: undefined })).content[0]).value);
		await commands.executeCommand('workbench.action.closeAllEditors');
		await commands.executeCommand('quorum.showReport', 'team');
		const { notChecked, ...answer } = await ask('quorum_diagnose');
		assert.equal(firstCause(answer), expected);
		assert.deepEqual(Object.keys(notChecked[0]), ['reason', 'count']);
		assert.deepEqual((await ask('quorum_read_objects')).kinds, ['EtcdMember']);
		await commands.executeCommand('workbench.action.closeAllEditors');
	});

	// A double answers the question, because a test cannot press a button of a modal dialog.
	it('gives an assistant the log of an application only after the user has allowed it once', async () => {
		const run = JSON.parse(Buffer.from(await workspace.fs.readFile(recording)).toString());
		run.facts.podLogs = [{ namespace: 'shop', pod: 'web', container: 'app', previous: false, lines: ['sold out'] }];
		const path = join(scene.configHome, 'with-log.json');
		await workspace.fs.writeFile(Uri.file(path), Buffer.from(JSON.stringify(run)));
		const options = { input: { recording: path, log: 'pod/shop/web/app' }, toolInvocationToken: undefined };
		const read = async () => JSON.stringify((await lm.invokeTool('quorum_read_logs', options)).content);
		const { showWarningMessage } = window;
		const answers = [undefined, 'Allow'];
		Object.assign(window, { showWarningMessage: async () => answers.shift() });
		try {
			await assert.rejects(read, /has not allowed/);
			assert.match(await read(), /sold out/);
			assert.match(await read(), /sold out/);
		} finally {
			Object.assign(window, { showWarningMessage });
		}
	});

	it('is marked once: by the diagnosis, and by lint while the file is open', async () => {
		const markedBy = (who: string) =>
			eventually(`markers by [${who}]`, () => {
				// The connection "own" leads to the same cluster, and its row in the sidebar polls. Within a minute, it marks the file too.
				const found = diagnosticsOf(manifest, check)
					.filter(({ message }) => !/^own:/.test(message))
					.map(({ message }) => (/^team:/.test(message) ? 'run' : 'lint'));
				return found.join() === who || undefined;
			});
		await markedBy('run');
		const editor = await window.showTextDocument(manifest);
		await markedBy('lint');
		const { document } = editor;
		const end = document.positionAt(document.getText().indexOf('byte=') + 'byte'.length);
		assert.ok(await editor.edit(builder => builder.replace(new Range(end, end), 's')));
		await markedBy('');
	});
});
