import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/database-fragmented.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { MiB } from '../../../../src/base/bytes.ts';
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

function sized(sizeMiB: number, inUseMiB: number): Facts {
	const status = statusOf(1, { dbSizeBytes: sizeMiB * MiB, dbSizeInUseBytes: inUseMiB * MiB });
	return factsOf({
		statuses: except(
			each(i => statusOf(i)),
			1,
			answering(1, status),
		),
	});
}

describe('etcd/database-fragmented', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports a warning if more than half of a large database is free', () => {
		const finding = onlyFinding(check, sized(500, 200));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /m1 .*: 60 % of the database file is free space \(300 MiB of 500 MiB\)/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[1]);
	});

	it('reports a warning for much free space in a small database', () => {
		const finding = onlyFinding(check, sized(1500, 20));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /98 %/);
	});

	it('reports information for little free space in a small database', () => {
		assert.equal(onlyFinding(check, sized(900, 20)).severity, 'info');
	});

	it('passes for half-used and small databases', () => {
		isQuiet(check, sized(400, 200));
		isQuiet(check, sized(90, 10));
	});

	it('uses the limits from its parameters', () => {
		assert.equal(
			onlyFinding(check, sized(90, 30), { minInUseBytes: 10 * MiB, minSizeBytes: 50 * MiB }).severity,
			'warning',
		);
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
