import assert from 'node:assert/strict';
import { keepCurrentHosts, keepFailingHosts } from '../../../src/app/live/held-hosts.ts';
import { keepOtherFaults } from '../../../src/app/live/other-faults.ts';
import { readHostGroups } from '../../../src/app/states/sources/host-items.ts';
import { atOnce } from '../../../src/base/at-once.ts';
import { objectOfProblem } from '../../../src/kubernetes/analysis/object-of-finding.ts';
import { findingFor } from '../../../src/vscode/findings/finding-place.ts';
import { addHostsOfCards } from '../../../src/vscode/nodes/hosts-of-cards.ts';
import { etcdFacts, withStopped } from '../../support/course.ts';
import { now, statusOf } from '../../support/facts.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';
import { ReplayedWindow } from '../../support/replayed-window.ts';

const failed = { ok: false, checks: [] };
const timedOut = {
	apiServerHealth: { livez: failed, readyz: failed, silence: { reason: 'No response.', etcdUrls: [] } },
};

/** One fault of the lab, as a kubeconfig and as ssh show it. */
function readBoth(drill: string) {
	const [outside, onNodes] = ['kubeconfig', 'ssh'].map(access => judgeRecorded(`${drill}/${access}`).facts);
	return { outside, onNodes, start: Math.max(outside.now, onNodes.now) };
}

/** A model: these Nodes and their pods are ready again. The workloads are left out. */
function repair({ now: at, apiServerHealth, nodes, pods, leases }, ...names: string[]) {
	const conditions = [{ type: 'Ready', status: 'True' }];
	const renew = lease => ({ ...lease, spec: { ...lease.spec, renewTime: new Date(at).toISOString() } });
	const fix = (list, nameOf) => ({
		...list,
		objects: list.objects.map(each =>
			names.includes(nameOf(each)) ? { ...each, status: { ...each.status, conditions } } : each,
		),
	});
	return {
		now: at,
		apiServerHealth,
		leases: {
			...leases,
			objects: leases.objects.map(each => (names.includes(each.metadata.name) ? renew(each) : each)),
		},
		nodes: fix(nodes, node => node.metadata.name),
		pods: fix(pods, pod => pod.spec.nodeName),
	};
}

const idsIn = (window: ReplayedWindow) => window.causes.map(({ cause }) => cause);

describe('A worker whose kubelet has stopped @ci', () => {
	let outside, onNodes, start;
	const found = /^The kubelet on worker-1 is down because \S+ does not exist/;

	before(() => {
		({ outside, onNodes, start } = readBoth('kubeadm-8-020'));
	});

	it('keeps its cause from the nodes through a timeout of the API server, in one entry, until the Node is ready', async () => {
		const window = await new ReplayedWindow(start).poll(outside);
		await window.diagnose(onNodes);
		await window.poll(timedOut);
		await window.poll(outside);
		assert.deepEqual(idsIn(window), ['host/file-missing']);
		assert.match(window.causes[0].evidence.join(), /Quorum read the nodes at /);
		assert.equal(window.entries.length, 1);
		assert.match(window.entries[0], found);
		assert.deepEqual(window.state.course.resolved, []);
		assert.match((await window.reload()).health.sentence, found);

		await window.poll(repair(outside, 'worker-1'));
		assert.ok(!idsIn(window).some(id => /^host|kubelet/.test(id)), idsIn(window).join());
		assert.equal(window.state.facts.hosts, undefined);
	});

	it('is not blamed for a later outage of the API server', async () => {
		const window = await new ReplayedWindow(start).diagnose(onNodes);
		await window.poll(outside);
		window.wait(60_000);
		await window.poll(timedOut);
		assert.equal(window.state.health.sentence, 'The API server is not responding.');
		await window.poll(outside);
		assert.match(window.state.health.sentence, found);
	});

	it('keeps that cause in a diagnosis without ssh, but only while its symptom lasts', async () => {
		const keep = facts => keepFailingHosts({ facts: onNodes, at: onNodes.now }, { facts, at: outside.now });
		const window = await new ReplayedWindow(start).diagnose(outside, keep(outside));
		assert.deepEqual(idsIn(window), ['host/file-missing']);
		assert.deepEqual(keep(repair(outside, 'worker-1')), []);
	});

	it('keeps the cause if only the worker was read', async () => {
		const window = await new ReplayedWindow(start).poll(outside);
		await window.diagnose({ now: onNodes.now, hosts: onNodes.hosts.filter(({ name }) => name === 'worker-1') });
		await window.poll(outside);
		assert.deepEqual([idsIn(window), window.entries.length], [['host/file-missing'], 1]);
	});

	it('has one entry, and is not resolved, when its pods run elsewhere', async () => {
		const window = await new ReplayedWindow(start).poll(outside);
		const without = list => ({ ...list, objects: [] });
		const { deployments, services, endpointSlices } = outside;
		const moved = {
			deployments: without(deployments),
			services: without(services),
			endpointSlices: without(endpointSlices),
		};
		await window.poll({ ...outside, ...moved });
		assert.deepEqual(window.entries, [
			'Pods of 4 Deployments in 2 namespaces are missing because the kubelet on worker-1 has stopped reporting.',
		]);
		assert.deepEqual(window.state.course.resolved, []);
	});

	it('costs no quorum, and its card links to the Node', async () => {
		const { nodes, apiServerHealth, statuses, memberLists, linearizableReads } = onNodes;
		const facts = { now: onNodes.now, nodes, apiServerHealth, statuses, memberLists, linearizableReads };
		const { health } = (await new ReplayedWindow(start).poll(facts)).state;
		assert.equal(health.sentence, 'The kubelet on worker-1 has stopped reporting.');
		const [cause] = (await new ReplayedWindow(start).poll(outside)).causes;
		assert.equal(objectOfProblem(findingFor(cause), outside).metadata.name, 'worker-1');
	});

	it('is proposed for Check the Nodes, once and with the known login', async () => {
		const { shown } = (await new ReplayedWindow(start).poll(outside)).state;
		const addressOf = name =>
			outside.nodes.objects.find(({ metadata }) => metadata.name === name).status.addresses[0].address;
		const [server, worker] = [addressOf('cp-1'), addressOf('worker-1')];
		assert.deepEqual(
			['', server, 'ubuntu@cp-1:2222', `${worker} ${server}`, 'hosts.json'].map(text => addHostsOfCards(text, shown)),
			['worker-1 cp-1', `worker-1 ${server}`, 'ubuntu@worker-1 ubuntu@cp-1:2222', `${worker} ${server}`, 'hosts.json'],
		);
	});
});

describe('The views of a cluster @ci', () => {
	const drills = {
		'kubeadm-1-003': 'an API server that is down while etcd is up',
		'kubeadm-2-006': 'two of three API servers that are down',
		'kubeadm-2-017': 'an etcd that does not start',
		'kubeadm-4-011': 'an expired certificate of the controller manager',
	};
	for (const [drill, fault] of Object.entries(drills)) {
		it(`agree on ${fault}, whose cause from the nodes outlasts a timeout`, async () => {
			const { outside, onNodes, start } = readBoth(drill);
			const window = await new ReplayedWindow(start).poll(outside);
			const [cause] = idsIn(await window.diagnose(onNodes));
			for (const facts of [outside, timedOut, outside]) await window.poll(facts);
			assert.match(cause, /^host\//);
			assert.equal(idsIn(window)[0], cause);
			assert.equal((await window.reload()).health.sentence, window.state.health.sentence);
		});
	}

	it('lose the cause from the nodes only for the node that was repaired', async () => {
		const { outside, onNodes, start } = readBoth('kubeadm-8-018');
		const window = await new ReplayedWindow(start).diagnose(onNodes);
		await window.poll(outside);
		await window.poll(repair(outside, 'cp-1', 'cp-2', 'cp-3'));
		assert.match(window.state.health.sentence, /^The kubelet on worker-1 is down because .*kubelet\.conf/);
	});

	it('keep the second fault of a node when its first one is repaired', async () => {
		const { outside, onNodes, start } = readBoth('kubeadm-8-007');
		const keep = facts =>
			keepCurrentHosts(onNodes.hosts, { facts: outside, at: outside.now }, { facts, at: outside.now });
		const repaired = repair(outside, 'cp-1', 'cp-3');
		const isBroken = ({ metadata }) => metadata.name === 'kube-scheduler-cp-3';
		const objects = repaired.pods.objects.map(pod => (isBroken(pod) ? outside.pods.objects.find(isBroken) : pod));
		const partly = { ...repaired, pods: { ...repaired.pods, objects } };
		const { causes } = await new ReplayedWindow(start).diagnose(partly, keep(partly));
		assert.match(causes.map(({ because }) => because).join(), /^the certificate scheduler\.conf expired on [\d-]+$/);
		assert.deepEqual(keep(repaired), []);
	});

	it('keep no program that has only waited for the one that was repaired', () => {
		const findLeft = (drill: string, failing: string[]) =>
			keepOtherFaults(readBoth(drill).onNodes.hosts[0], ['etcd'], failing)?.state.components.map(one => one.component);
		assert.equal(findLeft('kubeadm-1-003', ['kube-apiserver']), undefined);
		assert.deepEqual(
			findLeft('kubeadm-2-017', ['kube-apiserver', 'kube-scheduler']).filter(name => name.startsWith('kube-')),
			['kube-scheduler'],
		);
	});

	it('do not take the files of a repaired program for deleted', () => {
		const [host] = readBoth('kubeadm-2-017').onNodes.hosts;
		const countGroups = each => atOnce(readHostGroups({ hosts: [each] })).length;
		assert.ok(countGroups(host) > 0);
		assert.equal(countGroups(keepOtherFaults(host, ['etcd'], ['kube-scheduler'])), 0);
	});

	/** After a repair on cp-1, the API server is ready before its pod is. */
	async function pollAfterRepair(nodes: string[]) {
		const { onNodes, start } = readBoth('kubeadm-1-003');
		const { outside } = readBoth('kubeadm-4-011');
		const pod = outside.pods.objects.find(({ metadata }) => metadata.name === 'kube-apiserver-cp-1');
		const objects = nodes.map(nodeName => ({
			...pod,
			metadata: { ...pod.metadata, name: `kube-apiserver-${nodeName}`, uid: nodeName },
			spec: { ...pod.spec, nodeName },
			status: { ...pod.status, conditions: [{ type: 'Ready', status: 'False' }] },
		}));
		const window = await new ReplayedWindow(start).diagnose(onNodes);
		assert.ok(window.state.course.outage);
		window.wait(60_000);
		await window.poll({ apiServerHealth: outside.apiServerHealth, pods: { ...outside.pods, objects } });
		return window;
	}

	it('lose the fault of the only API server as soon as it is ready', async () => {
		const window = await pollAfterRepair(['cp-1']);
		assert.doesNotMatch(idsIn(window).join(), /host\//);
		assert.equal(window.state.course.outage, undefined);
	});

	it('keep it, without an outage, if another API server can be the one that responds', async () => {
		const window = await pollAfterRepair(['cp-1', 'cp-2']);
		assert.match(idsIn(window)[0], /^host\//);
		assert.equal(window.state.course.outage, undefined);
	});

	it('lose what was read on a host when its member responds again, even without a leader', () => {
		const { onNodes } = readBoth('kubeadm-2-017');
		const view = reply => ({ at: onNodes.now, facts: { statuses: [{ endpoint: '', memberName: 'cp-1', ...reply }] } });
		const stopped = view({ silence: { stage: 'tcp', message: 'connect ECONNREFUSED' } });
		const namesAfter = later => keepCurrentHosts(onNodes.hosts, stopped, later).map(({ name }) => name);
		assert.ok(namesAfter(stopped).includes('cp-1'));
		assert.ok(!namesAfter(view({ answer: statusOf(0, { leaderId: '0' }) })).includes('cp-1'));
	});

	it('keep the reason from the nodes in the timeline while the last symptom ends', async () => {
		const { outside, onNodes, start } = readBoth('kubeadm-8-018');
		const window = await new ReplayedWindow(start).diagnose(onNodes);
		const { leases } = repair(outside, 'cp-1', 'cp-2', 'cp-3', 'worker-1');
		await window.poll({ ...outside, leases });
		assert.equal(window.state.facts.hosts, undefined);
		assert.match(window.entries.join(), /kubelet\.conf/);
	});

	it('say "Recovered" only when nothing is red, while members stop and return', async () => {
		const window = new ReplayedWindow(now);
		for (const stopped of [[], [2], [1, 2], [0, 1, 2], [1, 2], [2]]) await window.poll(withStopped(stopped));
		assert.deepEqual([window.state.health.alertLevel, window.state.course.recovery], ['error', undefined]);
		await window.poll(etcdFacts());
		assert.ok(window.state.course.recovery);
	});
});
