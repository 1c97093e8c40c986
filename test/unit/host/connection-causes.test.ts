// These are models: each test adds the results of connection tests to a recording of a sound cluster in the kubeadm lab.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findConnectionFaults } from '../../../src/model/connections/faults.ts';
import { readNodeRecordings } from '../../cluster/node-recordings.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const peer = (outcome, more = {}) => ({
	service: 'etcd-peer',
	url: 'https://10.77.0.11:2380',
	address: '10.77.0.11',
	target: 'cp1',
	isNeeded: true,
	outcome,
	detail: 'Timeout',
	...more,
});
const client = outcome => peer(outcome, { service: 'etcd-client', url: 'https://10.77.0.11:2379', isNeeded: false });
const endpoint = outcome => ({
	service: 'endpoint',
	url: 'https://10.77.0.1:6443',
	address: '10.77.0.1',
	isNeeded: true,
	outcome,
});

describe('A connection that fails', () => {
	const named = (outcome, address) => peer(outcome, { url: 'https://one.test:2380', address });
	const direct = outcome => ({ ...endpoint(outcome), service: 'api-server', url: 'https://10.77.0.13:6443' });
	const local = outcome => ({ ...endpoint(outcome), url: 'https://localhost:6443', address: '127.0.0.1' });
	const cases = [
		['proves nothing if another host reaches its own loopback address', [[local('refused')], [local('works')]], []],
		['has an address that its host lacks', [[named('no-route', '10.9.9.9')], []], ['other-address']],
		['proves nothing if its address can be translated', [[named('refused', '203.0.113.9')], []], []],
		['proves nothing if its host may be off', [[peer('dropped'), client('dropped')]], []],
		['proves nothing if its program may be down', [[peer('refused'), client('refused')]], []],
		['proves nothing if its program is down', [[peer('dropped', { isListening: false }), client('works')]], []],
		['proves nothing if its program hangs', [[peer('no-response', { isListening: true })]], []],
		['proves nothing if the name has gone with its member', [[named('unresolved')]], []],
		['is dropped if another port replies', [[peer('dropped'), client('works')]], ['dropped']],
		['is rejected if the program listens', [[peer('refused', { isListening: true })]], ['rejected']],
		['is rejected if another host gets through', [[peer('refused')], [peer('works')]], ['rejected']],
		['is rejected if only one port has no route', [[peer('no-route'), client('works')]], ['rejected']],
		['has no route if its own host says so', [[peer('no-route', { detail: 'Network is unreachable' })]], ['no-route']],
		[
			'has another address than elsewhere',
			[[named('refused', '10.9.9.9')], [named('works', '10.77.0.11')]],
			['other-address'],
		],
		[
			'reaches another program if the API server is trusted',
			[[endpoint('untrusted'), direct('works')]],
			['other-program'],
		],
	];
	for (const [title, lists, expected] of cases) {
		it(title, () => {
			const hosts = lists.map((connections, index) => ({
				name: `cp${index}`,
				state: { addresses: [`10.77.0.1${index}`], connections },
			}));
			assert.deepEqual(
				findConnectionFaults(hosts).map(({ kind }) => kind),
				expected,
			);
		});
	}
});

describe('The report with tests between hosts', () => {
	let healthy;
	before(() => (healthy = readNodeRecordings()['healthy']));

	async function replay(change) {
		const recording = JSON.parse(healthy);
		const { state } = recording.facts.hosts[0];
		// The node of the lab was started a minute before.
		state.now += 600_000;
		change(state, recording.facts);
		const folder = makeTempDir('connections');
		writeFileSync(join(folder, 'recording.json'), JSON.stringify(recording));
		const { stdout, stderr } = await runInProcess(
			['diagnose', '--replay', 'recording.json', '--format', 'json'],
			folder,
		);
		assert.notEqual(stdout, '', stderr);
		const report = JSON.parse(stdout);
		return { ...report, verdictOf: id => report.verdicts.find(({ check }) => check === id) };
	}
	const part = (state, name) => state.components.find(({ component }) => component === name);

	it('has only a warning for a blocked peer port while the open connections work', async () => {
		const { causes, verdictOf } = await replay(state => (state.connections = [peer('dropped'), client('works')]));
		assert.deepEqual(causes, []);
		const [{ severity, message }] = verdictOf('host/peers-unreachable').findings;
		assert.equal(severity, 'warning');
		assert.match(message, /drops connections from cp3 to cp1 at port 2380/);
	});

	it('names the firewall if the member does not work', async () => {
		const { causes } = await replay(state => {
			state.connections = [peer('dropped'), client('works')];
			part(state, 'etcd').health.outcome = 'failing';
		});
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/peer-connections-fail'],
		);
		assert.match(causes[0].action, /Allow TCP port 2380 from cp3 to cp1/);
	});

	it('names the MTU although heartbeats pass', async () => {
		const { summary } = await replay(state => (state.connections = [peer('only-small')]));
		assert.match(summary, /^Large packets are lost from cp3 to cp1 at port 2380/);
	});

	it('names the MTU at a load balancer only if no server behind it fails', async () => {
		const blamesMtu = async (outcome, ownHealth = 'ok') => {
			const { causes } = await replay(state => {
				const server = { service: 'api-server', url: 'https://10.77.0.12:6443', isNeeded: false, outcome };
				state.connections = [endpoint('only-small'), server];
				part(state, 'kube-apiserver').health.outcome = ownHealth;
			});
			return /MTU/.test(JSON.stringify(causes));
		};
		assert.ok(await blamesMtu('works'));
		assert.ok(await blamesMtu('only-small'));
		assert.ok(!(await blamesMtu('works', 'timeout')));
		for (const outcome of ['no-response', 'dropped', 'no-route', 'refused']) {
			assert.ok(!(await blamesMtu(outcome)), outcome);
		}
	});

	it('says why a connection was not tested', async () => {
		const { verdictOf } = await replay(state => (state.connections = [peer('unknown', { detail: 'No curl.' })]));
		assert.equal(verdictOf('host/peers-unreachable').reason, 'cp3 could not test https://10.77.0.11:2380: No curl.');
	});

	it('names a dead load balancer if one API server works', async () => {
		const { causes, summary } = await replay((state, facts) => {
			state.kubeconfigs.forEach(({ server, health }) => server.includes('10.77.0.1:') && (health.outcome = 'refused'));
			state.connections = [endpoint('refused')];
			const other = JSON.parse(JSON.stringify(state).replaceAll('cp3', 'cp2').replaceAll('10.77.0.13', '10.77.0.12'));
			Object.assign(part(other, 'kube-apiserver').health, {
				outcome: 'failing',
				detail: '[-]etcd failed: reason withheld',
			});
			facts.hosts.push({ name: 'cp2', destination: 'cp2', state: other });
		});
		assert.match(summary, /kubectl on cp2 and cp3 cannot reach the API server/);
		assert.equal(causes[0].because, 'connections from cp2 and cp3 to 10.77.0.1 are refused at port 6443');
	});

	it('does not blame a load balancer that works at the second attempt', async () => {
		const { causes } = await replay(state => {
			state.kubeconfigs[0].health.outcome = 'refused';
			state.connections = [endpoint('works')];
		});
		assert.deepEqual(causes, []);
	});

	it('names the file system of DiskPressure, and no diagnosis of the host that was read', async () => {
		const { causes } = await replay((state, facts) => {
			const node = facts.nodes.objects.find(({ metadata }) => metadata.name === 'cp3');
			node.status.conditions.find(({ type }) => type === 'DiskPressure').status = 'True';
			const disk = state.disks.find(({ folders }) => folders.includes('/var/lib/containerd'));
			disk.availableBytes = disk.totalBytes / 16;
		});
		assert.match(
			causes[0].because,
			/DiskPressure: the file system \/var\/lib\/containerd on cp3 has 512 MiB of 8 GiB free/,
		);
		assert.deepEqual(
			causes[0].steps.flatMap(({ commands }) => commands),
			['du -x -h --max-depth=2 /var/lib/containerd'],
		);
	});
});
