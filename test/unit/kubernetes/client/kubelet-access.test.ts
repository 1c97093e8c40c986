// The client is a double: a real API server is no proxy for a kubelet at a loopback address.
import assert from 'node:assert/strict';
import { ApiError, type ApiClient } from '../../../../src/kubernetes/client/api-client.ts';
import type { ApiCall } from '../../../../src/kubernetes/client/calls.ts';
import { readKubeletAccesses } from '../../../../src/kubernetes/client/kubelets/kubelet-access.ts';
import { now } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { leaseOf, nodeOf } from '../../../support/kubernetes-objects.ts';

describe('Reading the access settings of kubelets', () => {
	const kubeletconfig = {
		authorization: { mode: 'AlwaysAllow' },
		authentication: { anonymous: { enabled: true } },
		staticPodURLHeader: { Authorization: ['Bearer not-to-be-kept'] },
	};

	async function read(names: readonly string[], allowed: boolean): Promise<{ found: unknown[]; asked: string[] }> {
		const asked: string[] = [];
		const json = ({ verb, path }: ApiCall): Promise<unknown> => {
			if (verb === 'POST') {
				return Promise.resolve({ status: { allowed } });
			}
			asked.push(path);
			return path.includes('broken')
				? Promise.reject(new ApiError(503, 'no route', {}))
				: Promise.resolve({ kubeletconfig });
		};
		const nodes = listingOf(...names.map(name => nodeOf(name)));
		const leases = listingOf(...names.map(name => leaseOf('kube-node-lease', name, name === 'stopped' ? 600 : 5)));
		const client = { json } as unknown as ApiClient;
		const found = await readKubeletAccesses(client, nodes, { ...leases, readAt: now }, new AbortController().signal);
		return { found: [...found], asked };
	}

	it('keeps only known settings, of the kubelets that run and respond', async () => {
		const { found, asked } = await read(['w-1', 'broken', 'stopped'], true);
		assert.deepEqual(found, [
			{
				node: 'w-1',
				settings: { 'authorization-mode': 'AlwaysAllow', 'anonymous-auth': 'true' },
				config: { 'authentication.anonymous.enabled': 'true', 'authorization.mode': 'AlwaysAllow' },
			},
		]);
		assert.deepEqual(asked, ['/api/v1/nodes/w-1/proxy/configz', '/api/v1/nodes/broken/proxy/configz']);
	});

	it('asks no kubelet without the permission, and at most 24', async () => {
		const names = Array.from({ length: 240 }, (_, index) => `w-${index}`);
		assert.deepEqual(await read(names, false), { found: [], asked: [] });
		assert.equal((await read(names, true)).asked.length, 24);
	});
});
