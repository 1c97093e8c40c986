import assert from 'node:assert/strict';
import { placeCommand } from '../../../../src/app/terminal/command-place.ts';
import { parseDestination } from '../../../../src/net/ssh/ssh-host.ts';

const node = (name: string, address: string, providerID = '') => ({
	apiVersion: 'v1',
	kind: 'Node',
	metadata: { name },
	spec: { providerID },
	status: { addresses: [{ address }] },
});
const read = (name: string, destination: string | undefined, addresses: string[], more = {}) => ({
	name,
	destination,
	state: { hostname: name, addresses, ...more },
});
const place = (host: string | undefined, facts, given: string[] = [], command = 'df -h') =>
	placeCommand(
		{ command, host },
		facts,
		given.map(text => parseDestination(text)),
	);

describe('The place of a command', () => {
	const nodes = { objects: [node('cp-1', '10.0.0.1'), node('cp-2', '10.0.0.2')] };

	it('is the host that the user has named, by any name of its node', () => {
		assert.equal(place('cp-2', { nodes }, ['cp-1', 'ops@10.0.0.2:2222'])?.destination, 'ssh://ops@10.0.0.2:2222');
		assert.equal(place('10.0.0.1', { nodes }, ['cp-1'])?.destination, 'cp-1');
	});

	it('is the host behind a gateway, not the gateway', () => {
		const facts = { nodes, hosts: [read('cp-2', 'ssh://10.0.0.1:2202', ['10.0.0.2'])] };
		assert.equal(place('10.0.0.2', facts, ['10.0.0.1:2202'])?.destination, 'ssh://10.0.0.1:2202');
		assert.equal(place('cp-1', facts, ['10.0.0.1:2202']), undefined);
	});

	it('is unknown for another host, for several, and for saved output', () => {
		assert.equal(place('cp-2', { nodes }, ['cp-1']), undefined);
		assert.equal(place('the host of cp-1', { nodes }, ['cp-1']), undefined);
		assert.equal(place('172.17.0.1', { hosts: ['a', 'b'].map(name => read(name, name, ['172.17.0.1'])) }), undefined);
		assert.equal(place('a', { hosts: [read('a', undefined, [], { isSaved: true })] }), undefined);
	});

	it('is this machine if that is the node', () => {
		const facts = { nodes, hosts: [read('cp-1', undefined, ['10.0.0.1'])] };
		assert.deepEqual([place('cp-1', facts), place(undefined, facts)], [{ command: 'df -h' }, { command: 'df -h' }]);
		assert.equal(place('cp-2', facts), undefined);
	});

	it('is this machine without a host only for a client that names its cluster', () => {
		const isOffered = (command: string) => place(undefined, { nodes }, ['cp-1'], command) !== undefined;
		assert.ok(['kubectl --context=a get pods', 'etcdctl --endpoints=a alarm list'].every(isOffered));
		const others = ['systemctl restart kubelet', 'kubectl delete pod a', 'quorum inspect /var/lib/etcd', 'docker ps'];
		assert.deepEqual(others.filter(isOffered), []);
	});

	it('is the container of a local node', () => {
		const facts = { nodes: { objects: [node('dev-worker', '172.18.0.2', 'kind://podman/dev/dev-worker')] } };
		assert.deepEqual(place('dev-worker', facts), { command: "podman exec dev-worker sh -c 'df -h'" });
		assert.deepEqual(place(undefined, facts, [], 'podman start dev-worker'), { command: 'podman start dev-worker' });
		assert.equal(place('other', facts), undefined);
	});
});
