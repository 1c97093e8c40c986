import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Facts } from '../../../src/model/facts.ts';
import type { JsonReport } from '../../support/command-line.ts';
import { k3sIncidents, k3sRecordingPath, listCommands } from '../../support/k3s-incidents.ts';
import { kubeObjectOf, listingOf } from '../../support/kubernetes-facts.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The recordings of servers with a double of K3s', () => {
	let dir: string;
	before(() => (dir = makeTempDir('k3s')));
	after(() => removeTempDir(dir));

	async function replay(incident: string, change = (_: Facts): Partial<Facts> => ({})): Promise<JsonReport> {
		const recording = JSON.parse(gunzipSync(readFileSync(k3sRecordingPath(incident))).toString());
		const facts = { ...recording.facts, ...change(recording.facts) };
		writeFileSync(join(dir, 'recording.json'), JSON.stringify({ ...recording, facts }));
		const { stdout, stderr } = await runInProcess(['diagnose', '--replay', 'recording.json', '--format', 'json'], dir);
		assert.notEqual(stdout, '', stderr);
		return JSON.parse(stdout);
	}

	const only =
		(...names: string[]) =>
		({ hosts }: Facts) => ({ hosts: hosts.filter(({ name }) => names.includes(name)) });

	for (const [incident, assertReport] of Object.entries(k3sIncidents)) {
		it(incident, async () => assertReport(await replay(incident)));
	}

	it('a lost server is not added by hand, also if only endpoints were asked', async () => {
		// K3s adds the time to the name of its CA.
		const asOfK3s = (facts: Facts) =>
			JSON.parse(JSON.stringify(facts).replaceAll('CN=etcd-server-ca', '$&@1751528860'));
		const text = JSON.stringify((await replay('server-lost', facts => ({ ...asOfK3s(facts), hosts: [] }))).causes);
		assert.match(text, /K3s or RKE2.*start --no-block k3s/);
		assert.doesNotMatch(text, /member (?:add|replace)|delete node/);
	});

	it('a pod of etcd that hangs on RKE2 is one cause, with its restart', async () => {
		const report = await replay('suspended', facts => {
			const hosts = JSON.parse(
				JSON.stringify(facts.hosts).replaceAll('k3s.', 'rke2-server.').replaceAll('k3s', 'rke2'),
			);
			for (const { state } of hosts) {
				const [
					{
						process: { isStopped, ...own },
						health: _health,
						...service
					},
				] = state.components;
				const process = { ...own, isStopped: false, startedAt: own.startedAt - 3_600_000 };
				const health = { url: 'http://localhost:2381/health', outcome: isStopped ? 'timeout' : 'ok', detail: '' };
				const etcd = {
					component: 'etcd',
					supervisor: 'static-pod',
					manifests: [],
					flags: {},
					paths: [],
					process,
					health,
				};
				state.components = [{ ...service, process }, etcd];
			}
			return { hosts };
		});
		assert.deepEqual(
			report.causes.map(({ cause }) => cause),
			['etcd/member-down'],
		);
		assert.match(listCommands(report).join('\n'), /rke2\/bin\/crictl .* stop /);
	});

	it('a stopped server is one cause on another server, with its Node', async () => {
		const node = (name: string, status: string) =>
			kubeObjectOf(
				'v1',
				'Node',
				{ name, labels: { 'node-role.kubernetes.io/etcd': 'true' } },
				{ status: { conditions: [{ type: 'Ready', status }] } },
			);
		const nodes = listingOf(node('s1', 'Unknown'), node('s2', 'True'), node('s3', 'True'));
		const report = await replay('stopped', facts => ({ ...only('s2')(facts), nodes }));
		assert.equal(report.causes.length, 1);
		assert.match(listCommands(report).join('\n'), /^s1: systemctl start --no-block k3s$/m);
	});

	it('lost quorum is named on the only server that has data', async () => {
		const report = await replay('quorum-lost', only('s2'));
		assert.match(report.summary ?? '', /quorum is lost/i);
		assert.match(listCommands(report).join('\n'), /quorum recover assess/);
	});

	it('a server without data is not started together with one that was not read', async () => {
		const report = await replay('quorum-lost', only('s1', 's2'));
		assert.match(report.causes[0]?.steps[0]?.text ?? '', /^Do not start s1 as it is/);
		assert.doesNotMatch(listCommands(report).join('\n'), /^(?:s1|[\d.]+\.10).*: systemctl (?:re)?start/m);
	});

	it('a server whose address is gone gets it back', async () => {
		const report = await replay('other-address', ({ hosts }) => ({
			hosts: hosts.map(host =>
				'state' in host
					? { ...host, state: { ...host.state, addresses: host.state.addresses.filter(each => !each.endsWith('.12')) } }
					: host,
			),
		}));
		assert.match(report.summary ?? '', /k3s on s3 is down because the host no longer has the address [\d.]+\.12\./);
	});
});
