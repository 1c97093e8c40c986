import assert from 'node:assert/strict';
import { createLeadFinder } from '../../../../src/app/leads/find-leads.ts';
import { applyBaseline } from '../../../../src/app/leads/expected-text.ts';
import { leadSources } from '../../../../src/app/leads/sources/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { causes } from '../../../../src/causes/etcd/index.ts';
import { checks } from '../../../../src/etcd/checks/index.ts';
import { readListedObject } from '../../../../src/kubernetes/client/read-object.ts';
import { answering, endpoints, except, factsOf, now, silent, statusOf } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { ago, controlPlaneNodeOf, kubeEventOf, podOf, staticPodOf } from '../../../support/kubernetes-objects.ts';

function findTexts(facts, check: string, subject): Record<string, string[]> {
	const leads = createLeadFinder(facts, leadSources).findLeads([{ check, subject }]);
	return Object.fromEntries(leads.map(({ kind, items }) => [kind, items.map(({ text }) => text)]));
}

const aboutPod = (name: string, namespace = 'kube-system') => ({
	kind: 'object',
	apiVersion: 'v1',
	kindName: 'Pod',
	namespace,
	name,
});

describe('Leads', () => {
	it('are looked for only if something is broken', () => {
		const countCalls = facts => {
			let calls = 0;
			const count = () => (calls++, []);
			const leadFinder = {
				findLeads: count,
				listChanges: count,
				findSuspect: () => undefined,
				findOpenErrors: () => undefined,
			};
			diagnose(checks, { facts, gaps: {} }, defaultSettings, { name: '', takenAt: now, causes, leadFinder });
			return calls;
		};
		const statuses = except(factsOf().statuses, 1, silent(1));
		assert.deepEqual([countCalls(factsOf()), countCalls(factsOf({ statuses }))], [0, 1]);
	});

	it('show how a member differs, with only endpoints', () => {
		const statuses = except(factsOf().statuses, 2, answering(2, statusOf(2, { version: '3.5.9' })));
		const member = { kind: 'member', name: 'm2', endpoint: endpoints[2] };
		assert.deepEqual(findTexts(factsOf({ statuses }), 'etcd/member-lagging', member), {
			difference: [`etcd on m2: version is 3.5.9, but it is ${statusOf(0).version} on m0 and m1.`],
		});
	});

	it('compare mirror pods, without their addresses and secrets', () => {
		const names = ['cp1', 'cp2', 'cp3'];
		const flags = { cp3: { 'event-ttl': '1s', 'vendor-login': 'hunter2' } };
		const facts = factsOf({
			nodes: listingOf(...names.map(name => controlPlaneNodeOf(name))),
			pods: listingOf(...names.map(name => staticPodOf('kube-apiserver', name, { flags: flags[name] }))),
		});
		assert.deepEqual(findTexts(facts, 'kubernetes/control-plane-pod-not-ready', aboutPod('kube-apiserver-cp3')), {
			difference: [
				'kube-apiserver on cp3: --event-ttl is 1s, but it is not set on cp1 and cp2.',
				'kube-apiserver on cp3: --vendor-login is set, but it is not set on cp1 and cp2.',
			],
		});
	});

	it('have the event that recurs, and the object that was changed before it began', () => {
		const pod = podOf('web-0');
		const times = { count: 40, firstTimestamp: ago(90), lastTimestamp: ago(1) };
		const changed = (name: string, minutes: number) => {
			const managedFields = [
				{ manager: 'helm', time: ago(minutes) },
				{ manager: 'operator', time: ago(91), subresource: 'status' },
			];
			const metadata = { name, creationTimestamp: ago(9000), managedFields };
			return readListedObject({ metadata }, 'admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration');
		};
		const facts = factsOf({
			pods: listingOf(pod),
			kubeEvents: listingOf(kubeEventOf('Failed', pod, 'the proxy is gone', times)),
			mutatingWebhookConfigurations: listingOf(changed('mesh', 92), changed('later', 5), changed('older', 140)),
		});
		assert.deepEqual(findTexts(facts, 'kubernetes/pod-not-ready', aboutPod('web-0', pod.metadata.namespace)), {
			error: [`Pod/${pod.metadata.namespace}/web-0 reported 40 times, first 90 min ago: the proxy is gone`],
			change: ['helm changed MutatingWebhookConfiguration/mesh 92 min ago, 2 min before the first symptom.'],
		});
	});

	it('give the text of a file without what kubeadm does not set', () => {
		const remove = (text: string, line: number, setting: string) =>
			applyBaseline('f', text, [
				{ kind: 'difference', items: [{ text: '', peers: [], location: { file: 'f', line }, setting }], total: 1 },
			]);
		assert.equal(remove('mounts:\n- path: /a\n  name: a\n- name: b\n', 3, 'volumeMounts a'), 'mounts:\n- name: b\n');
		assert.equal(remove('list:\n- x\nport: 1\n', 1, 'list'), 'port: 1\n');
		assert.equal(remove('ARGS="--a=1 --ab=2"', 1, '--a'), 'ARGS="--ab=2"');
	});

	it('give the text of a manifest as kubeadm would write it', () => {
		const text = '  - command:\n    - etcd\n    - --a=1\n    - --b=2\n    - --c=3\n';
		const item = (line: number, more) => ({ text: '', peers: [], location: { file: 'f', line }, ...more });
		const items = [
			item(3, { setting: '--a', value: '1', expected: '9' }),
			item(4, { setting: '--b', value: '2' }),
			item(1, { setting: '--d', expected: '4' }),
		];
		assert.equal(
			applyBaseline('f', text, [{ kind: 'difference', items, total: 3 }]),
			'  - command:\n    - etcd\n    - --d=4\n    - --a=9\n    - --c=3\n',
		);
	});
});
