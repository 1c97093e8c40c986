import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { replay } from '../../../src/app/runs/replay.ts';
import { locatorOf } from '../../../src/config/parse/locate-in-object.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { objectOfProblem } from '../../../src/kubernetes/analysis/object-of-finding.ts';
import type { Facts } from '../../../src/model/facts.ts';
import type { Problem } from '../../../src/model/finding.ts';
import { seenObjectText } from '../../../src/vscode/documents/seen-object.ts';

describe('A finding without a file', () => {
	let run: ReturnType<typeof replay>;

	before(() => {
		const packed = readFileSync(new URL('../../recordings/lab/kubelet-stopped.json.gz', import.meta.url));
		const whole = JSON.parse(gunzipSync(packed).toString());
		run = replay(whole['recording.json'], { settings: defaultSettings, only: [] });
	});

	/** The object, and the marked line with the one before it. */
	function placeOf(problem: Problem, facts: Partial<Facts> = run.collected.facts): string {
		const object = objectOfProblem(problem, facts);
		if (!object) return 'nowhere';
		const text = seenObjectText(object, '');
		const { line } = locatorOf(text)(problem);
		const lines = text.split('\n').slice(line - 2, line);
		return `${object.kind}/${object.metadata.name} ${lines.map(each => each.trim()).join(' | ')}`;
	}

	const ofFlag = (flag: string, member?: string): Problem => ({
		message: '',
		subject: { kind: 'cluster' },
		anchor: { kind: 'flag', component: 'etcd', flags: [flag], ...(member && { member }) },
	});

	it('is at the condition of its Node', () => {
		const finding = findingsOf(run.report).find(({ check }) => check === 'kubernetes/node-not-ready');
		assert.match(placeOf(finding ?? assert.fail()), /^Node\/\S+ - type: Ready \| status: Unknown$/);
	});

	it('is at the flag in the pod of its member, or where the flag would be', () => {
		assert.match(placeOf(ofFlag('data-dir', 'cp2')), /^Pod\/etcd-cp2 .*\| - --data-dir=/);
		assert.match(placeOf(ofFlag('max-txn-ops', 'cp2')), /^Pod\/etcd-cp2 .* \| command:$/);
		assert.match(
			placeOf({ message: '', subject: { kind: 'member', name: 'cp3', endpoint: '' } }),
			/^Pod\/etcd-cp3 .*\| - --name=cp3/,
		);
	});

	it('is in kubeadm-config if that sets the flag for all members', () => {
		const fields = { clusterName: 'a', 'etcd.local.extraArgs.max-txn-ops': '7' };
		const facts = { ...run.collected.facts, kubeadmConfig: { config: { apiVersion: '', fields } } };
		assert.match(placeOf(ofFlag('max-txn-ops'), facts), /^ConfigMap\/kubeadm-config .*max-txn-ops: "7"/);
	});

	it('is at the flag in the text that the API server has of kubeadm-config', () => {
		const text = `apiVersion: v1
kind: ConfigMap
data:
  ClusterConfiguration: |
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    etcd:
      local:
        extraArgs:
        - {name: max-txn-ops, value: "7"}
`;
		assert.equal(locatorOf(text)(ofFlag('max-txn-ops')).line, 10);
	});

	it('is not in the pod of another member', () => {
		assert.equal(placeOf(ofFlag('data-dir', 'external')), 'nowhere');
	});
});
