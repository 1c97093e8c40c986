import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Client, SUPPORTED_PROTOCOL_VERSIONS, type ClientOptions } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { withCompileCache } from '../../support/compile-cache.ts';

const root = join(import.meta.dirname, '..', '..', '..');

/** The SDK exports only the list of the versions that begin with `initialize`. */
const discovered = '2026-07-28';

const clients: [string, ClientOptions][] = [
	[discovered, { versionNegotiation: { mode: { pin: discovered } } }],
	...SUPPORTED_PROTOCOL_VERSIONS.map((version): [string, ClientOptions] => [
		version,
		{ supportedProtocolVersions: [version] },
	]),
];

async function assertServes(version: string, options: ClientOptions): Promise<void> {
	const client = new Client({ name: 'test', version: '1' }, options);
	await client.connect(
		new StdioClientTransport({
			command: process.execPath,
			args: [join(root, 'src', 'cli.ts'), 'mcp'],
			env: withCompileCache,
		}),
	);
	try {
		assert.equal(client.getNegotiatedProtocolVersion(), version);
		assert.match(client.getInstructions() ?? '', /All tools only read/);
		const { tools } = await client.listTools();
		assert.deepEqual(tools.map(({ name }) => name).sort(), [
			'diagnose',
			'explain_check',
			'inspect_files',
			'lint_files',
			'read_events',
			'read_logs',
			'read_objects',
			'read_timeline',
		]);
		const steps: unknown[] = [];
		const answer = await client.callTool(
			{ name: 'diagnose', arguments: { endpoints: ['http://127.0.0.1:1'] } },
			{ onprogress: step => steps.push(step) },
		);
		assert.match(JSON.stringify(answer.structuredContent), /etcd is not running at/);
		assert.ok(steps.length > 0, 'It reports progress.');
		await assert.rejects(client.callTool({ name: 'restore', arguments: {} }), /Unknown tool "restore"/);
	} finally {
		await client.close();
	}
}

describe('quorum mcp with the official client', function () {
	this.timeout(120_000);

	// Side by side, because each diagnosis waits for the member to start.
	let results: PromiseSettledResult<void>[];
	before(async () => {
		results = await Promise.allSettled(clients.map(([version, options]) => assertServes(version, options)));
	});

	for (const [index, [version]] of clients.entries()) {
		it(`serves its tools in protocol version ${version}`, () => {
			assert.deepEqual(results[index], { status: 'fulfilled', value: undefined });
		});
	}
});
