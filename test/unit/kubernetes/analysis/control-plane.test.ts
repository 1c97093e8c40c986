import assert from 'node:assert/strict';
import { etcdOfferOf } from '../../../../src/app/kubernetes/etcd-offer.ts';
import { controlPlaneOf } from '../../../../src/kubernetes/analysis/control-plane.ts';
import { etcdPodsIn } from '../../../../src/kubernetes/analysis/etcd/etcd-pods.ts';
import { silentHealth } from '../../../../src/kubernetes/client/own-facts.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import type { Distribution } from '../../../../src/model/kubernetes.ts';
import { controlPlaneSection } from '../../../../src/report/page/control-plane-section.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { controlPlaneNodeOf, controlPlaneOf as podsOn, staticPodOf } from '../../../support/kubernetes-objects.ts';

const healthWith = (ok: boolean) => ({
	livez: { ok: true, checks: [] },
	readyz: { ok, checks: [{ name: 'etcd', ok, reason: '' }] },
});
const pods = podsOn('m0', 'm1');
const urls = etcdPodsIn(pods).map(({ clientUrl }) => clientUrl);
const stacked: Partial<Facts> = {
	apiServerHealth: healthWith(true),
	nodes: listingOf(controlPlaneNodeOf('m0'), controlPlaneNodeOf('m1')),
	pods: listingOf(...pods),
};
const without = (distribution: Distribution, evidence: string): Partial<Facts> => ({
	apiServerHealth: healthWith(true),
	pods: listingOf(),
	etcdAccess: { distribution, evidence, steps: [] },
});
const external = {
	...without('external', ''),
	pods: listingOf(staticPodOf('kube-apiserver', 'm0', { flags: { 'etcd-servers': 'https://u:secret@10.0.0.9:2379' } })),
};

function drawn(facts: Partial<Facts>): string {
	const plane = controlPlaneOf(facts);
	assert.ok(plane);
	return controlPlaneSection(plane)
		.html.replace(/<[^>]*>/g, ' ')
		.replace(/\s+/g, ' ');
}

describe('The drawing of a control plane', () => {
	it('has each node with its four components, and a gap for a missing pod', () => {
		const text = drawn({ ...stacked, pods: listingOf(...pods.filter(({ metadata }) => metadata.name !== 'etcd-m1')) });
		assert.match(text, /Node etcd API server Controller manager Scheduler m0 ✓ ready( ✓ pod ready){4} m1/);
		assert.match(text, /m1 ✓ ready \? no pod( ✓ pod ready){3}/);
	});

	it('shows nothing as healthy without etcd, although the pods are listed as ready', () => {
		for (const apiServerHealth of [healthWith(false), silentHealth('', [])]) {
			assert.doesNotMatch(drawn({ ...stacked, apiServerHealth }), /✓/);
		}
		assert.doesNotMatch(drawn({ ...stacked, pods: { ...listingOf(...pods), cached: true } }), /pod ready/);
	});

	it('prefers the reply of a member to its pod, unless the port-forward failed', () => {
		const [first = '', second = ''] = urls;
		const health = [
			{ endpoint: first, silence: { stage: 'tcp', message: '' } },
			{ endpoint: second, silence: { stage: 'etcd', message: '', cause: 'omitted' } },
		] as const;
		assert.match(drawn({ ...stacked, health }), /m0 ✓ ready ✕ no response.* m1 ✓ ready ✓ pod ready/);
	});

	it('shows a crashing pod, although its member responded earlier', () => {
		const health = urls.map(endpoint => ({ endpoint, answer: { health: { ok: true, reason: '' } } }));
		const crashed = pods.map(pod => (pod.metadata.name === 'etcd-m1' ? { ...pod, status: {} } : pod));
		const text = drawn({ ...stacked, health, pods: listingOf(...crashed) });
		assert.match(text, /m0 ✓ ready ✓ responds.* m1 ✓ ready ✕ pod not ready/);
	});

	it('says where an etcd without pods is', () => {
		assert.match(drawn(external), /✓ etcd responds to the API server External etcd: https:\/\/10\.0\.0\.9:2379 /);
		assert.match(
			drawn(without('managed', 'v1.34.1-eks-1')),
			/✓ API server ready .* managed cluster \(v1\.34\.1-eks-1\)/,
		);
		assert.match(drawn({ apiServerHealth: silentHealth('', ['https://a:2379']) }), /Last known client URLs: https:/);
		assert.equal(controlPlaneOf({ now: 0 }), undefined);
	});
});

describe('The offer of access to etcd', () => {
	it('is the next step, and never says "route"', () => {
		const etcd = { certFile: 'client.crt' };
		const offers = [
			...(['api', 'metrics', 'exec'] as const).map(route => etcdOfferOf(stacked, { route })),
			...(['exec', 'direct'] as const).map(route => etcdOfferOf(stacked, { route, etcd })),
		];
		assert.deepEqual(
			offers.map(offer => offer?.action),
			['allow', 'allow', 'certificates', 'allow', undefined],
		);
		assert.doesNotMatch(offers.map(offer => offer?.text).join(), /route/i);
	});

	it('leads around an API server that cannot reach the pods', () => {
		const offered = (facts: Partial<Facts>) => {
			const offer = etcdOfferOf(facts, { route: 'exec', etcdUrls: ['https://known:2379'] });
			return offer && [offer.action, ...offer.urls];
		};
		assert.deepEqual(offered({ apiServerHealth: silentHealth('', []) }), ['connect', 'https://known:2379']);
		assert.deepEqual(offered({ ...stacked, apiServerHealth: healthWith(false) }), ['connect', ...urls]);
		assert.deepEqual(offered(external), ['connect', 'https://10.0.0.9:2379']);
		assert.equal(offered(without('managed', 'eks')), undefined);
	});
});
