import assert from 'node:assert/strict';
import { logActions } from '../../../../src/vscode/objects/log-actions.ts';
import { now } from '../../../support/facts.ts';
import { crashing, podOf, restarted, staticPodOf } from '../../../support/kubernetes-objects.ts';

describe('The link from a card to a log', () => {
	const link = (running, more = {}, source = { kind: 'kubernetes', key: 'prod' }) => {
		const objects = [podOf('web-1'), podOf('web-2', { running }), staticPodOf('etcd', 'cp-1')];
		const subject = {
			kind: 'object',
			apiVersion: 'apps/v1',
			kindName: 'Deployment',
			namespace: 'default',
			name: 'web',
		};
		const finding = { subject, pods: ['gone', 'web-1', 'web-2'], ...more };
		const run = { source, collected: { facts: { now, pods: { served: true, objects } } } };
		return logActions(run, [finding]).map(({ command, args }) => [command, args[0], args[1].name, args[2]].join(' '));
	};

	it('leads to the container that crashes, or to the previous run of one that has restarted', () => {
		assert.deepEqual(link(crashing()), ['quorum.showLogs prod web-2 main']);
		assert.deepEqual(link(restarted(), { data: { container: 'main' } }), ['quorum.showPreviousLogs prod web-2 main']);
	});

	it('is missing if no log shows the fault', () => {
		assert.deepEqual(link({ ready: false, state: { waiting: { reason: 'ImagePullBackOff' } } }), []);
		assert.deepEqual(link(restarted()), []);
		assert.deepEqual(link(crashing(), { subject: { kind: 'member', name: 'cp-1', endpoint: '' } }), []);
		assert.deepEqual(link(crashing(), {}, { kind: 'kubernetes', key: 'backup:/a.db' }), []);
		assert.deepEqual(link(crashing(), {}, { kind: 'recording', key: 'a.json' }), []);
	});
});
