import assert from 'node:assert/strict';
import { podRowOf } from '../../../src/backup/pod-row.ts';
import { kubectlAge } from '../../../src/backup/kubectl-age.ts';
import type { Json, KubeObject } from '../../../src/model/kubernetes.ts';

function pod(status: Json, spec: Json = { containers: [{ name: 'a' }] }, metadata = {}): KubeObject {
	return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p', uid: '', ...metadata }, spec, status };
}

const running = { state: { running: { startedAt: '2026-12-17T17:00:00Z' } }, ready: true };

describe('the row of a pod', () => {
	const cases: readonly (readonly [what: string, pod: KubeObject, status: string, ready: string])[] = [
		['running', pod({ phase: 'Running', containerStatuses: [{ name: 'a', ...running }] }), 'Running', '1/1'],
		[
			'crashing',
			pod({
				phase: 'Running',
				containerStatuses: [{ name: 'a', ready: false, state: { waiting: { reason: 'CrashLoopBackOff' } } }],
			}),
			'CrashLoopBackOff',
			'0/1',
		],
		[
			'ended by a signal',
			pod({ phase: 'Failed', containerStatuses: [{ name: 'a', state: { terminated: { exitCode: 137, signal: 9 } } }] }),
			'Signal:9',
			'0/1',
		],
		[
			'initializing',
			pod(
				{ phase: 'Pending', initContainerStatuses: [{ name: 'i', state: { running: {} } }] },
				{ initContainers: [{ name: 'i' }], containers: [{ name: 'a' }] },
			),
			'Init:0/1',
			'0/1',
		],
		[
			'with a sidecar',
			pod(
				{
					phase: 'Running',
					initContainerStatuses: [{ name: 's', started: true, ...running }],
					containerStatuses: [{ name: 'a', ...running }],
				},
				{ initContainers: [{ name: 's', restartPolicy: 'Always' }], containers: [{ name: 'a' }] },
			),
			'Running',
			'2/2',
		],
		['terminating', pod({ phase: 'Running' }, undefined, { deletionTimestamp: 'x' }), 'Terminating', '0/1'],
		['evicted', pod({ phase: 'Failed', reason: 'Evicted' }), 'Evicted', '0/1'],
	];
	for (const [what, object, status, ready] of cases) {
		it(`matches kubectl: ${what}`, () => {
			const row = podRowOf(object);
			assert.deepEqual([row.status, `${row.ready}/${row.containers}`], [status, ready]);
		});
	}

	it("shows the age in kubectl's units", () => {
		const ages = [0, 119, 120, 330, 3600, 10_800, 28_799, 86_400, 200_000, 800_000, 70_000_000].map(each =>
			kubectlAge(each * 1000),
		);
		assert.deepEqual(ages, ['0s', '119s', '2m', '5m30s', '60m', '3h', '7h59m', '24h', '2d7h', '9d', '2y80d']);
		assert.equal(kubectlAge(-5000), '<invalid>');
	});
});
