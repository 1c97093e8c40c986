import assert from 'node:assert/strict';
import { judgeInPlace } from '../support/places.ts';
import { readGroup, readLabRecordings } from '../support/recordings.ts';

describe('The advice for all recordings of Kubernetes @release', function () {
	this.timeout(300_000);
	for (const name of ['kind', 'minikube', 'eks'] as const) {
		it(`can be followed on ${name}`, () => {
			// Those of Cluster API are about other clusters.
			const own = [...readLabRecordings(), ...readGroup('servers')].filter(([key]) => !key.startsWith('cluster-api/'));
			const { seen, wrong } = judgeInPlace(name, own);
			assert.ok(seen.has('kubernetes/kubelet-stopped') && seen.has('kubernetes/etcd-unreachable'), [...seen].join());
			assert.deepEqual(wrong, []);
		});
	}
});
