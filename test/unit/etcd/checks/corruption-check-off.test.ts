import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/corruption-check-off.ts';
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	metricsOf,
	onlyFinding,
	samplesOf,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

const olderMetrics = each(() =>
	metricsOf(
		samplesOf().filter(({ name }) => name !== 'etcd_server_feature_enabled'),
		undefined,
	),
);

function gated(gate: string) {
	const samples = samplesOf().map(sample => (sample.labels['name'] === gate ? { ...sample, value: 1 } : sample));
	return metricsOf(samples, undefined);
}

describe('etcd/corruption-check-off', () => {
	it('reports disabled checks, which is the default, as information', () => {
		const finding = onlyFinding(check, factsOf());
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /corruption.*on m0, m1, m2/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('passes if the metrics show an enabled check', () => {
		isQuiet(check, factsOf({ metrics: each(() => gated('InitialCorruptCheck')) }));
	});

	it('reports a single member without a check', () => {
		const metrics = except(
			each(() => gated('CompactHashCheck')),
			1,
			answering(1, metricsOf(samplesOf(), undefined)),
		);
		const finding = onlyFinding(check, factsOf({ metrics }));
		assert.match(finding.message, /on m1/);
		assert.equal(finding.anchor?.kind === 'flag' && finding.anchor.member, 'm1');
	});

	it('does not pass by a file if the member does not report the check', () => {
		for (const flags of [
			{ 'experimental-initial-corrupt-check': 'true' },
			{ 'experimental-compact-hash-check-enabled': 'true' },
			{ 'feature-gates': 'Other=true,InitialCorruptCheck=true' },
			{ 'corrupt-check-time': '4h' },
		]) {
			const facts = factsOf({ metrics: olderMetrics, manifests: [{ document: 'a', component: 'etcd', flags }] });
			assert.match(unknownReason(check, facts), /A file enables .* m0.* does not report/);
		}
		const off = {
			document: 'a',
			component: 'etcd',
			flags: { 'corrupt-check-time': '0s', 'feature-gates': 'InitialCorruptCheck=false' },
		};
		assert.match(onlyFinding(check, factsOf({ metrics: olderMetrics, manifests: [off] })).message, /^No file enables/);
	});

	it('believes the member, not a file that enables the gates', () => {
		const manifests = [{ document: 'a', component: 'etcd', flags: { 'feature-gates': 'InitialCorruptCheck=true' } }];
		assert.match(onlyFinding(check, factsOf({ manifests })).message, /disabled on m0, m1, m2/);
	});

	it('proposes only flags that the running version has', () => {
		const flagsOf = (version: string) => {
			const manifests = [{ document: 'a', component: 'etcd', flags: {} }];
			const facts = factsOf({ metrics: olderMetrics, manifests, statuses: each(i => statusOf(i, { version })) });
			return Object.keys(onlyFinding(check, facts).proposal?.flags ?? {});
		};
		const initial = 'experimental-initial-corrupt-check';
		assert.deepEqual(['3.4.37', '3.5.4', '3.5.5', '3.6.0'].map(flagsOf), [
			[initial],
			[initial],
			[initial, 'experimental-compact-hash-check-enabled'],
			['feature-gates'],
		]);
	});

	it('applies a file with a member name only to that member', () => {
		const manifests = ['m0', 'm1', 'm2'].map(memberName => ({
			document: memberName,
			component: 'etcd',
			memberName,
			flags: memberName === 'm2' ? {} : { 'experimental-initial-corrupt-check': 'true' },
		}));
		assert.match(onlyFinding(check, factsOf({ metrics: olderMetrics, manifests })).message, /on m2/);
	});

	it('is unknown without metrics and files', () => {
		assert.match(unknownReason(check, factsOf({ metrics: olderMetrics })), /m0.*feature gates/);
	});

	it('is unknown if a member does not respond', () => {
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i)),
				1,
				silent(1, 'tcp', 'refused'),
			),
			metrics: each(() => gated('InitialCorruptCheck')),
		});
		assert.match(unknownReason(check, facts), /m1 .*refused/);
	});
});
