import assert from 'node:assert/strict';
import { explainLines, inspectTexts } from '../../support/case-texts.ts';
import { inspectSaved } from '../../support/judged-drills.ts';

const explain = (...lines: string[]) => explainLines('pasted.txt', lines);
const inJournal = (unit: string, time: string, line: string) => `Mar 04 09:${time} cp-1 ${unit}[19]: ${line}`;
const klog = (unit: string, time: string, message: string) =>
	inJournal(unit, time, `E0304 09:${time}.118220 19 run.go:72] ${message}`);

describe('A slow fsync beside a timeout', () => {
	const fsync = (time: string, took: string) =>
		inJournal(
			'k3s',
			time,
			`{"level":"warn","ts":"2026-03-04T09:${time}.000+0100","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"${took}","expected-duration":"1s"}`,
		);
	const request = 'error retrieving resource lock kube-system/a: Get "https://127.0.0.1:6444/api/v1/namespaces/a":';
	const timeout = klog('k3s', '12:44', `${request} context deadline exceeded`);

	for (const effect of [timeout, klog('k3s', '12:44', 'Failed to update lease: etcdserver: request timed out')]) {
		it(`is the only cause of: ${effect.slice(-40)}`, async () => {
			const { causes } = await explain(fsync('12:40', '8.2s'), effect);
			assert.equal(causes.length, 1);
			assert.match(causes.join(), /the disk of K3s/);
		});
	}

	it('is neither cause nor effect if it is brief, or of another time', async () => {
		for (const line of [fsync('12:40', '1.1s'), fsync('02:40', '8.2s')]) {
			const { causes, report } = await explain(line, timeout);
			assert.match(causes.join(), /^[^,]*no response from the API server[^,]*$/);
			assert.doesNotMatch(JSON.stringify(report.causes), /slow-disk/);
		}
	});
});

describe('A denied request of a node', () => {
	for (const [user, detail, because] of [
		['', ': unknown node for user "system:node:"', /empty node name/],
		['w-1', '', /request of the node w-1$/],
		['w-1', ": node 'w-1' cannot read 'w-2', only its own Node object", /issued for node w-1, but/],
	] as const) {
		it(`is not answered with RBAC: system:node:${user}${detail}`, async () => {
			const error = `nodes "w-2" is forbidden: User "system:node:${user}" cannot get resource "nodes" in API group "" at the cluster scope${detail}`;
			const { causes, report } = await explain(klog('kubelet', '12:40', `"Failed" err=${JSON.stringify(error)}`));
			assert.match(causes.join(), because);
			assert.doesNotMatch(JSON.stringify(report), /RBAC/);
		});
	}
});

describe('Words of etcd in a journal', () => {
	const panic = 'panic: freepages: failed to get all reachable pages';

	it('are no cause about etcd if another service wrote them', async () => {
		for (const line of [
			panic,
			'slow fdatasync',
			'wal: crc mismatch',
			'request cluster ID mismatch',
			'error: database space exceeded',
		]) {
			const { causes } = await explain(inJournal('influxd', '12:40', line));
			assert.doesNotMatch(causes.join(), /member|etcd/);
		}
	});

	it('count under the name of etcd, of a launcher, or of a unit that logs like etcd', async () => {
		const start = '{"level":"info","caller":"etcdmain/etcd.go:73","msg":"Running: "}';
		for (const lines of [
			[inJournal('etcd', '12:40', panic)],
			[inJournal('docker', '12:40', panic)],
			[inJournal('store', '12:39', start), inJournal('store', '12:40', panic)],
		]) {
			assert.match((await explain(...lines)).causes.join(), /data directory of .* is damaged/);
		}
	});
});

describe('A list of events alone', () => {
	const inspect = (...rows: string[]) =>
		inspectTexts({
			'events.txt': [
				'$ kubectl get events',
				'LAST SEEN   TYPE      REASON                   OBJECT                     MESSAGE',
				...rows,
			],
		});

	it('shows a claim that cannot be bound, although the event is Normal', async () => {
		const { code, report } = await inspect(
			'12s         Normal    FailedBinding            persistentvolumeclaim/db   no persistent volumes available for this claim and no storage class is set',
		);
		assert.equal(code, 2);
		assert.match(report.summary, /no storage class is set/);
	});

	it('has no error for a volume that was attached later', async () => {
		const failed =
			'5m          Warning   FailedAttachVolume       pod/web-1                  Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web-0';
		const attached =
			'4m          Normal    SuccessfulAttachVolume   pod/web-1                  AttachVolume.Attach succeeded for volume "pvc-1"';
		assert.equal((await inspect(failed)).code, 1);
		assert.equal((await inspect(failed, attached)).code, 0);
	});
});

describe('A healthy response of etcd', () => {
	it('is named as that of one member', async () => {
		assert.match(
			JSON.stringify((await explain('{"health":"true"}')).report),
			/one etcd member reports that it is healthy/,
		);
	});
});

describe('The log of a ready CoreDNS', function () {
	this.timeout(30_000);

	it('has no open error for the loop probe of its start', async () => {
		assert.doesNotMatch(await inspectSaved('kubeadm-8-020'), /HINFO/);
	});

	it('is not said to go on with errors whose lines have no time', async () => {
		const pod = {
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: {
				name: 'coredns-5d78c9869d-abcde',
				namespace: 'kube-system',
				labels: { 'k8s-app': 'kube-dns', 'pod-template-hash': '5d78c9869d' },
				ownerReferences: [
					{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'coredns-5d78c9869d', uid: '1', controller: true },
				],
			},
			spec: { nodeName: 'w-1', containers: [{ name: 'coredns', image: 'coredns:1.11.1' }] },
			status: {
				phase: 'Running',
				conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2026-03-04T09:00:00Z' }],
				containerStatuses: [
					{ name: 'coredns', ready: true, restartCount: 0, state: { running: { startedAt: '2026-03-04T09:00:00Z' } } },
				],
			},
		};
		const source = 'logs for container coredns of pod kube-system/coredns-5d78c9869d-abcde';
		const { report } = await inspectTexts({
			'dump.txt': [
				JSON.stringify({ apiVersion: 'v1', kind: 'PodList', items: [pod] }, undefined, 4),
				`==== START ${source} ====`,
				...Array.from({ length: 8 }, () => '[ERROR] plugin/kubernetes: watch of *v1.Service ended with: an odd error'),
				`==== END ${source} ====`,
			],
		});
		assert.match(JSON.stringify(report), /an odd error/);
		assert.doesNotMatch(JSON.stringify(report), /logging unrecognized errors/);
	});
});

describe('An illegal instruction', () => {
	it('leads to the features of the CPU', async () => {
		const { report } = await explain('./start.sh: line 9:    31 Illegal instruction     (core dumped) mongod');
		assert.match(JSON.stringify(report.causes), /such as AVX/);
	});
});
