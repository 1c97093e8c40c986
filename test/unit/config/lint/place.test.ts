import assert from 'node:assert/strict';
import { placeAnew } from '../../../../src/config/lint/place.ts';
import type { Finding } from '../../../../src/model/finding.ts';
import { etcdPod, setOf } from '../parse/sample.ts';

describe('A finding about the image of a static pod', () => {
	it('is in the manifest of its own node', () => {
		const set = setOf({ 'a/etcd.yaml': etcdPod('--name=a'), 'b/etcd.yaml': etcdPod('--name=b') });
		const finding: Finding = {
			check: 'kubernetes/etcd-older-than-kubeadm',
			title: 'Old',
			message: 'Old.',
			remedy: 'Upgrade.',
			severity: 'warning',
			subject: { kind: 'object', apiVersion: 'v1', kindName: 'Pod', namespace: 'kube-system', name: 'etcd-b' },
			anchor: { kind: 'image', component: 'etcd' },
		};
		const location = placeAnew([finding], set)[0]?.location;
		assert.deepEqual([location?.file, location?.line], ['b/etcd.yaml', 7]);
	});
});
