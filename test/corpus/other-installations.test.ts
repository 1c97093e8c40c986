// These are models: each recording is of kubeadm or of plain etcd, and is told that it is of another installation.
import assert from 'node:assert/strict';
import { judgeRun } from '../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { parseRecording } from '../../src/report/recording.ts';
import { foreignIn, installations, type InstallationName } from '../support/installations.ts';
import { readLabRecordings } from '../support/recordings.ts';

type Recorded = ReturnType<typeof JSON.parse>;

/** Steps rightly name the files and units that were read, so a host gets those of its installation. */
const renamed: Partial<Record<InstallationName, readonly (readonly [RegExp, string])[]>> = {
	talos: [
		[/\/etc\/kubernetes/g, '/system/secrets'],
		[/\/(?:etc|var\/lib)\/containerd/g, '/etc/cri'],
	],
	openshift: [
		[/\/etc\/kubernetes\/(?=pki|[\w-]+\.conf)/g, '/etc/kubernetes/static-pod-certs/'],
		[/containerd/g, 'crio'],
	],
	rke2: [
		[/\/etc\/kubernetes/g, '/var/lib/rancher/rke2/server'],
		[/\/(?:etc|var\/lib)\/containerd/g, '/var/lib/rancher/rke2/agent/containerd'],
	],
};

function rename(name: InstallationName, fact: Recorded): Recorded {
	const names = [[/kubeadm/g, 'setup'], [/\.conf\b/g, '.kubeconfig'], ...(renamed[name] ?? [])] as const;
	return JSON.parse(names.reduce((text, [old, own]) => text.replace(old, own), JSON.stringify(fact)));
}

function moveHost(name: InstallationName, host: Recorded): Recorded {
	const { state, ...rest } = rename(name, host);
	if (!state || name !== 'rke2') {
		return { ...rest, ...(state && { state: { ...state, distribution: name } }) };
	}
	// Its one unit starts the kubelet and containerd.
	const kubelet = state.components.find(({ component }: Recorded) => component === 'kubelet');
	const unit = { ...kubelet?.unit, name: 'rke2-server.service' };
	const service = { ...kubelet, component: name, unit, flags: {}, paths: [], manifests: [] };
	const components = [service, ...state.components.map(({ unit: _unit, ...each }: Recorded) => each)];
	const rancher = { role: 'server', configFile: '/etc/rancher/rke2/config.yaml', environmentFiles: [], settings: {} };
	return { ...rest, state: { ...state, distribution: name, components, rancher } };
}

/** A StatefulSet has no hosts, and those of a unit and of K3s have no static pods. The pods of etcd are left out. */
function putIn(name: InstallationName, { hosts, ...facts }: Recorded): Recorded {
	const distribution = { unit: 'etcd', statefulSet: 'unknown' }[name as string] ?? name;
	const statefulSet = name === 'statefulSet' ? installations.statefulSet.set : undefined;
	const etcdAccess = { evidence: '', steps: [], ...facts.etcdAccess, distribution, statefulSet };
	const pods = facts.pods && {
		...facts.pods,
		objects: facts.pods.objects.filter(({ metadata }: Recorded) => !metadata.name.startsWith('etcd-')),
	};
	// A host that has only a unit of etcd cannot stand for a node.
	const nodes = hosts?.filter(({ state }: Recorded) => state?.distribution !== 'etcd') ?? [];
	return {
		...facts,
		etcdAccess,
		// A step can have the value that the pods of the other nodes have.
		...(pods && { pods: hosts && renamed[name] ? rename(name, pods) : pods }),
		...(nodes.length > 0 && renamed[name] && { hosts: nodes.map((host: Recorded) => moveHost(name, host)) }),
	};
}

function checkActions(name: InstallationName): void {
	const wrong = new Set<string>();
	const seen = new Set<string>();
	// Those of Cluster API are about other clusters, which kubeadm does install.
	for (const [key, text] of [...readLabRecordings()].filter(([each]) => !each.startsWith('cluster-api/'))) {
		const { facts, gaps, connection, takenAt } = parseRecording(text);
		const options = { settings: defaultSettings, only: [] };
		const { report } = judgeRun({ facts: putIn(name, facts), gaps }, connection, options, takenAt);
		assert.equal(report.crashed, undefined, key);
		for (const { cause, action } of report.causes) {
			seen.add(cause);
			foreignIn(action, name).forEach(words => wrong.add(`${key}: ${cause}: ${words}`));
		}
	}
	assert.ok(seen.has(renamed[name] ? 'host/file-missing' : 'etcd/member-down'), [...seen].join());
	assert.deepEqual([...wrong], []);
}

describe('The steps of the causes of all recordings @release', function () {
	this.timeout(300_000);
	for (const name of ['unit', 'k3s', 'rke2', 'talos', 'openshift', 'statefulSet'] as const) {
		it(`name only tools and paths of ${name}`, () => checkActions(name));
	}
});
