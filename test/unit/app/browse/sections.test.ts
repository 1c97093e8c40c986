import assert from 'node:assert/strict';
import { makeControlPlaneSection } from '../../../../src/app/browse/control-plane-rows.ts';
import { makeEtcdSetSection } from '../../../../src/app/browse/etcd-rows.ts';
import { groupShownEvents, makeEventSection } from '../../../../src/app/browse/event-rows.ts';
import { makeNodeSection } from '../../../../src/app/browse/node-rows.ts';
import { listChildren } from '../../../../src/app/browse/rows.ts';
import { readSeen } from '../../../../src/app/browse/seen.ts';
import { makeWorkloadSection } from '../../../../src/app/browse/workload-rows.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { eventsOf } from '../../../../src/kubernetes/events/events.ts';
import { now } from '../../../support/facts.ts';
import { kubeObjectOf, listingOf } from '../../../support/kubernetes-facts.ts';
import {
	conditionsAs,
	controlPlaneNodeOf,
	controlPlaneOf,
	crashing,
	kubeEventOf,
	nodeOf,
	podOf,
	staticPodOf,
} from '../../../support/kubernetes-objects.ts';

const page = { ok: true, checks: [] };

/** The lists with the findings of the real checks. */
function see(lists, gaps = {}, apiServerHealth = { readyz: page, livez: page }) {
	const listings = Object.entries({ kubeEvents: [], ...lists }).map(([name, objects]) => [name, listingOf(...objects)]);
	const collected = { facts: { now, apiServerHealth, ...Object.fromEntries(listings) }, gaps };
	return readSeen(collected, diagnose(clusterChecks, collected, defaultSettings, { name: 'prod', takenAt: now }));
}

const line = ({ mark, label, description }) => `${mark ?? '-'} ${label} | ${description}`;
const linesBelow = row => listChildren(row).map(line);

function replicaOf(owner, suffix, parts = {}) {
	const name = `${owner}-665b9d7fb`;
	const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true }];
	const meta = { labels: { 'pod-template-hash': '665b9d7fb' }, ownerReferences };
	return podOf(`${name}-${suffix}`, { namespace: 'shop', meta, ...parts });
}

const unready = { Ready: 'False' };
const crashes = ended => ({ states: unready, running: crashing(ended) });
const waits = reason => ({
	states: unready,
	phase: 'Pending',
	running: { ready: false, state: { waiting: { reason } } },
});

describe('The section of nodes', () => {
	it('counts the ready ones, and starts with those that fail and their reason', () => {
		const nodes = [
			nodeOf('w-10'),
			nodeOf('w-2'),
			nodeOf('w-3', { states: { DiskPressure: 'True' } }),
			nodeOf('w-4', { states: { Ready: 'Unknown' } }),
			nodeOf('w-5', { states: { Ready: 'False' } }),
		];
		const section = makeNodeSection(see({ nodes }));
		assert.equal(line(section), 'error Nodes | 3/5 · 1 with problems');
		assert.deepEqual(linesBelow(section), [
			'error w-4 | not reporting · v1.36.3',
			'error w-5 | NotReady · v1.36.3',
			'warning w-3 | DiskPressure · v1.36.3',
			'healthy w-2 | ready · v1.36.3',
			'healthy w-10 | ready · v1.36.3',
		]);
	});

	it('has each of 700 nodes on one page, and the failing one on the first', () => {
		const nodes = Array.from({ length: 700 }, (_, at) => nodeOf(`w-${at}`, { states: at === 650 ? unready : {} }));
		const pages = [listChildren(makeNodeSection(see({ nodes })))];
		while (!pages.at(-1).at(-1).object) pages.push(listChildren(pages.at(-1).at(-1)));
		assert.deepEqual(
			pages.map(rows => rows.at(-1).label),
			['600 more', '100 more', 'w-699'],
		);
		assert.equal(pages[0][0].object.name, 'w-650');
		assert.equal(new Set(pages.flat().flatMap(({ object }) => object?.name ?? [])).size, 700);
	});

	it('has no severity that no check gave', () => {
		const facts = { nodes: listingOf(nodeOf('w-1', { states: unready })) };
		assert.equal(line(makeNodeSection(readSeen({ facts, gaps: {} }))), 'unready Nodes | 0/1');
	});

	it('is missing if the API server has never responded', () => {
		const silent = { readyz: { ok: false, checks: [] }, livez: { ok: false, checks: [] }, silence: { etcdUrls: [] } };
		assert.equal(
			makeNodeSection(readSeen({ facts: { apiServerHealth: silent }, gaps: { nodes: 'refused' } })),
			undefined,
		);
	});

	it('says why the nodes are not known', () => {
		const section = makeNodeSection(see({}, { nodes: 'Permission is missing.' }));
		assert.deepEqual([line(section), section.details], ['unknown Nodes | not known', ['Permission is missing.']]);
	});
});

describe('The section of workloads', () => {
	const healthy = [replicaOf('cart', 'a'), replicaOf('cart', 'b')];

	it('groups failing pods by owner, with the name first', async () => {
		const pods = [
			...healthy,
			...controlPlaneOf('cp-1'),
			replicaOf('checkout', 'a'),
			replicaOf('checkout', 'b', crashes()),
			replicaOf('search', 'a', waits('ImagePullBackOff')),
		];
		const section = await makeWorkloadSection(see({ pods }));
		assert.equal(line(section), 'error Workloads | 2 failing');
		const [checkout, search] = listChildren(section);
		assert.deepEqual([checkout, search].map(line), [
			'error checkout | CrashLoopBackOff · shop · 1/2 · Deployment',
			'error search | ImagePullBackOff · shop · 0/1 · Deployment',
		]);
		assert.deepEqual(linesBelow(checkout), [
			'error checkout-…b | CrashLoopBackOff · w-1 · 7 restarts',
			'healthy checkout-665b9d7fb-a | w-1',
		]);
		assert.deepEqual([checkout.isOpen, checkout.object.kind], [true, 'Deployment']);
		assert.deepEqual(linesBelow(listChildren(section).at(-1)), ['healthy cart | shop · 2/2 · Deployment']);
	});

	it('names the reason that the status of kubectl hides', async () => {
		const unschedulable = { node: '', phase: 'Pending', status: { containerStatuses: [] } };
		const pods = [
			replicaOf('a', 'a', crashes({ reason: 'OOMKilled', exitCode: 137 })),
			replicaOf('b', 'a', { node: 'lost', states: unready }),
			replicaOf('c', 'a', { ...unschedulable, states: { ...unready, PodScheduled: ['False', 'Unschedulable'] } }),
			replicaOf('d', 'a', { states: unready }),
		];
		const section = await makeWorkloadSection(see({ pods, nodes: [nodeOf('lost', { states: { Ready: 'Unknown' } })] }));
		assert.deepEqual(
			listChildren(section)
				.toSorted((a, b) => a.id.localeCompare(b.id))
				.map(({ description }) => description.split(' ')[0]),
			['OOMKilled', 'NodeNotReady', 'Unschedulable', 'NotReady'],
		);
	});

	it('has a Deployment that cannot create any pod', async () => {
		const status = { conditions: conditionsAs({ ReplicaFailure: ['True', 'FailedCreate', 'exceeded quota'] }) };
		const web = kubeObjectOf('apps/v1', 'Deployment', { name: 'web', namespace: 'shop' }, { status });
		const section = await makeWorkloadSection(see({ pods: [], deployments: [web], statefulSets: [], daemonSets: [] }));
		assert.deepEqual(linesBelow(section), ['error web | FailedCreate · shop · Deployment']);
	});

	it('does not call a pod failing before a check does, and leaves out those that have ended', async () => {
		const pods = [
			replicaOf('new', 'a', waits('ContainerCreating')),
			podOf('done', { phase: 'Succeeded', states: unready }),
		];
		const section = await makeWorkloadSection(readSeen({ facts: { pods: listingOf(...pods) }, gaps: {} }));
		assert.equal(line(section), 'unready Workloads | 1 not ready');
	});

	it('says that all are ready only if it has all pods', async () => {
		assert.equal(line(await makeWorkloadSection(see({ pods: healthy }))), 'healthy Workloads | 1 ready');
		assert.equal(
			line(await makeWorkloadSection(see({ pods: healthy }, { pods: 'denied' }))),
			'unknown Workloads | not known',
		);
	});

	it('shows few of the pods of one owner', async () => {
		const pods = Array.from({ length: 300 }, (_, at) => replicaOf('web', at, at === 200 ? crashes() : {}));
		const rows = listChildren(listChildren(await makeWorkloadSection(see({ pods })))[0]);
		assert.deepEqual([rows.length, rows[0].label, rows.at(-1).label], [6, 'web-…200', '295 more']);
	});
});

describe('The section of the control plane', () => {
	const nodes = ['cp-1', 'cp-2', 'cp-3'].map(name => controlPlaneNodeOf(name));
	const pods = controlPlaneOf('cp-1', 'cp-2', 'cp-3');
	const without = name => pods.filter(({ metadata }) => metadata.name !== name);

	it('counts its pods without etcd', () => {
		assert.equal(line(makeControlPlaneSection(see({ nodes, pods }))), 'healthy Control plane | 9/9');
	});

	it('has the static pods of OpenShift', () => {
		const namespace = 'openshift-kube-scheduler';
		const meta = { annotations: { 'kubernetes.io/config.mirror': '1' } };
		const objects = [podOf('scheduler-a', { namespace, meta }), podOf('guard', { namespace })];
		const section = makeControlPlaneSection(readSeen({ facts: { pods: { served: true, objects } }, gaps: {} }));
		assert.deepEqual(linesBelow(section), ['healthy scheduler | w-1']);
	});

	it('starts with the one that crashes', () => {
		const crashed = [...without('kube-scheduler-cp-3'), staticPodOf('kube-scheduler', 'cp-3', crashes())];
		const section = makeControlPlaneSection(see({ nodes, pods: crashed }));
		assert.equal(line(section), 'error Control plane | 8/9');
		assert.equal(linesBelow(section)[0], 'error scheduler | CrashLoopBackOff · cp-3 · 7 restarts');
	});

	it('also counts one that is missing', () => {
		const section = makeControlPlaneSection(see({ nodes, pods: without('kube-apiserver-cp-2') }));
		assert.equal(line(section), 'error Control plane | 8/9 · Control plane component is missing on a node');
	});

	it('counts nothing while the API server is not ready', () => {
		const failing = { ok: false, checks: [{ name: 'etcd', ok: false }] };
		const section = makeControlPlaneSection(see({ nodes, pods }, {}, { readyz: failing, livez: failing }));
		assert.equal(line(section), 'error Control plane | API server: not ready');
	});
});

describe('The section of events', () => {
	const pods = [replicaOf('web', 'a'), replicaOf('web', 'b')];
	const kubeEvents = [
		...pods.map(pod => kubeEventOf('Unhealthy', pod, 'Readiness probe failed')),
		kubeEventOf('Pulled', pods[0], 'pulled', { type: 'Normal' }),
	];
	const sectionOf = async (lists, filter = '', kept = []) =>
		makeEventSection(await groupShownEvents(see(lists), filter, kept, now), [], now);

	it('has the warnings by owner, with the name and then the reason', async () => {
		const section = await sectionOf({ pods, kubeEvents });
		assert.deepEqual([section, ...listChildren(section)].map(line), [
			'- Warning events | 1',
			'- web | Unhealthy · ×2 · 2m',
		]);
	});

	it('finds the others with a filter, and stays if that matches none', async () => {
		assert.deepEqual(linesBelow(await sectionOf({ pods, kubeEvents }, 'reason:Pulled')), ['- web | Pulled · ×1 · 2m']);
		assert.equal(line(await sectionOf({ pods, kubeEvents }, 'nothing')), '- Events | 0 · nothing');
	});

	it('has the kept warnings that the API server has deleted', async () => {
		assert.equal(line(await sectionOf({}, '', eventsOf(kubeEvents))), '- Warning events | 2');
	});

	it('is missing if it is empty, as the other sections are', async () => {
		const seen = see({ nodes: [], pods: controlPlaneOf('cp-1'), statefulSets: [] });
		const sections = [makeNodeSection(seen), await makeWorkloadSection(seen), makeEtcdSetSection(seen)];
		assert.deepEqual([...sections, await sectionOf({ kubeEvents: kubeEvents.slice(2) })].filter(Boolean), []);
	});
});
