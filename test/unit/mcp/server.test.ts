import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';

const root = join(import.meta.dirname, '..', '..', '..');
const recording = (name: string) => join(root, 'test', 'recordings', name);

/** The fields of a response that are tested here. */
interface Answer {
	readonly cluster: { readonly name: string };
	readonly summary: string;
	readonly causes: readonly { readonly cause: string; readonly action: string }[];
	readonly verdicts: readonly {
		readonly check: string;
		readonly findings?: readonly { readonly location?: { readonly line: number } }[];
	}[];
	readonly notChecked: readonly { readonly reason: string; readonly count: number }[];
	readonly explanation: string;
}

describe('quorum mcp', () => {
	const client = new Client({ name: 'test', version: '1' });

	before(() =>
		client.connect(
			new StdioClientTransport({
				command: process.execPath,
				args: [join(root, 'src', 'cli.ts'), 'mcp'],
				env: { PATH: process.env['PATH'] ?? '', ETCDCTL_ENDPOINTS: 'http://127.0.0.1:1', ETCDCTL_USER: 'root:secret' },
			}),
		),
	);

	after(() => client.close());

	async function call(name: string, input: Record<string, unknown>): Promise<Answer> {
		const { structuredContent, content, isError } = await client.callTool({ name, arguments: input });
		assert.ok(!isError, JSON.stringify(content));
		// The assertions check each field that they use.
		return structuredContent as unknown as Answer;
	}

	async function problem(name: string, input: Record<string, unknown>): Promise<string> {
		const { content, isError } = await client.callTool({ name, arguments: input });
		assert.equal(isError, true);
		return JSON.stringify(content);
	}

	it('offers only read-only tools, and marks those that connect', async () => {
		const { tools } = await client.listTools();
		assert.ok(tools.every(({ annotations }) => annotations?.readOnlyHint));
		const connecting = tools.filter(({ annotations }) => annotations?.openWorldHint).map(({ name }) => name);
		assert.deepEqual(connecting, ['diagnose', 'read_logs', 'read_objects', 'read_events', 'read_timeline']);
	});

	it('reports the NOSPACE alarm as the first cause of failing writes', async () => {
		const answer = await call('diagnose', { recording: recording('nospace-3.6.json') });
		assert.equal(Object.keys(answer)[0], 'cluster');
		assert.match(answer.summary, /^Writes fail because .*NOSPACE/);
		assert.equal(answer.causes[0]?.cause, 'etcd/space-used-up');
		assert.match(answer.causes[0]?.action ?? '', /alarm disarm/);
		assert.equal(answer.verdicts[0]?.check, 'etcd/alarm-nospace');
	});

	it('identifies the cluster by its endpoints, and does not report an unreachable one as healthy', async () => {
		const answer = await call('diagnose', { endpoints: ['http://127.0.0.1:1'] });
		assert.equal(answer.cluster.name, 'http://127.0.0.1:1');
		assert.match(answer.summary, /etcd is not running at/);
		assert.deepEqual(Object.keys(answer.notChecked[0]), ['reason', 'count']);
		const notChecked = answer.notChecked.reduce((sum, { count }) => sum + count, 0);
		assert.equal(notChecked, answer.counts.unknown);
		assert.ok(notChecked > answer.counts.passed);
	});

	it('does not connect without a cluster from the assistant', async () => {
		assert.match(await problem('diagnose', {}), /exactly one of endpoints/);
		assert.match(await problem('diagnose', { endpoints: ['a'], connection: 'b' }), /exactly one of endpoints/);
		assert.match(await problem('diagnose', { kubeconfig: '/tmp/other' }), /Unknown property/);
	});

	it('opens no Unix socket that the assistant names', async () => {
		assert.match(await problem('diagnose', { endpoints: ['unix:///nowhere/etcd.sock'] }), /not a valid endpoint/);
	});

	it('reports the line in a text without its secrets', async () => {
		const text = [
			'apiVersion: kubeadm.k8s.io/v1beta4',
			'kind: ClusterConfiguration',
			'etcd:',
			'  local:',
			'    extraArgs:',
			'    - name: quota-backend-bytes',
			'      value: password=hunter2',
		].join('\n');
		const answer = await call('lint_files', { text });
		assert.ok(answer.verdicts.flatMap(({ findings = [] }) => findings).some(({ location }) => location?.line === 7));
		assert.match(JSON.stringify(answer), /password=\(removed\)/);
		assert.doesNotMatch(JSON.stringify(answer), /hunter2/);
	});

	it('reads the files of a member', async () => {
		const answer = await call('inspect_files', { paths: [join(root, 'test', 'fixtures', 'disk')] });
		assert.match(JSON.stringify(answer), /"revision":\d/);
		assert.match(await problem('inspect_files', { paths: ['/nowhere'] }), /nowhere/);
	});

	it('explains a check, and suggests a similar ID for an unknown one', async () => {
		assert.match((await call('explain_check', { check: 'etcd/alarm-nospace' })).explanation, /\*What to do:\*/);
		assert.match(await problem('explain_check', { check: 'etcd/alarm-nospce' }), /etcd\/alarm-nospace/);
		assert.match(await problem('explain_check', { check: 'config/etcd-flag-twice' }), /Unknown check/);
	});
});
