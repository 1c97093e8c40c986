import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ensureNode, oldestEditorNode } from '../../scripts/setup/node-versions.mjs';
import { freePort } from '../support/ports.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');

describe('The command line on the Node.js of the oldest editor', () => {
	it('prints no warning when many requests share a deadline', async () => {
		const ports = await Promise.all(Array.from({ length: 15 }, () => freePort()));
		const args = ['diagnose', '--endpoints', ports.map(port => `http://127.0.0.1:${port}`).join(), '--window', '0'];
		const { stdout, stderr } = spawnSync(await ensureNode(oldestEditorNode), [cli, ...args], { encoding: 'utf8' });
		assert.match(stdout, /15 endpoints/);
		assert.doesNotMatch(stderr, /Warning/);
	});

	it('keeps a deadline that only a combined signal refers to', async () => {
		const script = `await import(process.argv[1]);
			const signal = AbortSignal.any([AbortSignal.timeout(100)]);
			setImmediate(gc);
			setTimeout(() => console.log('aborted:', signal.aborted), 200);`;
		const args = ['--expose-gc', '--input-type=module', '-e', script, cli, '--version'];
		const { stdout, stderr } = spawnSync(await ensureNode(oldestEditorNode), args, { encoding: 'utf8' });
		assert.match(stdout, /aborted: true/, stderr);
	});
});
