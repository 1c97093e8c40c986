import assert from 'node:assert/strict';
import { describeFailedStart } from '../../../../src/operations/changes/hosts/start-progress.ts';

describe('The error of a component that has exited after a change', () => {
	const started = 'I0109 10:36:49.203481       1 server.go:149] "Golang settings" GOGC=""';
	const failed = 'E0109 10:36:47.100000       1 run.go:72] "command failed" err="loading audit policy file: no rules"';
	const runs = [1000, 3000].map(first => ({ first, last: first + 500 }));
	const log = { source: '1.log', lines: [started], previous: [started, failed], runs };
	const server = { component: 'kube-apiserver', supervisor: 'static-pod', flags: {}, paths: [], manifests: [], log };
	const state = { now: 4000, components: [server], files: [], certificates: [] };
	const describeSince = since => describeFailedStart('kube-apiserver', 'cp-1', 'exited', { state, since });

	it('is that of the run before, if the next one has only begun', () => {
		assert.match(describeSince(0), /Its error: .*loading audit policy file/);
	});

	it('is not that of a run from before the change', () => {
		assert.doesNotMatch(describeSince(2000), /audit policy/);
	});
});
