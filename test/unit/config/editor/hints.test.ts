import assert from 'node:assert/strict';
import { hintsIn, membersWords } from '../../../../src/config/editor/hints.ts';
import { etcdPod } from '../parse/sample.ts';
import { cluster, fileOf } from './file-of.ts';

function shown(text: string): string[] {
	const hints = hintsIn(fileOf(text), { start: 0, end: text.length }, {});
	return hints.map(({ offset, text: hint }) => {
		const start = text.lastIndexOf('\n', offset - 1) + 1;
		return `${text.slice(start, offset).trim()} «${hint}»`;
	});
}

describe('Inlay hints', () => {
	it('show readable sizes and times', () => {
		assert.deepEqual(shown(etcdPod('--quota-backend-bytes=8589934592', '--max-request-bytes=1572864')), [
			'- --quota-backend-bytes=8589934592 «8 GiB»',
			'- --max-request-bytes=1572864 «1.5 MiB»',
		]);
		const kubeadm = cluster(
			'v1beta4',
			'certificateValidityPeriod: 8760h0m0s',
			'caCertificateValidityPeriod: 87600h0m0s',
			'etcd: {local: {extraArgs: [{name: quota-backend-bytes, value: "2147483648"}]}}',
		);
		assert.deepEqual(shown(kubeadm), [
			'certificateValidityPeriod: 8760h0m0s «1 year»',
			'caCertificateValidityPeriod: 87600h0m0s «10 years»',
			'etcd: {local: {extraArgs: [{name: quota-backend-bytes, value: "2147483648" «2 GiB»',
		]);
		const file = 'name: m0\nlisten-client-urls: http://127.0.0.1:2379\ngrpc-keepalive-interval: 7200000000000\n';
		assert.deepEqual(shown(file), ['grpc-keepalive-interval: 7200000000000 «2 h»']);
	});

	it('show the ratio of election timeout and heartbeat interval once', () => {
		assert.deepEqual(shown(etcdPod('--heartbeat-interval=500', '--election-timeout=5000')), [
			'- --election-timeout=5000 «10 × heartbeat»',
		]);
		assert.deepEqual(shown(etcdPod('--heartbeat-interval=300')), [
			'- --heartbeat-interval=300 «election timeout 1000 ms = 3.3 × heartbeat»',
		]);
		assert.deepEqual(shown(etcdPod('--election-timeout=499')), ['- --election-timeout=499 «4.9 × heartbeat»']);
		assert.deepEqual(shown(etcdPod('--election-timeout=none')), []);
	});

	it('show the number of members and tolerated failures', () => {
		assert.deepEqual(shown(etcdPod('--initial-cluster=a=https://a:2380,b=https://b:2380,c=https://c:2380')), [
			'- --initial-cluster=a=https://a:2380,b=https://b:2380,c=https://c:2380 «3 members: tolerate 1 failure»',
		]);
		// On a member that joined, the flag contains the members at that time.
		assert.deepEqual(shown(etcdPod('--initial-cluster=a=https://a:2380', '--initial-cluster-state=existing')), []);
		const external = cluster('v1beta4', 'etcd:', '  external:', '    endpoints:', '    - https://a:2379');
		assert.deepEqual(shown(external), []);
		assert.deepEqual(shown(`${external}    - https://b:2379\n`), ['endpoints «2 members: tolerate no failures»']);
		const all = [0, 1, 2, 3, 4, 5].map(membersWords);
		assert.deepEqual(all, [
			undefined,
			'1 member: tolerates no failures',
			'2 members: tolerate no failures',
			'3 members: tolerate 1 failure',
			'4 members: tolerate 1 failure',
			'5 members: tolerate 2 failures',
		]);
	});

	it('show the unit of a compaction retention', () => {
		assert.deepEqual(shown(etcdPod('--auto-compaction-retention=8')), ['- --auto-compaction-retention=8 «8 h»']);
		assert.deepEqual(shown(etcdPod('--auto-compaction-mode=revision', '--auto-compaction-retention=1000')), [
			'- --auto-compaction-retention=1000 «1000 revisions»',
		]);
	});

	it('omit clear values, placeholders, and other files', () => {
		assert.deepEqual(shown(etcdPod('--name=m0', '--quota-backend-bytes=${QUOTA}', '--data-dir=/var/lib/etcd')), []);
		assert.deepEqual(shown(cluster('v1beta4', 'certificateValidityPeriod: 24h0m0s')), []);
		assert.deepEqual(shown('quota-backend-bytes: 8589934592\n'), []);
	});

	it('are limited to the requested range', () => {
		const text = etcdPod('--quota-backend-bytes=8589934592');
		assert.deepEqual(hintsIn(fileOf(text), { start: 0, end: 20 }, {}), []);
	});
});
