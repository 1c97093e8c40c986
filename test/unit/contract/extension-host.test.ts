import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../../scripts/setup/paths.mjs';
import { runInExtensionHost } from '../../support/extension-host.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

/** Runs the test module like VS Code, with its settings and arguments as the result. */
const code = `#!${process.execPath}
const { readFileSync } = require('node:fs');
const valueOf = name => process.argv.join('\\n').match(new RegExp('^--' + name + '[=\\n](.*)', 'm'))[1];
globalThis.given = {
	folder: process.argv[2],
	waits: process.argv.includes('--verbose'),
	extension: valueOf('extensionDevelopmentPath'),
	settings: JSON.parse(readFileSync(valueOf('user-data-dir') + '/User/settings.json', 'utf8')),
	parent: process.env.VSCODE_PID,
};
require(valueOf('extensionTestsPath')).run();
`;
const tests = `exports.run = () => require('node:fs').writeFileSync(process.env.QUORUM_HOST_RESULT, JSON.stringify(given));`;

describe('The extension tests', () => {
	const folder = makeTempDir('desktop');
	after(() => removeTempDir(folder));

	it('run in the desktop VS Code of this machine', async function () {
		if (process.platform === 'win32') {
			return this.skip();
		}
		const [program, testsPath] = [join(folder, 'code'), join(folder, 'tests.cjs')];
		writeFileSync(program, code, { mode: 0o755 });
		writeFileSync(testsPath, tests);
		process.env['VSCODE_PID'] = '1';
		const settings = { 'git.enabled': false };
		const result = await runInExtensionHost({ workspace: folder, testsPath, settings }, program).finally(
			() => delete process.env['VSCODE_PID'],
		);
		const { settings: all, ...given } = Object(result);
		assert.deepEqual(given, { folder, waits: true, extension: root });
		assert.equal(all['git.enabled'], false);
		assert.equal(all['telemetry.telemetryLevel'], 'off');
	});

	it('fail without a result', async () => {
		const run = runInExtensionHost({ workspace: folder, testsPath: '' }, join(folder, 'missing'));
		await assert.rejects(run, /No result from the extension host/);
	});
});
