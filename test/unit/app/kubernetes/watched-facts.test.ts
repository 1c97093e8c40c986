import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { defaultSettings } from '../../../../src/engine/check.ts';
import type { Collected } from '../../../../src/engine/collect.ts';
import { diagnose, findingsOf } from '../../../../src/engine/diagnose.ts';
import nodeLeaseStale from '../../../../src/kubernetes/checks/nodes/node-lease-stale.ts';
import type { Listing } from '../../../../src/model/kubernetes.ts';
import { watchedNames } from '../../../../src/model/kubernetes-resources.ts';
import { OddApiServer, pause, until } from '../../../support/odd-api-server.ts';
import { VisibleCluster, WatchedApi } from '../../../support/watched-api.ts';

const ago = (seconds: number) => new Date(Date.now() - seconds * 1000).toISOString();
const names = (list: Listing | undefined) => list?.objects.map(({ metadata }) => metadata.name);
const pod = (name: string, spec = {}) => ({ kind: 'Pod', metadata: { name, namespace: 'shop' }, spec });
const node = (name: string, lastHeartbeatTime = ago(60)) => ({
	kind: 'Node',
	metadata: { name },
	status: { conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime }] },
});
const lease = (name: string, age = 0) => ({
	kind: 'Lease',
	metadata: { name, namespace: 'kube-node-lease' },
	spec: { leaseDurationSeconds: 40, renewTime: ago(age) },
});
const etcdPod = {
	metadata: { name: 'etcd-cp-1', namespace: 'kube-system', labels: { component: 'etcd', tier: 'control-plane' } },
};
const isComplete = ({ gaps }: Collected) => Object.keys(gaps).length === 0;

function findStaleLeases({ facts }: Collected, now = Date.now()): string[] {
	const report = diagnose([nodeLeaseStale], { facts: { ...facts, now }, gaps: {} }, defaultSettings, {
		name: '',
		takenAt: now,
	});
	return findingsOf(report).map(({ subject }) => ('name' in subject ? String(subject.name) : ''));
}

function advanceClock(seconds: number): void {
	const now = Date.now;
	mock.method(Date, 'now', () => now() + seconds * 1000);
}

describe('The watched lists of a context', function () {
	this.timeout(30_000);
	let server: OddApiServer;
	let api: WatchedApi;
	let visible: VisibleCluster;
	const countRequests = (pattern: RegExp) => server.requests.filter(({ url = '' }) => pattern.test(url)).length;

	beforeEach(async () => {
		server = await new OddApiServer().start({ tls: false });
		api = new WatchedApi();
		Object.assign(api.lists, { nodes: [node('a'), node('b')], leases: [lease('a'), lease('b')], pods: [pod('web')] });
		server.answer = (request, response, url) =>
			url.pathname === '/api/v1/namespaces/kube-system/pods'
				? Boolean(response.end(JSON.stringify({ kind: 'PodList', apiVersion: 'v1', items: [etcdPod] })))
				: api.answer(request, response, url);
		visible = new VisibleCluster(await server.connect());
	});
	afterEach(() => {
		mock.reset();
		return server.close();
	});

	const watchAll = async () => {
		const polled = await visible.pollUntil(isComplete);
		await until('the watches', () => ['nodes', 'leases', 'pods', 'events'].every(each => api.watches.has(each)));
		return polled;
	};

	it('are the same objects until they change, in the order of the API server, and wake a waiting poll', async () => {
		const before = await watchAll();
		const changed = visible.cluster.untilChange(AbortSignal.timeout(20_000));
		api.send('pods', 'ADDED', pod('api'));
		await changed;
		const { facts } = visible.cluster.readLists() ?? assert.fail();
		assert.deepEqual(names(facts.pods), ['api', 'web']);
		assert.equal(facts.pods?.objects[1], before.facts.pods?.objects[0]);
		assert.deepEqual(
			watchedNames.filter(name => facts[name] !== before.facts[name]),
			['pods'],
		);
		api.send('pods', 'DELETED', pod('web'));
		await visible.pollUntil(polled => names(polled.facts.pods)?.join() === 'api');
	});

	it('have no secrets, and ask for no Secret and no content of a ConfigMap', async () => {
		await watchAll();
		const container = { args: ['--password=CANARY', '--token', 'CANARY'], env: [{ name: 'A', value: 'CANARY' }] };
		api.send('pods', 'MODIFIED', pod('web', { containers: [container] }));
		const polled = await visible.pollUntil(({ facts }) => JSON.stringify(facts.pods).includes('--password'));
		assert.doesNotMatch(JSON.stringify(polled), /CANARY/);
		assert.equal(countRequests(/secrets/), 0);
		await until('the watch', () => api.watches.has('configmaps'));
		const accepted = server.requests
			.filter(({ url }) => url?.includes('configmaps'))
			.map(({ headers }) => headers.accept);
		assert.deepEqual(
			accepted.map(each => /as=(\w+)/.exec(each ?? '')?.[1]),
			['PartialObjectMetadataList', 'PartialObjectMetadata'],
		);
	});

	it('do not change for heartbeats and renewals, and no lease looks old for that', async () => {
		const before = await watchAll();
		api.send('nodes', 'MODIFIED', node('a', ago(0)));
		api.send('leases', 'MODIFIED', lease('a'));
		const waited = AbortSignal.timeout(300);
		await visible.cluster.untilChange(waited);
		const after = await visible.poll();
		assert.ok(waited.aborted);
		assert.equal(after.facts.nodes, before.facts.nodes);
		assert.equal(after.facts.leases, before.facts.leases);
		assert.deepEqual(findStaleLeases(after, Date.now() + 600_000), []);
	});

	it('show a lease that stops while others are renewed, and its return', async () => {
		api.lists['leases'] = [lease('a'), lease('b', 15)];
		await watchAll();
		await pause(300);
		advanceClock(30);
		assert.deepEqual(findStaleLeases(await visible.poll()), [], 'a watch that is stuck proves nothing');
		api.send('leases', 'MODIFIED', lease('a'));
		await visible.pollUntil(polled => findStaleLeases(polled).join() === 'b');
		api.send('leases', 'MODIFIED', lease('b'));
		await visible.pollUntil(polled => findStaleLeases(polled).length === 0);
	});

	it('read the leases of many nodes again instead of watching them, and show one that has stopped', async () => {
		const others = (age: number) => Array.from({ length: 200 }, (_, index) => lease(`node-${index}`, age));
		api.lists['leases'] = [lease('a', 15), ...others(0)];
		await visible.pollUntil(isComplete);
		await until('the watch of nodes', () => api.watches.has('nodes'));
		assert.deepEqual(findStaleLeases(await visible.poll()), []);
		visible.hide();
		advanceClock(60);
		api.lists['leases'] = [lease('a', 75), lease('b'), ...others(0)];
		await visible.pollUntil(polled => findStaleLeases(polled).join() === 'a');
		assert.equal(countRequests(/leases\?.*watch/), 0);
	});

	it('do not delay the first poll, which has the pods of the control plane and nothing that needs all pods', async () => {
		api.before = (_request, _response, url) => url.pathname === '/api/v1/pods';
		const { facts, gaps } = await visible.pollUntil(polled => polled.facts.nodes);
		assert.deepEqual([names(facts.pods), gaps.pods], [['etcd-cp-1'], 'The list is still being read.']);
		assert.deepEqual([facts.services, gaps.services], [undefined, gaps.pods]);
		const next = await visible.poll();
		assert.equal(next.facts.pods, facts.pods);
		assert.equal(next.isLoading, true);
	});

	it('name the missing permission, and do not repeat a denied request', async () => {
		api.before = (_request, response, url) => url.pathname === '/api/v1/pods' && Boolean(response.writeHead(403).end());
		const { facts, gaps, refused } = await visible.pollUntil(polled => polled.refused);
		assert.deepEqual(names(facts.pods), ['etcd-cp-1']);
		assert.equal(gaps.pods, 'Requires permission to list pods in all namespaces.');
		assert.deepEqual(refused, { pods: { verbs: ['list'], group: '', resource: 'pods' } });
		await pause(1000);
		assert.equal(countRequests(/^\/api\/v1\/pods/), 1);
	});

	it('are read again for a user who may list them, but not watch them', async () => {
		api.before = (_request, response, url) => url.searchParams.has('watch') && Boolean(response.writeHead(403).end());
		// The next list is due in a second.
		advanceClock((14_000 - (Date.now() % 15_000)) / 1000);
		await visible.pollUntil(isComplete);
		api.lists['pods'] = [pod('api')];
		await visible.pollUntil(polled => names(polled.facts.pods)?.join() === 'api');
		assert.equal(countRequests(/^\/api\/v1\/pods.*watch/), 1);
	});

	it('are missing while their watch is broken, and return without a new list', async () => {
		await watchAll();
		api.before = (_request, response, url) =>
			url.pathname === '/api/v1/nodes' && Boolean(response.writeHead(500).end());
		api.watches.get('nodes')?.destroy();
		await until('a retry', () => countRequests(/nodes\?limit=1$/) > 0);
		advanceClock(6);
		const { facts } = await visible.pollUntil(({ gaps }) => gaps.nodes?.includes('HTTP 500'));
		assert.equal(facts.nodes, undefined);
		api.before = () => false;
		assert.deepEqual(names((await visible.pollUntil(isComplete)).facts.nodes), ['a', 'b']);
		assert.equal(countRequests(/nodes\?limit=100/), 1);
	});

	it('are missing after the machine has slept', async () => {
		await watchAll();
		advanceClock(60);
		assert.equal((await visible.poll()).facts.nodes, undefined);
	});

	it('are marked, and not watched, while the API server has no etcd', async () => {
		await watchAll();
		api.before = (_request, response, url) =>
			url.pathname === '/livez' && Boolean(response.writeHead(500).end('[-]etcd failed'));
		const { facts } = await visible.poll();
		assert.deepEqual([names(facts.pods), facts.pods?.cached, facts.nodes?.cached], [['web'], true, true]);
		assert.equal((await visible.poll()).facts.nodes, facts.nodes);
		await until('the end of the watches', () => api.watches.size === 0);
		api.before = () => false;
		await visible.pollUntil(polled => polled.facts.nodes && !polled.facts.nodes.cached);
	});

	it('send no request after the polls have ended, and then resume', async () => {
		const before = await watchAll();
		await pause(300);
		visible.hide();
		const sent = server.requests.length;
		await until('the end of the watches', () => api.watches.size === 0);
		await pause(1000);
		assert.deepEqual([server.requests.length, visible.cluster.readLists()], [sent, undefined]);
		assert.equal((await visible.pollUntil(isComplete)).facts.pods, before.facts.pods);
		assert.equal(countRequests(/^\/api\/v1\/pods\?limit=100/), 1);
	});

	it('start no watch for a poll that was canceled', async () => {
		const polled = visible.poll();
		visible.hide();
		await polled;
		await pause(300);
		assert.equal(countRequests(/^\/api\/v1\/nodes/), 0);
	});

	it('are read again after a restore of etcd', async () => {
		await watchAll();
		visible.hide();
		[api.revision, api.lists['pods']] = [2, [pod('restored')]];
		assert.deepEqual(names((await visible.pollUntil(isComplete)).facts.pods), ['restored']);
	});

	it('keep the warnings of too many events, and say that they are cut', async () => {
		const event = (index: number) => ({
			kind: 'Event',
			metadata: { name: `event-${index}`, namespace: 'shop' },
			type: index === 0 ? 'Warning' : 'Normal',
			lastTimestamp: ago(6000 - index),
		});
		api.lists['events'] = Array.from({ length: 5500 }, (_, index) => event(index));
		const { facts, gaps } = await visible.pollUntil(polled => polled.facts.kubeEvents);
		const kept = names(facts.kubeEvents) ?? [];
		assert.match(gaps.kubeEvents ?? '', /Only the latest events/);
		assert.deepEqual(
			['event-0', 'event-1', 'event-5499'].map(name => kept.includes(name)),
			[true, false, true],
		);
		assert.ok(kept.length <= 5000);
	});

	it('leave out a list that is too long, because a part of it would look complete', async () => {
		api.lists['services'] = Array.from({ length: 30_001 }, (_, at) => ({
			kind: 'Service',
			metadata: { name: `${at}` },
		}));
		const { facts } = await visible.pollUntil(({ gaps }) => gaps.services?.includes('too many'));
		assert.equal(facts.services, undefined);
	});
});
