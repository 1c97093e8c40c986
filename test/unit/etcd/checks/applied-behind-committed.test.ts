import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/applied-behind-committed.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	answering,
	each,
	except,
	factsOf,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

function backlog(entries: number): Facts['statuses'] {
	return except(
		each(i => statusOf(i)),
		1,
		answering(1, statusOf(1, { raftIndex: 9000, raftAppliedIndex: 9000 - entries })),
	);
}

describe('etcd/applied-behind-committed', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports the smaller backlog of two samples as a warning', () => {
		const finding = onlyFinding(check, factsOf({ statuses: backlog(500), statusesLater: backlog(300) }));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /m1.*300.*committed entries/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[1]);
	});

	it('reports an error if etcd rejects requests', () => {
		assert.equal(
			onlyFinding(check, factsOf({ statuses: backlog(6000), statusesLater: backlog(5001) })).severity,
			'error',
		);
	});

	it('ignores a short backlog', () => {
		isQuiet(check, factsOf({ statuses: backlog(500), statusesLater: backlog(0) }));
	});

	it('is unknown with one sample', () => {
		assert.match(unknownReason(check, factsOf({ statuses: backlog(500) })), /m1/);
	});

	it('is unknown if a member does not respond', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});
});
