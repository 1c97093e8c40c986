import assert from 'node:assert/strict';
import { commands, languages, Selection, window, workspace, type TextEditor } from 'vscode';
import { activate, codeOf, diagnosticsOf, eventually, pause } from './window.ts';

const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.2\n';
const typo = 'config/unknown-field';

describe('Markers while typing', () => {
	let editor: TextEditor;
	const markers = () => languages.getDiagnostics(editor.document.uri).map(codeOf);
	const type = (text: string) => commands.executeCommand('type', { text });
	const shown = (what: string) => eventually(what, () => diagnosticsOf(editor.document.uri, typo)[0]);

	async function open(content: string): Promise<void> {
		editor = await window.showTextDocument(await workspace.openTextDocument({ language: 'yaml', content }));
		await commands.executeCommand('cursorBottom');
	}

	const settings = () => workspace.getConfiguration('editor');

	before(async () => {
		await activate();
		// Enter must not accept a suggestion.
		await settings().update('acceptSuggestionOnEnter', 'off', true);
	});
	after(() => settings().update('acceptSuggestionOnEnter', undefined, true));
	afterEach(() => commands.executeCommand('workbench.action.revertAndCloseActiveEditor'));

	it('do not appear for a correct file', async () => {
		await open('');
		const seen: string[] = [];
		let [last, hasRested, looks] = [Date.now(), false, 0];
		for (const [index, key] of [...head].entries()) {
			const sent = Date.now();
			await type(key);
			// Long enough for a check.
			await pause(index % 6 === 0 || key === '\n' ? 160 : 0);
			// A slow machine can pause like a user who rests. The markers of that rest prove nothing.
			hasRested = Date.now() - last > 900 || (hasRested && markers().length > 0);
			last = sent;
			looks += hasRested ? 0 : 1;
			seen.push(...(hasRested ? [] : markers().map(check => `${check} after key ${index}`)));
		}
		assert.equal(editor.document.getText(), head);
		assert.deepEqual(seen, []);
		assert.ok(looks > 10, 'The machine is too slow to type.');
	});

	it('appear for a mistake when the cursor rests, and go when it is fixed', async () => {
		await open(head);
		const started = Date.now();
		await type('clusterNam: a');
		await shown('the marker after a rest');
		assert.ok(Date.now() - started >= 950);
		await commands.executeCommand('cursorMove', { to: 'left', value: 3 });
		await type('e');
		await eventually('no marker', () => markers().length === 0 || undefined);
	});

	it('appear for a mistake when the cursor leaves its line, without a rest', async () => {
		await open(head);
		await type('clusterNam: a');
		// Within a line, each move would start the rest again.
		for (let moves = 0; diagnosticsOf(editor.document.uri, typo).length === 0; moves++) {
			assert.ok(moves < 200, 'There is no marker.');
			editor.selection = new Selection(0, moves % 2, 0, moves % 2);
			await pause(50);
		}
	});

	it('appear after Enter while the typing goes on', async () => {
		await open(head);
		await type('clusterNam: a');
		await type('\n');
		await pause(300);
		await type('#');
		for (let keys = 0; diagnosticsOf(editor.document.uri, typo).length === 0; keys++) {
			assert.ok(keys < 50, 'There is no marker.');
			await type('a');
			await pause(150);
		}
	});
});
