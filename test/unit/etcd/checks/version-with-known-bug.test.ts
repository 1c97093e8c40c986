import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/versions/version-with-known-bug.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	each,
	except,
	factsOf,
	findingsIn,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

function running(...texts: readonly string[]): Facts {
	return factsOf({ statuses: each(i => statusOf(i, { version: texts[i] ?? texts[0] ?? '' })) });
}

describe('etcd/version-with-known-bug', () => {
	it('passes for a version without known bugs', () => {
		isQuiet(check, running('3.7.5'));
	});

	it('reports bugs without a fix in the release line as information', () => {
		const finding = onlyFinding(check, running('3.6.18'));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /3\.7\.5/);
	});

	it('reports data corruption as an error, with the three worst bugs and their fixes', () => {
		const finding = onlyFinding(check, running('3.5.2'));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /etcd 3\.5\.2.*m1.*has known bugs: a crash under load.*more/);
		assert.match(finding.message, /Version 3\.5\.\d+ fixes some of them, and 3\.7\.5 fixes all/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('reports other bugs as a warning', () => {
		assert.equal(onlyFinding(check, running('3.6.10')).severity, 'warning');
	});

	it('reports each version once', () => {
		const findings = findingsIn(check, running('3.6.10', '3.5.30', '3.5.30'));
		assert.deepEqual(findings.map(({ message }) => /etcd (\S+)/.exec(message)?.[1]).sort(), ['3.5.30', '3.6.10']);
		assert.ok(findings.some(({ subject }) => subject.kind === 'member' && subject.id === ids[0]));
	});

	it('is unknown for a version that is newer than the reviewed release notes', () => {
		assert.match(unknownReason(check, running('3.7.9')), /3\.7\.9 is newer/);
		assert.match(unknownReason(check, running('3.9.0')), /3\.9\.0 is newer/);
	});

	it('is unknown if a member does not respond', () => {
		const { statuses } = running('3.7.5');
		assert.match(
			unknownReason(check, factsOf({ statuses: except(statuses, 1, silent(1, 'tcp', 'refused')) })),
			/m1 .*refused/,
		);
	});
});
