import assert from 'node:assert/strict';
import { chooseRules } from '../../../../src/app/checks-for.ts';
import { commandWriter } from '../../../../src/app/command-writer.ts';
import { replaceValue } from '../../../../src/config/editor/replace-value.ts';
import { locatorOf } from '../../../../src/config/parse/locate-in-object.ts';
import { finish } from '../../../../src/base/node/yielding.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { withoutFreeFormValues } from '../../../../src/kubernetes/analysis/recorded-values.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { stagedFacts, type Staging } from '../../../scenes/scene.ts';
import { now } from '../../../support/facts.ts';
import {
	ago,
	conditionsAs,
	crashing,
	kubeEventOf,
	namespacedOf,
	nodeOf,
	podOf,
	serviceOfName,
	sliceOf,
} from '../../../support/kubernetes-objects.ts';

const checks = clusterChecks.filter(({ id }) => !/kubelet-access-denied|etcd-snapshot-failed/.test(id));

/** From the facts as a recording keeps them. */
async function findCause(staging: Staging) {
	const facts = withoutFreeFormValues(stagedFacts({ nodes: [nodeOf('w-1')], ...staging }));
	const collected = { facts, gaps: {} };
	const rules = await finish(chooseRules(collected, commandWriter(facts), []));
	const report = diagnose(checks, collected, defaultSettings, {
		...rules,
		name: '',
		takenAt: now,
		kubernetes: { isReady: true },
	});
	assert.equal(report.crashed, undefined, report.notes.join('\n'));
	return explain(report).causes[0] ?? assert.fail('No cause.');
}

const kindsOf = async (staging: Staging) => findChanges((await findCause(staging)).steps).map(({ kind }) => kind);

const main = { name: 'main', image: 'registry.example/app:1', ports: [{ containerPort: 8080 }] };
const probeOf = (port: number) => ({ readinessProbe: { httpGet: { port } } });
const unready = { status: { conditions: conditionsAs({ PodScheduled: 'True', Ready: 'False' }, 120) } };
const message = 'failed to pull and unpack image "registry.example/app:2": registry.example/app:2: not found';
const failures = {
	pull: {
		...unready,
		phase: 'Pending',
		running: { ready: false, state: { waiting: { reason: 'ErrImagePull', message } } },
	},
	crash: { ...unready, running: crashing() },
	probe: { ...unready, running: { ready: false, started: true } },
};

/** A Deployment whose revision 1 works, and whose revision 2 has the changes in `container` and `pod`, and fails. */
function rollout(
	failure: object,
	container: object,
	{ pod = {}, before = {}, meta = {}, spec = {}, old = {}, annotations = {} } = {},
) {
	const ownedBy = ({ apiVersion, kind, metadata: { name, uid } }) => [
		{ apiVersion, kind, name, uid, controller: true },
	];
	const revision = (number: number) => ({ 'deployment.kubernetes.io/revision': String(number) });
	const labels = { app: 'web' };
	const templates = [
		{ metadata: { labels }, spec: { containers: [{ ...main, ...before }] } },
		{ metadata: { labels, annotations }, spec: { containers: [{ ...main, ...before, ...container }], ...pod } },
	];
	const deployment = namespacedOf(
		'apps/v1',
		'Deployment',
		'web',
		{
			spec: { replicas: 1, template: templates[1], ...spec },
			status: { observedGeneration: 2, readyReplicas: 1, unavailableReplicas: 1 },
		},
		{ generation: 2, annotations: revision(2), ...meta },
	);
	const hashes = ['b4c5d', 'f6g7h'];
	const replicaSets = templates.map((template, index) =>
		namespacedOf(
			'apps/v1',
			'ReplicaSet',
			`web-${hashes[index]}`,
			{ spec: { replicas: 1, template } },
			{ annotations: revision(index + 1), ownerReferences: ownedBy(deployment) },
		),
	);
	const pods = replicaSets.map((set, index) =>
		podOf(`${set.metadata.name}-x`, {
			meta: { labels: { ...labels, 'pod-template-hash': hashes[index] }, ownerReferences: ownedBy(set) },
			spec: templates[index].spec,
			...(index === 0 ? old : failure),
		}),
	);
	const refused = 'Readiness probe failed: dial tcp 10.1.0.1:8081: connect: connection refused';
	const kubeEvents = failure === failures.probe ? [kubeEventOf('Unhealthy', pods[1], refused)] : [];
	return { deployments: [deployment], replicaSets, pods, kubeEvents };
}

const newImage = { image: 'registry.example/app:2' };

describe('A bad rollout', () => {
	it('is rolled back, with what it changed as evidence', async () => {
		const { evidence, steps } = await findCause(rollout(failures.pull, newImage));
		assert.deepEqual(evidence.slice(0, 2), [
			'Revision 2 of Deployment default/web changed the image from registry.example/app:1 to registry.example/app:2.',
			'The pods of revision 1 are still running and ready.',
		]);
		assert.deepEqual(steps[0]?.commands, ['kubectl --namespace=default rollout undo deployment/web --to-revision=1']);
		assert.deepEqual(
			findChanges(steps).map(({ kind }) => kind),
			['roll-back'],
		);
		assert.doesNotMatch(JSON.stringify(steps), /Wait for/);
	});

	it('is rolled back if its pods crash, or its node selector fits no node', async () => {
		assert.deepEqual(await kindsOf(rollout(failures.crash, newImage)), ['roll-back']);
		const words = "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector.";
		const conditions = conditionsAs({ PodScheduled: ['False', 'Unschedulable', words] });
		const pending = { node: '', phase: 'Pending', status: { conditions, containerStatuses: [] } };
		const nodeSelector = { pool: 'old' };
		assert.deepEqual(await kindsOf(rollout(pending, {}, { pod: { nodeSelector } })), ['roll-back']);
	});

	const doubtful = {
		'the old pods fail too': () => rollout(failures.crash, newImage, { old: failures.crash }),
		'the old pods are gone': () => {
			const staging = rollout(failures.pull, newImage);
			return { ...staging, pods: staging.pods.slice(1) };
		},
		'the image that cannot be pulled was not changed': () =>
			rollout(failures.pull, { workingDir: '/srv', stdin: true }),
		'it was only a restart': () =>
			rollout(
				failures.crash,
				{},
				{ before: { env: [{ name: 'MODE' }] }, annotations: { 'kubectl.kubernetes.io/restartedAt': ago(5) } },
			),
		'it is paused': () => rollout(failures.pull, newImage, { spec: { paused: true } }),
		'no history is kept for the way back': () =>
			rollout(failures.pull, newImage, { spec: { revisionHistoryLimit: 0 } }),
	};
	for (const [reason, stage] of Object.entries(doubtful)) {
		it(`is not rolled back if ${reason}`, async () => assert.deepEqual(await kindsOf(stage()), []));
	}

	it('names its manager, and has the image for the manifest instead', async () => {
		const meta = { labels: { 'argocd.argoproj.io/instance': 'shop' } };
		const { steps, findings } = await findCause(rollout(failures.pull, newImage, { meta }));
		assert.deepEqual([steps[0]?.kind, findChanges(steps)], ['manual', []]);
		assert.match(steps[0]?.warning ?? '', /managed by Argo CD \(Application shop\)/);
		assert.deepEqual(
			findings.map(({ anchor }) => anchor?.kind === 'object-field' && anchor.replacement),
			[{ from: newImage.image, to: main.image }],
		);
	});
});

describe('A wrong port of a probe', () => {
	it('gets the declared one, in each probe that has it', async () => {
		const { steps } = await findCause(
			rollout(failures.probe, { ...probeOf(8081), livenessProbe: { tcpSocket: { port: 8081 } } }),
		);
		assert.match(
			steps[0]?.text ?? '',
			/change livenessProbe.tcpSocket.port from 8081 to 8080 and readinessProbe.httpGet.port from 8081/,
		);
		assert.deepEqual(
			findChanges(steps).map(({ kind }) => kind),
			['patch-object'],
		);
	});

	it('is rolled back if the working revision has an undeclared port too', async () => {
		assert.deepEqual(await kindsOf(rollout(failures.probe, newImage, { before: probeOf(8081) })), ['roll-back']);
		assert.deepEqual(await kindsOf(rollout(failures.probe, probeOf(8081), { before: probeOf(9000) })), ['roll-back']);
	});

	it('can be corrected in a manifest that has the same value', async () => {
		const { findings } = await findCause(rollout(failures.probe, probeOf(8081)));
		const [finding] = findings;
		assert.ok(finding?.anchor?.kind === 'object-field' && finding.anchor.replacement);
		const { replacement } = finding.anchor;
		const replaced = (port: string) => {
			const text = `{kind: Deployment, spec: {template: {spec: {containers: [{readinessProbe: {httpGet: {port: ${port}}}}]}}}}`;
			const { column, endColumn } = locatorOf(text)(finding);
			return replaceValue(text.slice(column - 1, endColumn - 1), replacement);
		};
		assert.deepEqual(['8081', '"8081"', '9000', '"{{ .Values.port }}"'].map(replaced), [
			'8080',
			'8080',
			undefined,
			undefined,
		]);
		assert.deepEqual(
			['wbe', "'wbe'"].map(marked => replaceValue(marked, { from: 'wbe', to: 'web' })),
			['web', '"web"'],
		);
		assert.equal(replaceValue('ture', { from: 'ture', to: 'true' }), '"true"');
	});
});

describe('A Service that misses its pods', () => {
	function serve(
		spec: object,
		labels = { app: 'web' },
		containers: object[] = [{ ...main, ...probeOf(8080) }],
	): Staging {
		const service = serviceOfName('web', {
			selector: labels,
			ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }],
			...spec,
		});
		const pods = [podOf('web', { meta: { labels }, spec: { containers } })];
		return { services: [service], pods, endpointSlices: 'selector' in spec ? [] : [sliceOf('web', true)] };
	}
	const ports = (port: number, targetPort: number) => ({ ports: [{ port, targetPort, protocol: 'TCP' }] });

	it('gets a misspelled label or a probed port corrected', async () => {
		const texts = [serve({ selector: { app: 'wbe' } }), serve(ports(80, 9080))].map(async each => {
			const { steps } = await findCause(each);
			return findChanges(steps).length === 1 && steps[0]?.text.split('. ')[0];
		});
		assert.deepEqual(await Promise.all(texts), [
			'In Service default/web, change spec.selector from app=wbe to app=web',
			'In Service default/web, change spec.ports[0].targetPort from 9080 to 8080',
		]);
	});

	const doubtful = {
		'it selects another version': serve({ selector: { app: 'web-v2' } }, { app: 'web-v1' }),
		'it selects another slot': serve({ selector: { app: 'web-b' } }, { app: 'web-a' }),
		'it selects another name': serve({ selector: { app: 'maintenance' } }),
		'no probe shows that the pods listen': serve(ports(80, 9080), undefined, [main]),
		'the port can be that of TLS': serve(ports(443, 8443)),
		'the port can be that of a proxy': serve(ports(80, 4180), undefined, [
			{ ...main, ...probeOf(8080) },
			{ name: 'login' },
		]),
	};
	for (const [reason, staging] of Object.entries(doubtful)) {
		it(`is left to a person if ${reason}`, async () => {
			const [step] = (await findCause(staging)).steps;
			assert.deepEqual([step?.kind, step?.changes, step?.commands?.length], ['manual', undefined, 1]);
			assert.match(step?.text ?? '', /^If /);
		});
	}
});
