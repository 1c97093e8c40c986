import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/member-unreachable.ts';
import {
	each,
	endpoints,
	except,
	factsOf,
	findingsIn,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
} from '../../../support/facts.ts';

describe('etcd/member-unreachable', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports members that do not respond at any endpoint', () => {
		for (const index of [0, 1, 2]) {
			const statuses = except(
				each(i => statusOf(i)),
				index,
				silent(index, 'tcp', 'refused'),
			);
			const finding = onlyFinding(check, factsOf({ statuses }));
			assert.equal(finding.severity, 'error');
			assert.match(finding.message, new RegExp(`m${index} .*is not reachable: refused`));
			assert.deepEqual(finding.subject, {
				kind: 'member',
				endpoint: endpoints[index],
				id: ids[index],
				name: `m${index}`,
			});
		}
	});

	it('leaves members that reject the connection to other checks', () => {
		const statuses = [silent(0, 'tls'), silent(1, 'authentication'), silent(2, 'protocol')];
		assert.deepEqual(findingsIn(check, factsOf({ statuses })), []);
	});
});
