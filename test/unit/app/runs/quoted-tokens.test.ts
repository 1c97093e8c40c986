import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { eventOf } from '../../../../src/kubernetes/events/events.ts';
import { logTailsOf } from '../../../../src/saved/node/log-tails.ts';
import { leaks } from '../../../support/fake-tokens.ts';
import { readRecording } from '../../../support/recordings.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('Tokens in quoted errors and events', function () {
	this.timeout(60_000);
	const events = leaks.map(({ message }, index) => ({
		apiVersion: 'v1',
		kind: 'Event',
		metadata: { name: `e${index}`, uid: `e${index}`, creationTimestamp: '2026-01-01T00:00:00Z' },
		type: 'Warning',
		reason: 'Failed',
		message,
	}));
	let folder: string;
	before(() => (folder = makeTempDir('tokens')));
	after(() => removeTempDir(folder));

	function assertQuotedWithoutSecrets(text: string): void {
		assert.deepEqual(
			leaks.filter(({ secret }) => text.includes(secret.slice(-8))),
			[],
		);
		assert.match(text, /Incorrect\s+API\s+key\s+provided/);
	}

	it('reach no report, recording or assistant', async () => {
		const recording = JSON.parse(readRecording('workloads/metrics'));
		const messages = leaks.map(({ message }) => message);
		recording.facts.podLogs[0].lines = [...messages, messages.slice(0, 4).join(', ')];
		recording.facts.kubeEvents = { ...recording.facts.pods, objects: events };
		const path = join(folder, 'in.json');
		writeFileSync(path, JSON.stringify(recording));
		for (const format of ['text', 'json', 'sarif', 'markdown', 'html']) {
			const args = ['diagnose', '--replay', path, '--format', format, '--record', 'out.json'];
			assertQuotedWithoutSecrets((await runInProcess(args, folder)).stdout);
		}
		assertQuotedWithoutSecrets(readFileSync(join(folder, 'out.json'), 'utf8'));
		const client = new Client({ name: 'test', version: '1' });
		await client.connect(new StdioClientTransport({ command: process.execPath, args: ['src/cli.ts', 'mcp'] }));
		const answer = await client
			.callTool({ name: 'diagnose', arguments: { recording: path } })
			.finally(() => client.close());
		assertQuotedWithoutSecrets(JSON.stringify(answer));
	});

	it('reach neither the list of events nor collected logs', async () => {
		assertQuotedWithoutSecrets(JSON.stringify(events.map(eventOf)));
		const path = join(folder, 'app.log');
		writeFileSync(path, leaks.map(({ message }) => `${message}\n`).join(''));
		assertQuotedWithoutSecrets(JSON.stringify(await logTailsOf([path], AbortSignal.timeout(30_000))));
	});
});
