import assert from 'node:assert/strict';
import type { Assessment } from '../../../src/operations/recovery/assessment.ts';
import { surveyJson } from '../../../src/operations/run/recover/survey-json.ts';

const text = `apiVersion: v1
kind: Pod
metadata:
  name: etcd
spec:
  containers:
    - name: etcd
      command: [etcd, --data-dir=/var/lib/etcd]
      env:
        - name: UPLOAD
          value: planted-in-manifest
`;

describe('The survey of hosts as JSON', () => {
	it('has the manifest and the command line without their secrets', () => {
		const look = {
			manifest: { path: '/etc/kubernetes/manifests/etcd.yaml', text, isLive: true },
			execStart: '/usr/bin/etcd --discovery-password=planted-in-unit --name=m1',
		};
		const json = surveyJson({ assessments: [{ host: { name: 'cp-1' }, look } as unknown as Assessment] });
		assert.doesNotMatch(json, /planted/);
		const shown = JSON.parse(json).assessments[0].look;
		assert.match(shown.manifest.text, /--data-dir=\/var\/lib\/etcd/);
		assert.match(shown.execStart, /--name=m1/);
	});
});
