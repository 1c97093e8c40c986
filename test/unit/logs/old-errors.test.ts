import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/report.ts';

function line(second: number, level: string, message: string): string {
	return `${level}0310 ${new Date(second * 1000).toISOString().slice(11, 19)}.000000       1 kubelet.go:10] ${message}`;
}

/** A word without digits, which makes a kind of message of its own. */
function word(index: number): string {
	return [...String(index)].map(digit => 'ghijklmnop'[Number(digit)]).join('');
}

describe('a long log of a kubelet that works', () => {
	it('has no error for what ended an hour ago, however many other kinds of warnings it has', async () => {
		const backOff =
			'"Error syncing pod, skipping" err="failed to \\"StartContainer\\" for \\"kube-scheduler\\" with CrashLoopBackOff: \\"back-off 10s restarting failed container=kube-scheduler pod=kube-scheduler-cp1_kube-system(1)\\""';
		const lines = [
			line(0, 'I', '"Started kubelet"'),
			...Array.from({ length: 400 }, (_, index) => line(1, 'W', `"Slow plugin ${word(index)}"`)),
			...[10, 15, 20].map(second => line(second, 'E', backOff)),
			...[21, 22, 23].map(second => line(second, 'E', '"Failed to update lease" err="etcdserver: request timed out"')),
			...Array.from({ length: 1200 }, (_, index) => line(30 + 3 * index, 'I', '"SyncLoop (PLEG): event for pod"')),
		];
		const report = await explainCopied(lines.join('\n'), 'kubelet.log', {
			settings: defaultSettings,
			targets: {},
			now: 0,
		});
		assert.deepEqual(
			findingsOf(report)
				.filter(({ check }) => check === 'log/container-restarting' || check === 'log/no-leader')
				.map(({ severity }) => severity),
			['info', 'info'],
		);
	});
});
