import assert from 'node:assert/strict';
import { runInProcess } from '../../../support/run-in-process.ts';
import { heartbeat, savedList, savedNode, savedPod, writeBundle } from '../../../support/saved-bundle.ts';

const json = (value: unknown): string => `${JSON.stringify(value, undefined, 4)}\n`;
const nodes = savedList('Node', [savedNode('cp-1')]);
const pods = savedList('Pod', [savedPod('shop', 'db')]);

async function inspect(files: Readonly<Record<string, unknown>>): Promise<{ code: number | undefined; text: string }> {
	const { code, stdout } = await runInProcess(['inspect', '.'], writeBundle(files));
	return { code, text: stdout.replace(/\s+/g, ' ') };
}

/** A pod of the Deployment `name`, which is not saved. */
function replica(name: string, suffix: string, pod: object): object {
	const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: `${name}-5d78c9869d`, uid: name, controller: true };
	const metadata = {
		name: `${owner.name}-${suffix}`,
		namespace: name === 'coredns' ? 'kube-system' : 'shop',
		uid: suffix,
		creationTimestamp: '2026-03-01T07:00:00Z',
		labels: { 'pod-template-hash': '5d78c9869d', 'k8s-app': name === 'coredns' ? 'kube-dns' : name },
		ownerReferences: [owner],
	};
	return { ...pod, metadata };
}

function unscheduled(message: string): object {
	const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message };
	const status = { phase: 'Pending', conditions: [{ ...condition, lastTransitionTime: '2026-03-01T07:00:00Z' }] };
	return { apiVersion: 'v1', kind: 'Pod', spec: { containers: [{ name: 'app', image: 'a' }] }, status };
}

describe('Saved objects that are not understood', () => {
	const old = { selfLink: '/api/v1/nodes', resourceVersion: '9', Items: [{ name: 'a', uid: 'u', Spec: {} }] };
	const dump = { 'shop/pods.json': pods, 'kube-system/api/logs.txt': '' };
	const forms = {
		'by their path': { ...dump, 'nodes.json': 'NAME STATUS\n' },
		'in the format of an old dump': { ...dump, 'nodes.json': old },
		'between others': { 'nodes.json.txt': json(pods) + json(old) + json(pods) },
		'in a transcript': { 'nodes.json.txt': `$ kubectl get pods -o json\n${json(pods)}$ cat nodes\n${json(old)}` },
	};
	for (const [name, files] of Object.entries(forms)) {
		it(`are named ${name}, and the result is not clean`, async () => {
			const { code, text } = await inspect(files);
			assert.match(text, /nodes\.json[.a-z]*:\d+: objects were not read/);
			assert.doesNotMatch(text, /No fault found/);
			assert.equal(code, 2);
		});
	}

	it('do not include a list behind a stray brace', async () => {
		const { code, text } = await inspect({
			'dump.txt': `{\n    ${json(nodes).trim()}, // edited\n${json(pods)}done.\n`,
		});
		assert.match(text, /^Ready when collected: 1\/1 nodes, 1\/1 pods\./);
		assert.equal(code, 0);
	});
});

describe('The report on saved objects', () => {
	it('does not deny a fault without nodes and pods', async () => {
		const metadata = { name: 'shop', uid: 'u', creationTimestamp: heartbeat };
		const { text } = await inspect({ 'a.json': savedList('Namespace', [{ metadata }]) });
		assert.match(text, /Too little is known/);
	});

	it('begins with what keeps a workload down, has the line of the pod, and says what it assumes', async () => {
		const waiting = replica('web', 'bbbbb', unscheduled('0/1 nodes are available: 1 Insufficient cpu.'));
		const crashing = replica('web', 'ccccc', savedPod('shop', 'web', true));
		const list = json(savedList('Pod', [waiting, crashing]));
		const line = list.split('\n').lastIndexOf('        {') + 1;
		const { text } = await inspect({ 'a.json': list });
		assert.match(
			text,
			new RegExp(`1\\. .*: Container is crashing.* a\\.json:${line}:1 .*2\\. .*: Pods cannot be scheduled`),
		);
		assert.match(text, /collected at 2026-03-02T19:28:01Z or later.*Quorum assumes at least a few minutes/);
	});

	it('folds pods that wait for nodes without a network plugin', async () => {
		const message =
			"0/1 nodes are available: 1 node(s) had taint {node.kubernetes.io/not-ready: }, that the pod didn't tolerate.";
		const { text } = await inspect({
			'a.json': savedList('Node', [savedNode('cp-1', 'network plugin is not ready: cni config uninitialized')]),
			'b.json': savedList('Pod', [replica('coredns', 'bbbbb', unscheduled(message))]),
		});
		assert.match(text, /1\. Pod network is not working.* explains [^.]*kubernetes\/pod-unschedulable/);
		assert.doesNotMatch(text, /Cluster DNS is not working/);
	});
});
