import assert from 'node:assert/strict';
import {
	commands,
	DiagnosticSeverity,
	DiagnosticTag,
	languages,
	Range,
	workspace,
	WorkspaceEdit,
	type CodeAction,
	type TextDocument,
} from 'vscode';
import { fixAll } from './fix-all.ts';
import { eventually } from './window.ts';

const broken = [
	'apiVersion: kubeadm.k8s.io/v1beta4',
	'kind: ClusterConfiguration',
	'kubernetesVersion: v1.36.2',
	'etcd:',
	'  local:',
	'    extraArgs:',
	'      quota-backend-bytes: "8589934592" # 8 GiB',
	'networking:',
	'  podSubnet: 10.244.0.0/16, fd00::/56',
	'',
].join('\n');

function ours(document: TextDocument) {
	return languages.getDiagnostics(document.uri).filter(({ source }) => source === 'Quorum');
}

describe('An edited file', () => {
	it('has problems at the wrong words, and Fix All leaves the one whose fix changes the structure', async () => {
		const document = await workspace.openTextDocument({ language: 'yaml', content: broken });
		const shown = await eventually('problems', () => (ours(document).length === 2 ? ours(document) : undefined));
		assert.deepEqual(shown.map(({ range }) => document.getText(range)).sort(), [
			'10.244.0.0/16, fd00::/56',
			'extraArgs',
		]);
		assert.ok(shown.every(({ severity }) => severity === DiagnosticSeverity.Error));

		const range = shown[0]?.range;
		const quick = await commands.executeCommand<CodeAction[]>('vscode.executeCodeActionProvider', document.uri, range);
		assert.ok(quick.some(({ title }) => title === 'Convert to a list' || title.startsWith('Use "10.244')));

		assert.ok(await fixAll(document));
		assert.equal(document.getText(), broken.replace('10.244.0.0/16, fd00::/56', '"10.244.0.0/16,fd00::/56"'));
		await eventually('one problem', () => (ours(document).length === 1 ? true : undefined));
	});

	it('can be fixed directly after a change, as when it is saved', async () => {
		const document = await workspace.openTextDocument({ language: 'yaml', content: broken });
		const start = new Range(0, 0, 0, 0);
		const edit = new WorkspaceEdit();
		await eventually('problems', () => ours(document)[0]);
		edit.replace(document.uri, start, '# changed\n');
		await workspace.applyEdit(edit);
		assert.ok(await fixAll(document));
		assert.match(document.getText(), /16,fd00/);
	});

	it('has deprecated flags struck through', async () => {
		const content = broken.replace(
			/quota-backend-bytes.*/,
			'- { name: experimental-compaction-batch-limit, value: "500" }',
		);
		const document = await workspace.openTextDocument({ language: 'yaml', content });
		const { range } = await eventually('the tag', () =>
			ours(document).find(({ tags }) => tags?.includes(DiagnosticTag.Deprecated)),
		);
		assert.match(document.getText(range), /^experimental-/);
	});

	it('is detected by its content, also as a systemd unit, environment file, or JSON', async () => {
		const firstProblemIn = async (language: string, content: string) => {
			const document = await workspace.openTextDocument({ language, content });
			const [first] = await eventually(`problems in ${language}`, () =>
				ours(document).length > 0 ? ours(document) : undefined,
			);
			return first ? document.getText(first.range) : '';
		};
		const unit = '[Service]\nType=notify\nRestart=no\nExecStart=/usr/bin/etcd --name=a --data-dir=/d\n';
		assert.equal(await firstProblemIn('plaintext', unit), 'no');
		assert.equal(await firstProblemIn('dotenv', 'ETCD_NAME="a\nETCD_DATA_DIR=/d\n'), '"a');
		const hosts =
			'[{"name": "a", "host": "10.0.0.1", "username": "root", "private_kye": "/k", "backedup_manifest": "/m"}]\n';
		assert.equal(await firstProblemIn('json', hosts), '"private_kye"');
		const others = await Promise.all(
			[
				'# etcd: a [Service] of many\n',
				'{"etcd": ["quota-backend-bytes", }\n',
				unit.replaceAll('etcd', 'nginx # etcd'),
			].map((content, index) =>
				workspace.openTextDocument({ language: ['plaintext', 'json', 'ini'][index] ?? '', content }),
			),
		);
		// The files above were checked before this one.
		assert.equal(await firstProblemIn('plaintext', `${unit}# again\n`), 'no');
		assert.deepEqual(others.flatMap(ours), []);
	});
});
