import assert from 'node:assert/strict';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { ensureKubernetes } from '../../../scripts/setup/kubernetes.mjs';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { cases } from './cases.ts';

describe('Quorum and real kubectl reach the same server as the same user @release', () => {
	let dir;
	let results;

	before(async function () {
		this.timeout(300_000);
		dir = makeTempDir('parity');
		const { file } = await ensureKubernetes('kubectl');
		const script = join(import.meta.dirname, 'run-cases.ts');
		results = JSON.parse(await run('unshare', ['--net', '--mount', process.execPath, script, dir, file]));
	});
	after(() => removeTempDir(dir));

	for (const [title, { reaches, quorum = reaches, says, rows }] of Object.entries(cases)) {
		it(quorum === reaches ? `with ${title}` : `except, as documented, with ${title}`, () => {
			const result = results[title];
			assert.equal(
				result.kubectl.reached,
				reaches,
				`kubectl reached ${result.kubectl.reached}. ${result.kubectl.stderr}`,
			);
			assert.equal(result.quorum.reached, quorum, `Quorum reached ${result.quorum.reached}. ${result.quorum.stderr}`);
			assert.match(result.quorum.stderr, says ?? /^$|differs between/);
			assert.deepEqual(
				result.rows,
				rows?.map(row => ({ row, isShown: true, isPrinted: true })),
			);
		});
	}
});
