import assert from 'node:assert/strict';
import {
	commands,
	DiagnosticSeverity,
	languages,
	Range,
	Uri,
	workspace,
	WorkspaceEdit,
	type CodeAction,
	type Diagnostic,
} from 'vscode';
import { activate, codeOf, diagnose, diagnosticsOf, eventually, pause, scene, workspaceUri } from './window.ts';

const check = 'etcd/quota-near-limit';
const flag = '--quota-backend-bytes=16777216';

async function edit(uri: Uri, range: Range, text: string): Promise<void> {
	const change = new WorkspaceEdit();
	change.replace(uri, range, text);
	assert.ok(await workspace.applyEdit(change));
}

describe('Diagnostics of a run', () => {
	const manifest = workspaceUri('manifests/etcd-m0.yaml');
	const only = (): Diagnostic | undefined => diagnosticsOf(manifest, check)[0];

	before(async () => {
		await activate();
		await diagnose('team');
	});

	it('are at the flag in the manifest that causes them', async () => {
		const diagnostic = await eventually('a diagnostic in the manifest', only);
		const document = await workspace.openTextDocument(manifest);
		assert.equal(diagnosticsOf(manifest, check).length, 1);
		assert.equal(document.getText(diagnostic.range), flag);
		assert.equal(diagnostic.range.start.line, document.getText().split('\n').indexOf(`    - ${flag}`));
		assert.equal(diagnostic.source, 'Quorum');
		assert.match(diagnostic.message, /^team: m0 .*16 MiB/);
		assert.doesNotMatch(diagnostic.message, /\d:\d\d:\d\d/);
	});

	it('are not set again while nothing changes, which would cancel the lightbulb', async () => {
		// The first polls after a diagnosis can have other findings.
		await eventually('a marker that stays', async () => {
			const shown = only();
			// A document of Quorum that is opened has all findings placed again.
			await workspace.openTextDocument(Uri.parse(`quorum:/other/${Date.now()}`));
			await pause(3000);
			return only() === shown ? shown : undefined;
		});
	});

	it('link to the documentation of the check and to the member', async () => {
		const diagnostic = await eventually('a diagnostic in the manifest', only);
		// Only a code with a link is an object.
		const { target } = diagnostic.code as { readonly target: Uri };
		assert.equal(target.authority, 'quorum-tools.quorum');
		assert.equal(target.path, `/check/${check}`);
		const [related] = diagnostic.relatedInformation ?? [];
		assert.ok(related);
		assert.ok(related.message.includes(`m0 (${scene.endpoints[0]})`), related.message);
		const status = await workspace.openTextDocument(related.location.uri);
		assert.match(status.getText(related.location.range), /name: "m0"/);
	});

	it('are in the generated status document if no file causes them', async () => {
		const found = languages.getDiagnostics().flatMap(([uri, all]) => all.map(diagnostic => ({ uri, diagnostic })));
		const silent = found.find(({ diagnostic }) => codeOf(diagnostic) === 'etcd/member-unreachable');
		assert.ok(silent, found.map(({ diagnostic }) => codeOf(diagnostic)).join(', '));
		const document = await workspace.openTextDocument(silent.uri);
		assert.ok(document.getText().includes(scene.endpoints[2] ?? 'no third endpoint'));
		assert.notEqual(document.lineAt(silent.diagnostic.range.start.line).text.trim(), '');
	});

	it('move with the flag when lines are inserted above it', async () => {
		const before = (await eventually('a diagnostic in the manifest', only)).range.start.line;
		await edit(manifest, new Range(0, 0, 0, 0), '# one\n# two\n# three\n');
		const moved = await eventually('the diagnostic three lines below', () =>
			only()?.range.start.line === before + 3 ? only() : undefined,
		);
		assert.equal((await workspace.openTextDocument(manifest)).getText(moved.range), flag);
		await edit(manifest, new Range(0, 0, 3, 0), '');
		await eventually('the diagnostic where it was', () => only()?.range.start.line === before || undefined);
	});

	it('are suppressed by a comment until it is removed', async () => {
		const { end } = (await eventually('a diagnostic in the manifest', only)).range;
		const comment = ` # quorum-ignore: ${check}`;
		await edit(manifest, new Range(end, end), comment);
		await eventually('no diagnostic of this check', () => only() === undefined || undefined);
		assert.equal(
			diagnosticsOf(workspaceUri('manifests/etcd-m1.yaml'), check).length,
			1,
			'the diagnostic of the other member is missing',
		);
		await edit(manifest, new Range(end, end.translate(0, comment.length)), '');
		await eventually('the diagnostic again', only);
	});

	it('have the severities of the workspace settings, and are missing for disabled checks', async () => {
		const settings = workspace.getConfiguration('quorum');
		try {
			await settings.update('severity', { [check]: 'info' });
			await diagnose('team');
			await eventually('a note', () => only()?.severity === DiagnosticSeverity.Information || undefined);
			await settings.update('severity', { [check]: 'off' });
			const report = await diagnose('team');
			await eventually('no diagnostic of this check', () => only() === undefined || undefined);
			assert.ok(!report.verdicts.some(each => each.check === check && each.verdict.kind === 'failed'));
			assert.ok(
				report.verdicts.some(each => each.verdict.kind === 'failed'),
				'there are no findings at all',
			);
		} finally {
			await settings.update('severity', undefined);
		}
		await diagnose('team');
		assert.equal((await eventually('the diagnostic again', only)).severity, DiagnosticSeverity.Warning);
	});
});

describe('A finding of a run in one plain file', () => {
	const file = workspaceUri('plain/etcd.conf.yml');
	const settings = () => workspace.getConfiguration('quorum');
	const live = () => languages.getDiagnostics(file).filter(each => codeOf(each).startsWith('etcd/'));
	let connections: unknown[];

	before(async () => {
		await activate();
		await workspace.fs.writeFile(
			file,
			Buffer.from('name: m0\ndata-dir: /var/lib/etcd\nquota-backend-bytes: 16777216\n'),
		);
		connections = settings().get('connections', []);
		await settings().update('connections', [
			...connections,
			{ name: 'plain', endpoints: scene.endpoints, paths: ['plain'] },
		]);
		await diagnose('plain');
	});

	after(async () => {
		await commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
		await settings().update('connections', connections);
		await workspace.fs.delete(workspaceUri('plain'), { recursive: true });
	});

	it('is not at another flag if its own is missing', async () => {
		const { range } = await eventually('the marker', () => diagnosticsOf(file, 'etcd/corruption-check-off')[0]);
		assert.equal(range.start.line, 3);
		assert.ok(live().every(({ message }) => !message.includes('`')));
	});

	it('has its fix first at the lightbulb, which changes the text at once', async () => {
		const document = await workspace.openTextDocument(file);
		const actionsAt = (line: number) =>
			commands.executeCommand<CodeAction[]>(
				'vscode.executeCodeActionProvider',
				file,
				document.lineAt(line).range,
				'quickfix',
			);
		await eventually('the marker of lint', () => diagnosticsOf(file, 'config/etcd-quota-doubtful')[0]);
		const titles = (await actionsAt(2)).map(({ title }) => title);
		assert.ok(titles.length <= 6 && titles[0] === 'Raise Quota to 2 GiB', titles.join());
		const [first] = await actionsAt(3);
		assert.ok(first?.command && first.isPreferred);
		assert.equal(first.title, 'Enable InitialCorruptCheck, CompactHashCheck');
		await commands.executeCommand(first.command.command, ...(first.command.arguments ?? []));
		assert.match(document.lineAt(3).text, /^feature-gates: .*InitialCorruptCheck=true/);
	});
});
