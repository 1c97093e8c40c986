import assert from 'node:assert/strict';
import byohHostHeld from '../../../../src/kubernetes/cluster-api/checks/byoh-host-held.ts';
import type { FleetFacts } from '../../../../src/kubernetes/cluster-api/fleet.ts';
import { causesOf } from '../../../../src/kubernetes/cluster-api/row-causes.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { clusterApiObjectOf as of, referenceTo, type ClusterApiParts } from '../../../support/cluster-api-objects.ts';
import { kubeObjectOf } from '../../../support/kubernetes-facts.ts';
import { ago } from '../../../support/kubernetes-objects.ts';

/** Constructed objects, for what the provider in memory cannot do. Their conditions changed 30 min ago. */
describe('The blockers of a Cluster', () => {
	const meta = { creationTimestamp: ago(60) };
	const cluster = of('Cluster', 'prod', { meta, states: { Available: 'True' } });

	function causesIn(lists: Record<string, readonly KubeObject[]>, minutesSinceChange = 5): string[] {
		const all = { clusters: [cluster], machines: [], machineDeployments: [], kubeadmControlPlanes: [], ...lists };
		const listings = Object.entries(all).map(([name, objects]) => [name, { served: true, objects }]);
		const facts: FleetFacts = { ...Object.fromEntries(listings), now: Date.parse(ago(30 - minutesSinceChange)) };
		return causesOf(all.clusters[0] ?? cluster, facts).map(({ tone, message }) => `${tone}: ${message}`);
	}

	function starting(parts: ClusterApiParts = {}) {
		const waiting = ['False', 'InstanceNotReady', ''] as const;
		const vm = of('TestMachine', 'vm', { states: { Ready: waiting }, ...parts, meta: { ...meta, ...parts.meta } });
		const spec = { infrastructureRef: referenceTo(vm) };
		return {
			machines: [of('Machine', 'm', { meta, spec, states: { InfrastructureReady: waiting } })],
			clusterApiReferences: [vm],
		};
	}

	const warningOf = (count: number, minutesAgo: number) =>
		kubeObjectOf(
			'v1',
			'Event',
			{ namespace: 'fleet', name: 'e' },
			{
				involvedObject: { apiVersion: 'v1', kind: 'TestMachine', namespace: 'fleet', name: 'vm' },
				type: 'Warning',
				reason: 'FailedCreate',
				message: 'no capacity in zone a',
				count,
				firstTimestamp: ago(40),
				lastTimestamp: ago(minutesAgo),
			},
		);

	it('call a machine that starts normal, until it has needed 15 min', () => {
		assert.deepEqual(causesIn(starting(), 1), []);
		assert.match(causesIn(starting(), 14).join(), /^info: This can be normal: Cluster fleet\/prod waits for a worker/);
		assert.match(causesIn(starting(), 16).join(), /^bad: Cluster fleet\/prod waits for a worker/);
	});

	it('quote an error that the provider repeats in events, but not a single or earlier one', () => {
		const causesWith = (event: KubeObject) => causesIn({ ...starting(), kubeEvents: [event] }).join();
		assert.match(causesWith(warningOf(5, 26)), /^bad: .* TestMachine vm is not ready: FailedCreate, no capacity/);
		assert.match(causesWith(warningOf(1, 26)), /^info: /);
		assert.match(causesWith(warningOf(5, 31)), /^info: /);
	});

	it('name a paused object of the provider', () => {
		const paused = starting({ meta: { annotations: { 'cluster.x-k8s.io/paused': '' } } });
		assert.match(causesIn(paused).join(), /^warning: .* because TestMachine vm is paused/);
	});

	it('follow a MachinePool, whose state is only in the older conditions', () => {
		const config = of('KubeadmConfig', 'pool', {
			meta,
			states: { DataSecretAvailable: ['False', 'NotAvailable', 'Failed to prepare spec.files'] },
		});
		const conditions = [{ type: 'BootstrapReady', status: 'False', severity: 'Info', lastTransitionTime: ago(30) }];
		const pool = of('MachinePool', 'pool', {
			meta,
			states: { Paused: 'False' },
			spec: { replicas: 2, template: { spec: { bootstrap: { configRef: referenceTo(config) } } } },
			status: { deprecated: { v1beta1: { conditions } } },
		});
		assert.match(
			causesIn({ machinePools: [pool], kubeadmConfigs: [config] }).join(),
			/^bad: .* KubeadmConfig pool is not ready: NotAvailable, Failed to prepare spec.files/,
		);
	});

	it('name a foreign finalizer on the infrastructure of a Cluster only when the provider is done', () => {
		const causesWith = (...finalizers: string[]) => {
			const deleted = { ...meta, deletionTimestamp: ago(30) };
			const network = of('TestCluster', 'net', { meta: { ...deleted, finalizers }, states: { Deleting: 'True' } });
			const leaving = of('Cluster', 'prod', { meta: deleted, spec: { infrastructureRef: referenceTo(network) } });
			return causesIn({ clusters: [leaving], clusterApiReferences: [network] }).join();
		};
		assert.match(causesWith('example.com/dns'), /^info: Cluster .* TestCluster net waits for its finalizers: example/);
		assert.match(causesWith('example.com/dns', 'test.infrastructure.cluster.x-k8s.io'), /^info: This can be normal/);
	});
});

describe('The remedy for a held BYOH host', () => {
	it('names the annotation that the agent reads, and warns of the reset', () => {
		assert.match(byohHostHeld.remedy, / byoh\.infrastructure\.cluster\.x-k8s\.io\/unregistering /);
		assert.doesNotMatch(byohHostHeld.remedy, /host-cleanup/);
		assert.match(byohHostHeld.remedy, /deletes the etcd data/);
	});
});
