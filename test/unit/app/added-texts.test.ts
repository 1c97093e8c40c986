import assert from 'node:assert/strict';
import { inspectTexts, ledger, readCase } from '../../support/case-texts.ts';

describe('The status of a running kubelet', () => {
	const status = [
		'$ systemctl status kubelet',
		'● kubelet.service - kubelet: The Kubernetes Node Agent',
		'     Loaded: loaded (/lib/systemd/system/kubelet.service; enabled; preset: enabled)',
		'     Active: active (running) since Mon 2026-03-02 10:00:00 UTC; 3 days ago',
		'   Main PID: 812 (kubelet)',
	];

	it('does not hide an error that is pasted below it, or its own journal above it', async () => {
		const error = readCase('k3s-old-member-outlives-its-node');
		const journal = [
			'Mar 05 10:00:01 cp-1 kubelet[812]: E0305 10:00:01.000000 812 run.go:7] "command failed" err="odd"',
		];
		for (const lines of [
			[...status, ...error],
			[...status.slice(1), ...error],
			[...journal, ...status.slice(1)],
		]) {
			assert.equal((await inspectTexts({ 'a.txt': lines })).code, 1, lines.join('\n'));
		}
	});

	it('gives no all-clear for the log of another program', async () => {
		const log = ['I0305 10:00:01.000000       1 ledger.go:10] Waiting for the ledger to open'];
		const alone = await inspectTexts({ 'status.txt': status });
		const beside = await inspectTexts({ 'a.log': log, 'status.txt': status });
		assert.deepEqual([alone.code, beside.code], [0, 2]);
	});
});

describe('The log of another program, with an error that no rule knows,', () => {
	it('is quoted in the first line beside a node that is ready, also if it is logged only once', async () => {
		const nodes = [
			'$ kubectl get nodes',
			'NAME   STATUS   ROLES    AGE   VERSION',
			'cp-1   Ready    <none>   9d    v1.34.1',
		];
		for (const lines of [ledger, ledger.slice(-1)]) {
			const { code, report } = await inspectTexts({ 'nodes.txt': nodes, 'ledger.log': lines });
			assert.equal(code, 2);
			assert.match(report.summary, new RegExp(`ledger\\.log:${lines.length} .*failed to balance`));
		}
	});
});
