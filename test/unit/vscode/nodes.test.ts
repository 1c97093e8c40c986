import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseFiles } from '../../../src/config/parse/index.ts';
import { explain } from '../../../src/engine/explain.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { actionsOf } from '../../../src/vscode/findings/finding-actions.ts';
import { placeLinkOf } from '../../../src/vscode/findings/finding-place.ts';
import { knownAddresses, readNodeChoice } from '../../../src/vscode/nodes/node-hosts.ts';
import {
	rememberedHosts,
	rememberedNodes,
	rememberHosts,
	rememberNodes,
} from '../../../src/vscode/nodes/remembered-hosts.ts';
import { placedAgain, placedIn } from '../../../src/vscode/files/own-files.ts';
import { except, factsOf, silent } from '../../support/facts.ts';
import { listingOf } from '../../support/kubernetes-facts.ts';
import { staticPodOf } from '../../support/kubernetes-objects.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { runOf } from './run-of.ts';

const path = '/etc/kubernetes/manifests/etcd.yaml';
const hosts = [
	{ name: 'cp3', destination: 'cp3', state: { files: [{ path, use: 'manifest', text: '', modifiedAt: 0 }] } },
];
const down = () => runOf({ key: 'prod', facts: { statuses: except(factsOf().statuses, 2, silent(2)) } });
const unreachable = run => findingsOf(run.report).find(({ check }) => check === 'etcd/member-unreachable');
const titlesOf = run => actionsOf(run, unreachable(run)).map(({ title }) => title);

describe('The hosts to check', () => {
	it('are first the known nodes without this machine, and else the server', () => {
		const urls = ['https://10.0.0.10:2379', 'ssh://10.0.0.9', 'https://10.0.0.9:2379', 'http://localhost:2379', ''];
		assert.deepEqual(knownAddresses(urls, 'https://lb:6443'), ['10.0.0.9', '10.0.0.10']);
		assert.deepEqual(knownAddresses(['http://127.0.0.1:2379'], 'https://[fd00::1]:6443'), ['fd00::1']);
		assert.deepEqual(knownAddresses([], 'https://127.0.0.1:6443'), []);
	});

	it('are separated by spaces or commas', async () => {
		const choice = await readNodeChoice(' cp1, ops@cp2:2222 cp1 ');
		assert.deepEqual(
			choice.hosts.map(({ ssh }) => [ssh.user, ssh.destination, ssh.port]),
			[
				[undefined, 'cp1', undefined],
				['ops', 'cp2', 2222],
			],
		);
	});

	it('are refused if there is none, or one is an option', async () => {
		await assert.rejects(readNodeChoice(' '), /Enter 1 to 50 hosts/);
		await assert.rejects(readNodeChoice('cp1 -v'), /"-v" is not a valid host/);
	});

	it('come from a hosts file, without lost ones', async () => {
		const dir = makeTempDir('hosts');
		try {
			writeFileSync(
				join(dir, 'hosts.json'),
				JSON.stringify([
					{ host: 'cp1', password: 'pw' },
					{ host: 'cp2', lost: true },
				]),
			);
			const choice = await readNodeChoice('hosts.json', dir);
			assert.deepEqual(
				choice.hosts.map(({ ssh, secrets }) => [ssh.name, secrets]),
				[['cp1', { password: 'pw' }]],
			);
			await assert.rejects(readNodeChoice('other.json', dir), /other\.json/);
		} finally {
			removeTempDir(dir);
		}
	});

	it('are remembered by the address of the cluster, also while it lists no pods', async () => {
		// A double of VS Code's Memento.
		const values = new Map();
		const state = { get: key => values.get(key), update: async (key, value) => void values.set(key, value) };
		const context = (name, server) => ({ key: name, name, access: { kind: 'context', entry: { server } } });
		const prod = context('prod', 'https://a:6443');
		const pod = { ...staticPodOf('kube-apiserver', 'cp1'), status: { hostIP: '10.0.0.1' } };
		await rememberHosts(state, prod, 'cp1 cp2');
		await rememberNodes(state, prod, { pods: listingOf(pod) });
		await rememberNodes(state, prod, {});
		assert.deepEqual(knownAddresses(rememberedNodes(state, prod)), ['10.0.0.1']);
		assert.equal(rememberedHosts(state, context('renamed', 'https://a:6443')), 'cp1 cp2');
		assert.equal(rememberedHosts(state, context('prod', 'https://b:6443')), undefined);
	});
});

describe('A member that does not respond', () => {
	it('offers to check the nodes, unless they were read or the report is a file', () => {
		const run = down();
		assert.ok(titlesOf(run).includes('Check the Nodes…'));
		const read = { ...run, collected: { ...run.collected, facts: { ...run.collected.facts, hosts } } };
		assert.ok(!titlesOf(read).includes('Check the Nodes…'));
		assert.ok(!titlesOf({ ...run, source: { ...run.source, kind: 'recording' } }).includes('Check the Nodes…'));
	});

	it('keeps its line in the file of a host when the files of the workspace are searched', () => {
		const run = down();
		const location = { file: `cp3:${path}`, line: 7, column: 1, endLine: 7, endColumn: 9 };
		const finding = { ...unreachable(run), location };
		const cause = {
			cause: 'host/x',
			because: 'x',
			evidence: [],
			action: '',
			impact: 'outage',
			explains: [finding.key],
			location,
		};
		const verdicts = [{ check: finding.check, verdict: { kind: 'failed', findings: [finding] } }];
		const judged = { ...run.report, verdicts, causes: [cause] };
		const onHost = { ...run, judged, collected: { ...run.collected, facts: { ...run.collected.facts, hosts } } };
		const placed = placedAgain(placedIn(onHost, parseFiles([]), []), parseFiles([]));
		assert.deepEqual([unreachable(placed).location, placed.report.causes[0].location], [location, location]);
		assert.equal(placeLinkOf(placed, explain(placed.report).causes[0]).label, 'cp3: manifests/etcd.yaml:7');
		assert.ok(!titlesOf(placed).includes('Ignore Here'));
	});
});
