import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { answerPrompts } from '../../../src/net/ssh/askpass.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const run = promisify(execFile);

describe('answerPrompts', () => {
	it('answers ssh without writing the secret to a file', async () => {
		const folder = `${makeTempDir('state')}/a b`;
		const prompts = await answerPrompts({ password: "pass'w ö", passphrase: 'phrase' }, folder);
		const script = prompts.env['SSH_ASKPASS'] ?? '';
		const ask = async (question: string) => (await run(script, [question])).stdout;
		try {
			assert.ok(script.startsWith(folder), 'The temporary folder can be mounted with noexec.');
			assert.equal(await ask("root@10.0.0.1's password: "), "pass'w ö\n");
			assert.equal(await ask("Enter passphrase for key '/root/.ssh/id': "), 'phrase\n');
			await assert.rejects(ask("(ops@jump) Enter passphrase for key '/root/.ssh/id': "), { code: 1 });
			await assert.rejects(ask('Are you sure you want to continue connecting (yes/no)?'), { code: 1 });
			prompts.restrictTo(process.pid);
			assert.equal(await ask('(root@10.0.0.1) Password: '), "pass'w ö\n");
			const ofChild = run('sh', ['-c', '"$0" "(root@10.0.0.1) Password: " || exit', script]);
			await assert.rejects(ofChild, { code: 1 });
			const content = readFileSync(script, 'utf8');
			assert.doesNotMatch(content, /pass'w|phrase/);
			const [, port, token = ''] = /^QUORUM_ASKPASS='(\d+) (\S+)'/m.exec(content) ?? [];
			assert.equal(content.split(token).length, 2, 'Every user can read the arguments of a process.');
			const stranger = createConnection(Number(port), '127.0.0.1');
			stranger.end('password');
			assert.equal(await text(stranger), '');
		} finally {
			await prompts.forget();
		}
		assert.equal(existsSync(script), false);
	});
});
