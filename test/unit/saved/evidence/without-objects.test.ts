import assert from 'node:assert/strict';
import {
	etcdLine,
	every,
	journalLine,
	judgeBundle,
	klog,
	listOf,
	makeNode,
	makePod,
	minute,
	podLine,
	type Files,
} from './bundle.ts';

const refused = `"Unable to register node with API server" err="Post \\"https://10.0.0.1:6443/api/v1/nodes\\": dial tcp 10.0.0.1:6443: connect: connection refused" node="cp1"`;
const notStarted = `"Error syncing pod, skipping" err="failed to \\"StartContainer\\" for \\"kube-apiserver\\" with RunContainerError: \\"exec: \\\\\\"kube-apiservre\\\\\\": executable file not found in $PATH\\"" pod="kube-system/kube-apiserver-cp1"`;

function exported(lines: readonly (readonly [age: number, message: string])[]): Files {
	return {
		'kind-version.txt': 'kind v0.30.0\n',
		'cp1/kubelet.log': lines
			.toSorted(([a], [b]) => b - a)
			.map(([age, message]) => journalLine(age, 'cp1', 'kubelet[9]', klog(age, 'E', message))),
		'cp1/pods/kube-system_kube-scheduler-cp1_1/kube-scheduler/0.log': [podLine(0, 'I', 'Serving securely')],
	};
}

describe('A bundle without objects, in which nothing has ended', () => {
	const attempts = (from: number, to: number) => every(2, from, to).map(age => [age, refused] as const);

	it('has the reason that the kubelet gives for a static pod that has no log', async () => {
		const judge = (ages: readonly number[]) =>
			judgeBundle(exported([...attempts(40, 0), ...ages.map(age => [age, notStarted] as const)]));
		assert.match((await judge([5])).text, /^.*cannot run the program kube-apiservre/);
		assert.match((await judge([35, 20, 5])).text, /^The API server on cp1 is down because .*kube-apiservre/);
	});

	it('names a manifest that the kubelet cannot read, also beside objects that are out of date', async () => {
		const invalid = `"Could not process manifest file" err="/etc/kubernetes/manifests/kube-apiserver.yaml: couldn't parse as pod(yaml: line 17: mapping values are not allowed in this context), please check config file" path="/etc/kubernetes/manifests/kube-apiserver.yaml"`;
		const files = exported([...attempts(60, 0), ...every(20, 50).map(age => [age, invalid] as const)]);
		const objects = listOf(makeNode('cp1', '10.0.0.1', 'Unknown', 10), makePod('kube-apiserver', 'cp1'));
		for (const bundle of [files, { ...files, 'objects.json': objects }]) {
			assert.match(
				(await judgeBundle(bundle)).text,
				/^.*The API server on cp1 is down because .*kube-apiserver\.yaml.*line 17/,
			);
		}
	});

	it('says at least that the kubelet gets no reply', async () => {
		const { causes, isUrgent } = await judgeBundle(exported(attempts(20, 0)));
		assert.match(causes[0]?.because ?? '', /^kubelet cannot reach the API server at 10\.0\.0\.1:6443/);
		assert.ok(isUrgent);
	});

	it('names all peers that a member without a leader misses', async () => {
		const log = every(5, 60).flatMap(age => [
			...[2, 3].map(peer =>
				etcdLine(age, 'warn', 'prober detected unhealthy status', {
					'remote-peer-id': `a${peer}`,
					error: `dial tcp 10.0.0.${peer}:2380: connect: connection refused`,
				}),
			),
			etcdLine(age, 'info', 'ba546d83acba9a21 is starting a new election at term 3'),
		]);
		const { causes } = await judgeBundle({ ...exported([]), 'cp1/pods/kube-system_etcd-cp1_1/etcd/0.log': log });
		assert.match(
			causes[0]?.because ?? '',
			/^etcd has no quorum: 10\.0\.0\.2:2380 and 10\.0\.0\.3:2380 are not reachable/,
		);
		assert.match(causes[0]?.action ?? '', /Recover the cluster only if a majority is lost for good/);
	});

	it('has no cause if that has ended', async () => {
		const { causes } = await judgeBundle(exported([...attempts(10 * minute, 9 * minute), [10 * minute, notStarted]]));
		assert.deepEqual(causes, []);
	});
});
