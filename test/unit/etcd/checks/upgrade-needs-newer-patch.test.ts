import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/versions/upgrade-needs-newer-patch.ts';
import type { Facts } from '../../../../src/model/facts.ts';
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

function running(...texts: readonly string[]): Facts {
	return factsOf({ statuses: each(i => statusOf(i, { version: texts[i] ?? texts[0] ?? '' })) });
}

describe('etcd/upgrade-needs-newer-patch', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports information before an upgrade of 3.5 and 3.6', () => {
		const finding = onlyFinding(check, running('3.5.25'));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /Before the upgrade to 3\.6.*m0, m1, m2 from 3\.5\.25 to 3\.5\.32/);
		assert.match(onlyFinding(check, running('3.6.10')).message, /to 3\.7, .*to 3\.6\.11/);
		isQuiet(check, running('3.5.26'));
		isQuiet(check, running('3.6.11'));
		isQuiet(check, running('3.4.1'));
	});

	it('reports a warning during the upgrade', () => {
		const finding = onlyFinding(check, running('3.6.14', '3.5.20', '3.6.14'));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /upgrade to 3\.6 is.*m1 still.*3\.5\.20/);
		assert.deepEqual(finding.anchor, { kind: 'image', component: 'etcd', member: 'm1' });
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
