import { openCluster, type OpenCluster } from '../../src/kubernetes/client/open-cluster.ts';
import assert from 'node:assert/strict';
import type { Check } from '../../src/engine/check.ts';
import type { Facts } from '../../src/model/facts.ts';
import type { Finding } from '../../src/model/finding.ts';
import { kubernetesResources, type ResourceName } from '../../src/model/kubernetes-resources.ts';
import type { KubeObject, Listing } from '../../src/model/kubernetes.ts';
import { scenes } from '../scenes/index.ts';
import { assertFindings, isResource, stagedFacts, type Staging } from '../scenes/scene.ts';
import { findingsIn } from '../support/facts.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { KubeStage } from '../support/kube-stage.ts';
import '../support/fail-on-bugs.ts';

/** The API server sets the status of an APIService itself, and has no objects that were rebuilt from a table. */
const excluded = ['kubernetes/api-service-unavailable', 'kubernetes/pod-not-healthy'];

/** Runs every scene again with objects that a real API server has stored. */
describe('Kubernetes checks with objects from a real API server', function () {
	this.timeout(180_000);
	let server: KubeApiServer;
	let cluster: OpenCluster;
	let stage: KubeStage;
	const signal = new AbortController().signal;

	before(async () => {
		// Without these, 1.34 drops fields of devices that 1.36 stores by default.
		const gates = 'ResourceHealthStatus=true,DRADeviceTaints=true,DRADeviceBindingConditions=true';
		server = await startKubeApiServer({ flags: [`--feature-gates=${gates}`] });
		stage = new KubeStage(server);
		await stage.define(
			scenes.flatMap(({ silent, faults }) => [...silent, ...faults.map(({ given }) => given)]).flatMap(stagedOf),
		);
		await server.createAll(['fleet'].map(name => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })));
		cluster = await openCluster({ file: server.kubeconfig() }, { env: {}, timeoutMs: 30_000, requestMs: 30_000 });
	});
	after(async () => {
		cluster?.close();
		await server?.close();
	});

	/** The facts of a scene with its objects as the API server returns them. */
	async function factsOn(check: Check, staging: Staging): Promise<Facts> {
		const facts = stagedFacts(staging);
		const names = check.needs.filter(isResource);
		const lists = await Promise.all(names.map(async name => [name, await listed(name, facts[name].objects)] as const));
		return { ...facts, ...Object.fromEntries(lists) };
	}

	/** Lists the objects of the scene only, with their original UIDs and times, which cannot be set through the API. */
	async function listed(name: ResourceName, written: readonly KubeObject[]): Promise<Listing> {
		const listing = await cluster.lists.all(kubernetesResources[name], signal);
		const objects = listing.objects.flatMap(object => {
			const own = written.find(
				({ metadata }) => metadata.name === object.metadata.name && metadata.namespace === object.metadata.namespace,
			);
			if (own === undefined) {
				return [];
			}
			const { uid, creationTimestamp, deletionTimestamp } = own.metadata;
			assert.equal(
				object.metadata.deletionTimestamp !== undefined,
				deletionTimestamp !== undefined,
				`${name} ${object.metadata.name}`,
			);
			return [
				{
					...object,
					metadata: {
						...object.metadata,
						uid,
						...(creationTimestamp !== undefined && { creationTimestamp }),
						...(deletionTimestamp !== undefined && { deletionTimestamp }),
					},
				},
			];
		});
		assert.equal(objects.length, written.length, `${name}: objects are missing`);
		return { ...listing, served: listing.served || written.length === 0, objects };
	}

	/** Returns the findings of the check for a scene. */
	async function findingsFor(check: Check, staging: Staging): Promise<readonly Finding[]> {
		const staged = stagedOf(staging);
		try {
			await stage.put(staged);
			return findingsIn(check, await factsOn(check, staging));
		} finally {
			await stage.clear(staged);
		}
	}

	for (const { check, silent, faults } of scenes.filter(each => !excluded.includes(each.check.id))) {
		it(check.id, async () => {
			for (const staging of silent.filter(isServed)) {
				assert.deepEqual(await findingsFor(check, staging), []);
			}
			for (const { given, findings } of faults) {
				assertFindings(await findingsFor(check, given), findings);
			}
		});
	}
});

function stagedOf(staging: Staging): [ResourceName, readonly KubeObject[]][] {
	return Object.entries(staging).flatMap(([name, value]) => {
		if (!isResource(name)) {
			return [];
		}
		// A fact of this name is a list of objects or a listing.
		const listing = (Array.isArray(value) ? { objects: value } : value) as Pick<Listing, 'objects'>;
		return [[name, listing.objects] as [ResourceName, readonly KubeObject[]]];
	});
}

/** False for a scene without one of the resources: the API server always serves them. */
function isServed(staging: Staging): boolean {
	return Object.values(staging).every(value => Object(value).served !== false);
}
