import assert from 'node:assert/strict';
import { isLiveManifest } from '../../../../src/config/editor/live-manifest.ts';
import { describeProposal } from '../../../../src/config/editor/proposal-title.ts';
import { offeredFix } from '../../../../src/config/lint/fix-files.ts';
import { lintParsed } from '../../../../src/config/lint/lint.ts';
import { applyEdits } from '../../../../src/config/parse/index.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import type { Proposal } from '../../../../src/model/finding.ts';
import { options } from '../lint-of.ts';
import { etcdPod } from '../parse/sample.ts';
import { cluster, fileOf } from './file-of.ts';

const flag = 'quota-backend-bytes';
const config = (bytes: string) => `name: a\ndata-dir: /a\n${flag}: ${bytes}\n`;

describe('The title of a fix for a running cluster', () => {
	const title = (part: Partial<Proposal>, files = 1) =>
		describeProposal({ component: 'etcd', members: [], ...part }, files);

	it('says what it does', () => {
		const flags = { [flag]: '2147483648' };
		assert.equal(title({ flags, accepted: { flag, min: 1 } }), 'Raise Quota to 2 GiB');
		assert.equal(title({ flags, accepted: { flag, min: 1, max: 2 ** 31 } }, 3), 'Lower Quota to 2 GiB (3 Files)…');
		assert.equal(title({ flags: { 'feature-gates': 'A=true,B=true' } }), 'Enable A, B');
		assert.equal(title({ flags: { 'etcd-compaction-interval': '5m' } }), 'Set etcd-compaction-interval to 5m');
		assert.equal(title({ remove: ['unsafe-no-fsync'] }), 'Remove unsafe-no-fsync');
		assert.equal(title({ version: { from: '3.6.1', to: '3.6.8' } }), 'Update etcd to 3.6.8');
	});
});

describe('A small quota in a file', () => {
	for (const [name, write] of Object.entries({
		config,
		pod: (bytes: string) => etcdPod(`--${flag}=${bytes}`),
		kubeadm: (bytes: string) => cluster('v1beta4', `etcd: {local: {extraArgs: [{name: ${flag}, value: "${bytes}"}]}}`),
		variables: (bytes: string) => `ETCD_NAME=a\nETCD_QUOTA_BACKEND_BYTES=${bytes}\n`,
	})) {
		it(`has a quick fix that raises it: ${name}`, () => {
			const file = fileOf(write('8388608'));
			const finding = findingsOf(lintParsed([file], options).report).find(({ check }) => check.includes('quota'));
			assert.equal(finding?.fix?.title, 'Raise Quota to 2 GiB');
			assert.equal(finding.fix.automatic, undefined);
			const offer = offeredFix(finding, file, options);
			assert.ok(offer && 'edits' in offer);
			assert.equal(applyEdits(file.source.text, offer.edits), write('2147483648'));
		});
	}
});

describe('A file whose saving restarts a pod', () => {
	it('is a static pod in a folder that a kubelet may watch', () => {
		const pod = fileOf(etcdPod('--name=a'));
		assert.ok(isLiveManifest('/etc/kubernetes/manifests/etcd.yaml', pod));
		assert.ok(isLiveManifest('/var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml', pod));
		assert.ok(!isLiveManifest('/home/a/cluster/etcd.yaml', pod));
		assert.ok(!isLiveManifest('/home/a/manifests/etcd.conf.yml', fileOf(config('1'))));
	});
});
