import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/not-etcd.ts';
import {
	each,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/not-etcd', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports endpoints that fail at this stage only', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'protocol', 'no gRPC'),
		);
		const finding = onlyFinding(check, factsOf({ statuses: except(statuses, 2, silent(2, 'permission')) }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /at m1.*no gRPC/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.name, 'm1');
		assert.deepEqual(finding.anchor, {
			kind: 'flag',
			component: 'etcd',
			flags: ['listen-client-urls', 'advertise-client-urls'],
			member: 'm1',
		});
	});

	it('names the scheme if the server requires TLS', () => {
		const statuses = each(i => statusOf(i)).with(1, silent(1, 'protocol', 'Closed.', 'may-need-tls'));
		assert.match(
			onlyFinding(check, factsOf({ statuses })).remedy,
			/^Use https:\/\/ in the endpoint\. If it is a proxy/,
		);
	});

	it('is unknown if a member is not reachable', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});
});
