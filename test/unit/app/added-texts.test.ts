import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { caseTexts, inspectTexts } from '../../support/case-texts.ts';

const healthyPod = [
	'$ kubectl get pods -n garden',
	'NAME                     READY   STATUS    RESTARTS   AGE',
	'roses-7c5ddbdf54-x2k8q   1/1     Running   0          3d',
];

describe('A healthy pod of an unrelated application', () => {
	for (const { name, file, lines } of caseTexts) {
		it(`removes no cause and gives no all-clear: ${name}`, async () => {
			const own = { [basename(file)]: lines };
			const alone = await inspectTexts(own);
			const after = await inspectTexts({ ...own, 'garden.txt': healthyPod });
			const before = await inspectTexts({ 'garden.txt': healthyPod, ...own });
			// The journal of a unit is then judged with its host, whose cause has another ID.
			const count = ({ causes }) => causes.length;
			assert.equal(count(after), count(alone), JSON.stringify([alone.causes, after.causes]));
			if (alone.report.summary !== 'No known cause.') assert.equal(after.code, alone.code);
			assert.deepEqual([before.code, before.causes], [after.code, after.causes]);
		});
	}
});

const healthyDisk = [
	'$ df -h',
	'Filesystem      Size  Used Avail Use% Mounted on',
	'/dev/sda1        40G   12G   26G  32% /',
];

describe('The output about a disk with free space', () => {
	for (const { name, file, lines } of caseTexts) {
		it(`removes no cause and gives no all-clear: ${name}`, async () => {
			const own = { [basename(file)]: lines };
			const alone = await inspectTexts(own);
			const after = await inspectTexts({ ...own, 'disk.txt': healthyDisk });
			const listTitles = ({ report }) => report.causes.map(({ title }) => title);
			assert.deepEqual(listTitles(after), listTitles(alone));
			assert.ok(alone.code === 0 || after.code !== 0, after.report.summary);
		});
	}
});

describe('The status of a running kubelet', () => {
	const status = [
		'$ systemctl status kubelet',
		'● kubelet.service - kubelet: The Kubernetes Node Agent',
		'     Loaded: loaded (/lib/systemd/system/kubelet.service; enabled; preset: enabled)',
		'     Active: active (running) since Mon 2026-03-02 10:00:00 UTC; 3 days ago',
		'   Main PID: 812 (kubelet)',
	];

	it('gives no all-clear for the log of another program', async () => {
		const log = ['I0305 10:00:01.000000       1 ledger.go:10] Waiting for the ledger to open'];
		const alone = await inspectTexts({ 'status.txt': status });
		const beside = await inspectTexts({ 'a.log': log, 'status.txt': status });
		assert.deepEqual([alone.code, beside.code], [0, 2]);
	});
});

describe('The log of another program, with an error that no rule knows,', () => {
	const ledger = [1, 2, 3, 4, 5].map(
		minute => `E0305 10:0${minute}:01.000000       1 ledger.go:10] failed to balance the ledger: password=hunter2-x9`,
	);

	it('is an anomaly beside a node that is ready, unless it is logged only once', async () => {
		const nodes = [
			'$ kubectl get nodes',
			'NAME   STATUS   ROLES    AGE   VERSION',
			'cp-1   Ready    <none>   9d    v1.34.1',
		];
		const { code, report } = await inspectTexts({ 'nodes.txt': nodes, 'ledger.log': ledger });
		assert.equal(code, 0);
		assert.match(report.summary, /Errors go on/);
		assert.match(report.anomalies.items[0].text, /ledger\.log:5 .*failed to balance/);
		const once = await inspectTexts({ 'nodes.txt': nodes, 'ledger.log': ledger.slice(-1) });
		assert.equal(once.report.anomalies, undefined);
		assert.match(once.report.notes.join(), /failed to balance/);
	});

	for (const { name, file, lines } of caseTexts) {
		it(`is in the report, and removes no cause: ${name}`, async () => {
			const own = { [basename(file)]: lines };
			const alone = await inspectTexts(own);
			const after = await inspectTexts({ ...own, 'ledger.log': ledger });
			assert.ok(JSON.stringify(after.report).includes('failed to balance the ledger'), after.report.summary);
			assert.ok(!JSON.stringify(after.report).includes('hunter2'));
			assert.deepEqual(
				alone.causes.filter(each => !after.causes.includes(each)),
				[],
			);
		});
	}
});
