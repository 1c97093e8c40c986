// These are models: each run adds made-up facts to a recording of real programs.
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { ownFilesIn } from '../../../src/app/own-files.ts';
import { parseFiles, specsOf } from '../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { parseRecording } from '../../../src/report/recording.ts';
import { fuzzRuns } from '../../support/fuzz-runs.ts';
import { kubeEventOf, namespacedOf, nodeOf, podOf } from '../../support/kubernetes-objects.ts';
import { readAllRecordings, readScenario } from '../../support/recordings.ts';

let recordings;

/** A list that was not collected stays missing. */
function withObjects(facts, name, ...objects) {
	return facts[name] ? { ...facts, [name]: { ...facts[name], objects: [...facts[name].objects, ...objects] } } : facts;
}

function withWorker(facts) {
	const version = facts.nodes?.objects[0]?.status?.nodeInfo?.kubeletVersion;
	const spec = { holderIdentity: 'extra', leaseDurationSeconds: 40, renewTime: new Date(facts.now).toISOString() };
	const lease = namespacedOf('coordination.k8s.io/v1', 'Lease', 'extra', { spec }, { namespace: 'kube-node-lease' });
	const pod = podOf('extra-app', { node: 'extra', namespace: 'extra' });
	const withNode = withObjects(facts, 'nodes', nodeOf('extra', { ...(version && { version }) }));
	return withObjects(withObjects(withNode, 'leases', lease), 'pods', pod);
}

function withHealthyHost(facts) {
	const [{ state }] = JSON.parse(recordings.get('nodes/healthy')).facts.hosts;
	const components = state.components.filter(({ supervisor }) => supervisor === 'service');
	const files = state.files.filter(({ use }) => use !== 'manifest');
	const { etcdData: _data, ...rest } = state;
	const own = { hostname: 'extra', nodeName: 'extra', addresses: ['10.99.0.1'], certificates: [], kubeconfigs: [] };
	const host = { name: 'extra', state: { ...rest, ...own, components, files, names: [], listeners: [] } };
	return { ...facts, hosts: [...(facts.hosts ?? []), host] };
}

const factAdditions = {
	'a healthy worker with a pod': withWorker,
	'a healthy host': withHealthyHost,
	'a normal event': facts =>
		withObjects(facts, 'kubeEvents', kubeEventOf('Pulled', podOf('extra-app'), 'Pulled', { type: 'Normal' })),
	'a log without errors': facts => {
		const log = { namespace: 'extra', pod: 'extra-app', container: 'main', previous: false, lines: ['listening'] };
		return facts.podLogs ? { ...facts, podLogs: [...facts.podLogs, log] } : facts;
	},
	'a snapshot of another cluster': facts => {
		const snapshot = { clusterId: 'abc', file: 'a.db', takenAt: facts.now, sizeBytes: 1, state: 'good' };
		return { ...facts, snapshots: [...(facts.snapshots ?? []), snapshot] };
	},
};

const fileAdditions = {
	'a kubeadm file with a mistake': () => [
		{
			path: 'kubeadm.yaml',
			text: 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistraton: {}\n',
		},
	],
	'sound manifests of schedulers': () =>
		Object.entries(readScenario('kubelet-stopped'))
			.filter(([path]) => path.endsWith('kube-scheduler.yaml'))
			.map(([path, text]) => ({ path, text })),
};

function firstCause(name, additions) {
	const { facts: recorded, gaps, takenAt } = parseRecording(recordings.get(name));
	const set = parseFiles(additions.flatMap(each => fileAdditions[each]?.() ?? []));
	const added = additions.reduce((facts, each) => factAdditions[each]?.(facts) ?? facts, recorded);
	const facts = set.files.length > 0 ? { ...added, manifests: [...(added.manifests ?? []), ...specsOf(set)] } : added;
	const options = { settings: defaultSettings, only: [], ownFiles: ownFilesIn(set, () => () => true) };
	const [first] = explain(judgeRun({ facts, gaps }, { name: '' }, options, takenAt).report).causes;
	return first && { cause: first.cause, because: first.because };
}

describe('Unrelated or healthy facts that are added to a recording', () => {
	it('never change the first cause', function () {
		this.timeout(300_000);
		recordings = readAllRecordings();
		const additions = fc.subarray([...Object.keys(factAdditions), ...Object.keys(fileAdditions)], { minLength: 1 });
		let withCause = 0;
		fc.assert(
			fc.property(fc.constantFrom(...recordings.keys()), additions, (name, added) => {
				const before = firstCause(name, []);
				withCause += Number(before !== undefined);
				assert.deepEqual(firstCause(name, added), before);
			}),
			fuzzRuns(1000),
		);
		assert.ok(withCause >= 30, `Only ${withCause} recordings had a cause.`);
	});
});
