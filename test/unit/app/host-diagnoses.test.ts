import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { commandWriter } from '../../../src/app/command-writer.ts';
import { readNode } from '../../../src/app/nodes/open-node.ts';
import { runsMemberAt } from '../../../src/app/nodes/this-machine.ts';
import { writeSteps } from '../../../src/engine/commands.ts';
import { diagnoseHosts, diagnoseMembers } from '../../../src/etcd/steps/host-steps.ts';
import { explainError } from '../../../src/logs/explain.ts';
import { manual } from '../../../src/model/action.ts';
import { routeTo } from '../../../src/net/route/route-to.ts';
import { parseDestination } from '../../../src/net/ssh/ssh-host.ts';
import { freePort } from '../../support/ports.ts';
import { makeTempDir } from '../../support/temp-dir.ts';
import { unknownInstallation } from '../../../src/procedures/installation.ts';

const member = (last: number) => ({ id: `${last}`, name: `m${last}`, endpoint: `https://10.0.0.${last}:2379` });
const read = (last: number) => {
	const flags = { name: `m${last}`, 'advertise-client-urls': member(last).endpoint };
	const etcd = { component: 'etcd', flags, paths: [], unit: { name: 'etcd3.service' } };
	const state = {
		distribution: 'etcd',
		hostname: `node-${last}`,
		addresses: [`10.0.0.${last}`],
		components: [etcd],
		certificates: [],
		kubeconfigs: [],
	};
	return { name: `cp${last}`, destination: `ops@cp${last}`, state };
};
const write = (steps, facts, access?) => writeSteps(steps, commandWriter(facts, access));
const listCommands = (...args: Parameters<typeof write>) => write(...args).flatMap(({ commands = [] }) => commands);

describe('The step that diagnoses hosts', () => {
	const statuses = [1, 2].map(last => ({ ...member(last), silence: { stage: 'tcp', message: '' } }));

	it('is one command for all members', () => {
		const steps = [diagnoseMembers('Look.', [member(1), member(2)]), diagnoseHosts('Look again.', ['10.0.0.3'])];
		assert.deepEqual(listCommands(steps, {}), ['quorum diagnose --ssh 10.0.0.1 10.0.0.2 10.0.0.3']);
	});

	it('has the hosts that the facts name', () => {
		const steps = [diagnoseHosts('Look.')];
		const chain = [{ subject: 'CN=kube-apiserver', names: ['cp1', 'kubernetes', '10.96.0.1', '10.0.0.7'] }];
		assert.deepEqual(listCommands(steps, { statuses }), ['quorum diagnose --ssh 10.0.0.1 10.0.0.2']);
		assert.deepEqual(listCommands(steps, { kubernetesCertificates: { handshake: { chain } } }), [
			'quorum diagnose --ssh 10.0.0.7',
		]);
		const [step] = write(steps, {}, { apiServer: 'api.test' });
		assert.deepEqual(step.commands, ['quorum diagnose --ssh api.test']);
		assert.match(step.text, /If api.test is a load balancer/);
	});

	it('leaves out the hosts that were read, by any of their names', () => {
		const steps = [diagnoseHosts('Look.', ['cp1', 'node-1', '10.0.0.1', '10.0.0.2'])];
		assert.deepEqual(listCommands(steps, { hosts: [read(1)] }), ['quorum diagnose --ssh 10.0.0.2']);
	});

	it('is dropped if all were read', () => {
		const written = write([diagnoseHosts('Look.'), manual('Fix it.')], { statuses, hosts: [read(1), read(2)] });
		assert.deepEqual(
			written.map(({ text }) => text),
			['Fix it.'],
		);
	});

	it('reads the log of a member whose host was read', () => {
		const [{ host, commands }] = write([diagnoseMembers('Look.', [member(2)])], { hosts: [read(1), read(2)] });
		assert.deepEqual([host, commands], ['cp2', ['journalctl --unit=etcd3.service --lines=50 --no-pager']]);
	});

	it('keeps its advice if other nodes are not known', () => {
		const [step] = write([diagnoseHosts('Others can have the data.'), manual('Restore.')], {
			statuses: [statuses[0]],
			hosts: [read(1)],
		});
		assert.match(step.text, /^Others can have the data\. Run .* on each other control plane node\.$/);
		assert.deepEqual(step.commands, undefined);
	});
});

describe('The advice for a line of a log', () => {
	for (const [component, line] of [
		['kube-apiserver', 'tls: private key does not match public key'],
		['kube-scheduler', 'Get "https://10.0.0.1:6443/api": dial tcp 10.0.0.1:6443: connect: connection refused'],
		['kubelet', 'Get "https://10.0.0.1:6443/api": x509: certificate has expired'],
		['kube-apiserver', 'etcdserver: request timed out'],
	] as const) {
		it(`names the diagnosis only if the host was not read: ${line}`, () => {
			const { steps, stepsOnHost } = explainError(line, component) ?? {};
			assert.match(JSON.stringify(steps?.(unknownInstallation)), /quorum diagnose/);
			assert.doesNotMatch(JSON.stringify(stepsOnHost?.(unknownInstallation)), /quorum diagnose/);
		});
	}
});

describe('Reading a host', () => {
	it('counts for endpoints only if its member has that port', () => {
		const urls = ['https://127.0.0.1:2379', 'https://127.0.0.1:12379'];
		assert.deepEqual(
			urls.map(url => runsMemberAt(read(1), url)),
			[true, false],
		);
	});

	it('names --timeout if the login is slow, and waits longer while no other has succeeded', async () => {
		const port = await freePort();
		const silent = createServer(socket => socket.resume().on('error', () => socket.destroy()));
		await once(silent.listen(port, '127.0.0.1'), 'listening');
		const config = join(makeTempDir('login'), 'config');
		writeFileSync(config, '');
		const ssh = parseDestination(`127.0.0.1:${port}`, config);
		const read = loggedIn => readNode({ ssh, route: routeTo(ssh) }, 300, new AbortController().signal, loggedIn);
		const readings = [new Set([routeTo(ssh)]), new Set()].map(read);
		const [{ reply }, alone] = await Promise.all(readings).finally(() => silent.close());
		assert.match(reply.failure.message, /SSH login .* did not complete within 0\.3 s\. .*`--timeout 30s`/);
		assert.match(alone.reply.failure.message, /within 0\.9 s/);
	});
});
