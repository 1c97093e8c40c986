// These are models: each recording is of kubeadm or of plain etcd, and is told that it is of another installation.
import assert from 'node:assert/strict';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { parseRecording } from '../../../src/report/recording.ts';
import { foreignIn, installations, type InstallationName } from '../../support/installations.ts';
import { readAllRecordings } from '../../support/recordings.ts';

type Recorded = ReturnType<typeof JSON.parse>;

/** Hosts and the pods of etcd are left out, because steps rightly name the files and units that were read there. */
function putIn(name: InstallationName, { hosts: _hosts, ...facts }: Recorded): Recorded {
	const distribution = { unit: 'etcd', statefulSet: 'unknown' }[name as string] ?? name;
	const statefulSet = name === 'statefulSet' ? installations.statefulSet.set : undefined;
	const etcdAccess = { evidence: '', steps: [], ...facts.etcdAccess, distribution, statefulSet };
	const pods = facts.pods && {
		...facts.pods,
		objects: facts.pods.objects.filter(({ metadata }: Recorded) => !metadata.name.startsWith('etcd-')),
	};
	return {
		...facts,
		etcdAccess,
		...(pods && { pods }),
	};
}

function checkActions(name: InstallationName): void {
	const wrong = new Set<string>();
	let count = 0;
	// Those of Cluster API are about other clusters, which kubeadm does install.
	for (const [key, text] of [...readAllRecordings()].filter(([each]) => !each.startsWith('cluster-api/'))) {
		const { facts, gaps, connection, takenAt } = parseRecording(text);
		const options = { settings: defaultSettings, only: [] };
		const { report } = judgeRun({ facts: putIn(name, facts), gaps }, connection, options, takenAt);
		for (const { cause, action } of report.causes) {
			count++;
			foreignIn(action, name).forEach(words => wrong.add(`${key}: ${cause}: ${words}`));
		}
	}
	assert.ok(count > 0);
	assert.deepEqual([...wrong], []);
}

describe('The steps of the causes of all recordings', function () {
	this.timeout(300_000);
	for (const name of ['unit', 'k3s', 'rke2', 'talos', 'openshift', 'statefulSet'] as const) {
		it(`name only tools and paths of ${name} @release`, () => checkActions(name));
	}
});
