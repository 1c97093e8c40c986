// These are models: each run adds made-up lines to a recording.
import assert from 'node:assert/strict';
import { explain } from '../../../src/engine/explain.ts';
import type { Invariant } from '../invariant.ts';
import { judgeAgain } from '../judge-again.ts';
import { error, writeErrors } from '../unknown-error.ts';

const neededLayers = ['host', 'runtime', 'kubelet', 'etcd', 'api-server'];

export const errorBesideFault: Invariant = {
	title:
		'An error of kube-proxy that no rule knows removes no cause, and is shown unless something fails that kube-proxy needs',
	check({ run }, count) {
		const { systemLogs = [], now } = run?.collected.facts ?? {};
		const log = systemLogs.find(({ container }) => container === 'kube-proxy');
		if (!log) return;
		count('a log of kube-proxy');
		const changed = systemLogs.with(systemLogs.indexOf(log), { ...log, lines: [...log.lines, ...writeErrors(now)] });
		const report = judgeAgain(run, { ...run.collected.facts, systemLogs: changed });
		const { causes } = explain(report);
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			explain(run.report).causes.map(({ cause }) => cause),
		);
		const isExplained = causes.some(({ layer = 'etcd', impact }) => impact !== 'load' && neededLayers.includes(layer));
		assert.ok(isExplained || JSON.stringify(report).includes(error), 'The error is not in the report.');
	},
};
