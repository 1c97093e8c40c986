import assert from 'node:assert/strict';
import { setLocalShell } from '../../../src/base/shell/local-shell.ts';
import { actionLines, actionText } from '../../../src/engine/action-text.ts';
import { shownCommands } from '../../../src/engine/shown-commands.ts';
import type { ActionStep } from '../../../src/model/action.ts';
import { stepsInMarkdown } from '../../../src/report/markdown-steps.ts';

describe('The commands of a step on Windows', () => {
	const command = String.raw`kubectl '--kubeconfig=C:\O'\''Neil' uncordon "${'$'}{NODE:?}"`;
	const step = (text: string, host?: string): ActionStep => ({
		kind: 'manual',
		text: 'Do it.',
		host,
		commands: [text],
	});
	const shown = (each: ActionStep) => actionLines([each], false, shownCommands).at(-1)?.text;

	beforeEach(() => setLocalShell('win32', {}));
	afterEach(() => setLocalShell(process.platform, process.env));

	it('are for PowerShell if they run on this machine', () => {
		const expected = String.raw`& { if (!$env:NODE) { throw 'Set $env:NODE first.' }; kubectl '--kubeconfig=C:\O''Neil' uncordon "${'$'}{env:NODE}" }`;
		assert.equal(shown(step(command)), expected);
		assert.deepEqual(stepsInMarkdown([step(command)]).slice(1, 3), ['   ```powershell', `   ${expected}`]);
	});

	it('stay POSIX for a host, for a program of a node, with a pipe, in the stored text, and in Git Bash', () => {
		assert.equal(shown(step(command, 'cp-1')), command);
		for (const other of ['mv "${DATA_DIR:?}" /root', `${command} | grep a`]) {
			assert.equal(shown(step(other)), other);
		}
		assert.ok(actionText([step(command)]).includes(command));
		setLocalShell('win32', { MSYSTEM: 'MINGW64' });
		assert.equal(shown(step(command)), command);
	});
});
