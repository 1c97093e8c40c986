import assert from 'node:assert/strict';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { readObject } from '../../../src/kubernetes/client/read-object.ts';
import type { Subject } from '../../../src/model/finding.ts';
import { actionsOf } from '../../../src/vscode/findings/finding-actions.ts';
import { knownHostsOf } from '../../../src/vscode/operations/known-hosts.ts';
import { factsOf, now, silent } from '../../support/facts.ts';
import { controlPlaneOf } from '../../support/quorum-kubernetes.ts';
import { runOf } from './run-of.ts';

describe('The actions', () => {
	const firstFor = (about: Parameters<typeof actionsOf>[1]) => actionsOf(runOf({ key: 'a' }), about)[0]?.title;
	const finding = (check: string, subject: Subject) => ({
		check,
		subject,
		severity: 'error' as const,
		title: '',
		message: '',
		remedy: '',
	});

	it('include a plan for a member only if the finding names one', () => {
		const member = { kind: 'member', id: 'a1', endpoint: '' } as const;
		assert.equal(firstFor(finding('etcd/data-differs', member)), 'Replace Member…');
		assert.equal(firstFor(finding('etcd/certificate-expires', member)), 'Renew Certificates…');
		assert.equal(firstFor(finding('etcd/data-differs', { kind: 'cluster' })), 'Explain');
		assert.equal(firstFor(finding('etcd/no-compaction', { kind: 'cluster' })), 'Compact…');
	});

	it('include a plan for a kubeconfig context, but not for a backup or a report', () => {
		const titleFor = (kind: 'kubernetes' | 'import', key: string) => {
			const run = runOf({ key });
			const about = finding('etcd/no-compaction', { kind: 'cluster' });
			return actionsOf({ ...run, source: { ...run.source, kind } }, about)[0]?.title;
		};
		assert.equal(titleFor('kubernetes', '/kubeconfig#prod'), 'Compact…');
		assert.equal(titleFor('kubernetes', 'backup:/a.db'), 'Explain');
		assert.equal(titleFor('import', 'report.json'), 'Explain');
	});

	it('include a recovery if members are down, but not during a defragmentation', () => {
		const none = [0, 1, 2].map(index => silent(index));
		const facts = factsOf({
			statuses: none,
			linearizableReads: none,
			memberLists: none,
			metrics: none,
			peerConnections: [],
		});
		const [cause] = explain(
			judgeRun({ facts, gaps: {} }, { name: 'a' }, { settings: defaultSettings, only: [] }, now).report,
		).causes;
		assert.ok(cause);
		const firstTwo = about =>
			actionsOf(runOf({ key: 'a' }), about)
				.slice(0, 2)
				.map(({ title }) => title);
		assert.deepEqual(firstTwo(cause), ['Check the Nodes…', 'Recover from Quorum Loss…']);
		assert.deepEqual(firstTwo({ ...cause, cause: 'etcd/defragmentation' }), [
			'Check the Nodes…',
			'Investigate in Chat',
		]);
	});
});

describe('The hosts for a recovery', () => {
	function contextWith(key: string, ...addresses: readonly string[]) {
		const created = addresses.flatMap((address, index) =>
			controlPlaneOf(`cp-${index}`, { address, etcdFlags: [`--advertise-client-urls=https://${address}:2379`] }),
		);
		return runOf({ key, facts: { pods: { served: true, objects: created.flatMap(each => readObject(each) ?? []) } } });
	}

	it('also come from a context that has a host of the connection', () => {
		const runs = [contextWith('own', '10.0.0.1', '10.0.0.2'), contextWith('other', '10.9.0.1')];
		assert.deepEqual(
			knownHostsOf(runs, { key: 'a', connection: { name: 'a', endpoints: ['https://10.0.0.1:2379'] } }),
			[
				{ source: 'a', addresses: ['10.0.0.1'] },
				{ source: 'own', addresses: ['10.0.0.1', '10.0.0.2'] },
			],
		);
	});
});
