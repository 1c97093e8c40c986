import assert from 'node:assert/strict';
import { allCauses } from '../../../../src/app/checks-for.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import type { Json, KubeObject } from '../../../../src/model/kubernetes.ts';
import type { ResourceName } from '../../../../src/model/kubernetes-resources.ts';
import { headlineOf } from '../../../../src/report/headline.ts';
import { now } from '../../../support/facts.ts';
import { kubeObjectOf, kubernetesFactsOf, listingOf } from '../../../support/kubernetes-facts.ts';
import {
	ago,
	crashing,
	kubeEventOf,
	nodeOf,
	podOf,
	staticPodOf,
	type PodParts,
} from '../../../support/kubernetes-objects.ts';

const image = 'r.example/shop/web:1';
const request = 'failed to do request: Head "https://r.example/v2/shop/web/manifests/1":';
const timeout = `${request} dial tcp 10.0.0.5:443: i/o timeout`;
const unknownCa = `${request} x509: certificate signed by unknown authority`;
const unauthorized =
	'unexpected status from HEAD request to https://r.example/v2/shop/web/manifests/1: 401 Unauthorized';

const waits = (message: string, reason = 'ErrImagePull') => ({ ready: false, state: { waiting: { reason, message } } });

function pulling(name: string, message: string, parts: PodParts = {}): KubeObject {
	return podOf(name, {
		phase: 'Pending',
		states: { Ready: 'False' },
		container: { image },
		running: waits(message),
		...parts,
	});
}

/** These clusters have no roles, and their nodes one address range. */
const checks = clusterChecks.filter(({ id }) => !/kubelet-access-denied|pod-cidr-missing/.test(id));

function diagnosed(lists: Partial<Record<ResourceName, readonly KubeObject[] | undefined>>) {
	const all = { nodes: [nodeOf('w-1'), nodeOf('w-2')], ...lists };
	const listings = Object.entries(all).map(([name, objects]) => [name, objects && listingOf(...objects)]);
	const facts = { ...kubernetesFactsOf(Object.fromEntries(listings)), now };
	const about = { name: '', takenAt: now, causes: allCauses, kubernetes: { isReady: true } };
	const report = diagnose(checks, { facts, gaps: {} }, defaultSettings, about);
	assert.equal(report.crashed, undefined, report.notes.join('\n'));
	const explained = explain(report);
	return { ...explained, headline: headlineOf(explained) ?? '' };
}

const ofWeb = {
	labels: { app: 'web', 'pod-template-hash': 'abc' },
	ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-abc', uid: 'r', controller: true }],
};

function web(readyReplicas = 0): KubeObject {
	const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'main', image }] } };
	const fields = { spec: { replicas: 2, template }, status: { readyReplicas } };
	return kubeObjectOf('apps/v1', 'Deployment', { namespace: 'default', name: 'web' }, fields);
}

describe('The cause of a failed pull', () => {
	it('is read from the event if the kubelet only says that it backs off', () => {
		const pod = pulling('web', '', { running: waits(`Back-off pulling image "${image}"`, 'ImagePullBackOff') });
		const failed = (error: string, minutes: number) =>
			kubeEventOf('Failed', pod, `Failed to pull image "${image}": ${error}`, { lastTimestamp: ago(minutes) });
		const kubeEvents = [failed(unknownCa, 1), failed(timeout, 9), kubeEventOf('Failed', pod, 'Error: ErrImagePull')];
		assert.match(
			diagnosed({ pods: [pod], kubeEvents }).headline,
			/^Pod default\/web cannot start .* the CA of r\.example\. The API server is up\.$/,
		);
		assert.match(
			diagnosed({ pods: [pod] }).headline,
			/the pull from r\.example fails, and no event shows why\. The API server is up\.$/,
		);
	});

	it('ends when the pod runs, although its events remain', () => {
		const pod = podOf('web', { container: { image } });
		const kubeEvents = [
			kubeEventOf('Failed', pod, `Failed to pull image "${image}": ${timeout}`),
			kubeEventOf('FailedCreatePodSandBox', pod, `failed to get sandbox image "r.example/pause:3": ${timeout}`),
		];
		assert.deepEqual(diagnosed({ pods: [pod], kubeEvents }).causes, []);
	});

	it('names the nodes that fail if the image runs on others', () => {
		const pods = [
			pulling('web-abc-1', unknownCa, { meta: ofWeb }),
			podOf('web-abc-2', { meta: ofWeb, node: 'w-2', container: { image } }),
		];
		const { headline, causes } = diagnosed({ pods, deployments: [web(1)] });
		assert.match(
			headline,
			/^Some pods of Deployment default\/web cannot start because .* pulled on w-1: .* The API server is up\./,
		);
		assert.match(causes[0]?.evidence.join(' ') ?? '', /The same image runs on w-2/);
	});

	it('leaves a crash in the same pod visible, and names a second registry', () => {
		const containers = ['main', 'proxy', 'logs'].map(name => ({
			name,
			image: name === 'main' ? image : `s.example/${name}`,
		}));
		const containerStatuses: Json = [
			{ name: 'main', ...waits(timeout) },
			{ name: 'proxy', ...waits('s.example/proxy:latest: not found') },
			{ name: 'logs', ...crashing() },
		];
		const { causes, risks } = diagnosed({
			pods: [pulling('web', '', { spec: { containers }, status: { containerStatuses } })],
		});
		const becauses = causes.map(({ because }) => because).join('\n');
		assert.match(becauses, /cannot reach the registry r\.example/);
		assert.match(becauses, /s\.example does not have this name or tag/);
		const own = causes.filter(({ cause }) => cause === 'kubernetes/image-pull-fails');
		const crash = (each: { findings: readonly { message: string }[] }) =>
			each.findings.some(({ message }) => message.includes('keeps crashing'));
		assert.deepEqual([own.some(crash), [...causes, ...risks].some(crash)], [false, true]);
	});

	it('folds a webhook whose pod waits for its image', () => {
		const place = { namespace: 'default', name: 'web' };
		const webhooks = [{ name: 'gate.example', failurePolicy: 'Fail', clientConfig: { service: place } }];
		const { causes } = diagnosed({
			pods: [pulling('web-abc-1', timeout, { meta: ofWeb })],
			deployments: [web()],
			services: [kubeObjectOf('v1', 'Service', place, { spec: { selector: { app: 'web' } } })],
			validatingWebhookConfigurations: [
				kubeObjectOf(
					'admissionregistration.k8s.io/v1',
					'ValidatingWebhookConfiguration',
					{ name: 'gate' },
					{ webhooks },
				),
			],
		});
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['kubernetes/image-pull-fails'],
		);
		assert.ok(causes[0]?.findings.some(({ check }) => check === 'kubernetes/webhook-without-endpoints'));
		assert.doesNotMatch(causes[0]?.action ?? '', /roll/);
	});

	it('points to the container of the template, and not to one that a webhook has added', () => {
		const spec = {
			containers: [
				{ name: 'proxy', image: 's.example/proxy' },
				{ name: 'main', image },
			],
		};
		const causeFor = (name: string) => {
			const pod = pulling('web-abc-1', '', { meta: ofWeb, spec, running: { name, ...waits('manifest unknown') } });
			return diagnosed({ pods: [pod], deployments: [web()] }).causes[0];
		};
		const path = ['spec', 'template', 'spec', 'containers', 0, 'image'];
		const anchor = {
			kind: 'object-field',
			group: 'apps',
			kindName: 'Deployment',
			namespace: 'default',
			name: 'web',
			path,
		};
		assert.deepEqual([causeFor('main')?.anchor, causeFor('main')?.findings[0]?.anchor], [anchor, undefined]);
		const [sole] = diagnosed({ pods: [pulling('web-abc-1', timeout, { meta: ofWeb })] }).causes;
		assert.deepEqual(sole?.findings[0]?.anchor, anchor);
		assert.match(causeFor('main')?.action ?? '', /set image deployment\/web main="\$\{IMAGE:\?\}"/);
		assert.equal(causeFor('proxy')?.anchor, undefined);
		assert.doesNotMatch(causeFor('proxy')?.action ?? '', /set image/);
	});

	it('blames a missing pull secret only if access is denied, also if Secrets cannot be listed', () => {
		const pod = (message: string) => pulling('web', message, { spec: { imagePullSecrets: [{ name: 'harbor' }] } });
		const missing = /the pull secret default\/harbor is missing/;
		assert.match(diagnosed({ pods: [pod(unauthorized)] }).headline, missing);
		assert.doesNotMatch(diagnosed({ pods: [pod(timeout)] }).headline, /secret/);
		const hidden = { pods: [pod(unauthorized)], secrets: undefined };
		assert.match(
			diagnosed(hidden).headline,
			/r\.example denies access \(pull secret default\/harbor\)\. The API server is up\.$/,
		);
		const text = 'Unable to retrieve some image pull secrets (harbor); attempting to pull the image may not succeed.';
		const kubeEvents = [kubeEventOf('FailedToRetrieveImagePullSecret', pod(''), text)];
		assert.match(diagnosed({ ...hidden, kubeEvents }).headline, missing);
	});

	it('names the token service if that is what fails', () => {
		const message = `failed to authorize: failed to fetch anonymous token: Get "https://core.harbor.domain/service/token?scope=a": dial tcp: lookup core.harbor.domain: no such host`;
		const { headline, causes } = diagnosed({ pods: [pulling('web', message)] });
		assert.match(headline, /cannot resolve the name of core\.harbor\.domain\. The API server is up\.$/);
		assert.match(causes[0]?.evidence.join(' ') ?? '', /In Harbor, its external URL/);
	});

	it('shows a long message whole, without its secrets', () => {
		const message = `${'failed to try this: '.repeat(40)}Get "https://me:hunter2@s.example/a": something new`;
		const [cause] = diagnosed({ pods: [pulling('web', message)] }).causes;
		assert.ok(cause?.evidence[0]?.endsWith(message.replace('me:hunter2@', '')));
		assert.doesNotMatch(JSON.stringify(cause), /hunter2/);
	});

	for (const [runtime, advice] of [
		['cri-o://1.33.1', /\/etc\/containers\/certs\.d\/r\.example\//],
		['docker://27.1.0', /\/etc\/docker\/certs\.d\/r\.example\//],
		['containerd://2.0.5-k3s1', /registries\.yaml/],
	] as const) {
		it(`puts a CA where ${runtime} reads it`, () => {
			const nodes = [nodeOf('w-1', { status: { nodeInfo: { containerRuntimeVersion: runtime } } })];
			const action = diagnosed({ nodes, pods: [pulling('web', unknownCa)] }).causes[0]?.action ?? '';
			assert.match(action, advice);
			assert.doesNotMatch(action, /restart/);
		});
	}

	it('sends to the node for a static pod', () => {
		const parts = { image, states: { Ready: 'False' }, running: waits(`${image}: not found`) };
		const [cause] = diagnosed({ pods: [staticPodOf('kube-scheduler', 'w-1', parts)] }).causes;
		assert.match(cause?.because ?? '', /^kube-scheduler-w-1 cannot start: the image \S+ cannot be pulled/);
		assert.match(cause?.action ?? '', /manifest of the static pod/);
		assert.doesNotMatch(cause?.action ?? '', /kubectl/);
	});
});
