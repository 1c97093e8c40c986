import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/security/metrics-exposed.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	each,
	factsOf,
	isQuiet,
	metricsOf,
	onlyFinding,
	samplesOf,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

/** m1 serves its metrics at this URL, the others at their client URLs. */
const servedAt = (url: string): Facts => {
	const windows = each(i => ({ ...metricsOf(samplesOf(), undefined, i), ...(i === 1 && { url }) }));
	return factsOf({ metrics: windows });
};

describe('etcd/metrics-exposed', () => {
	it('passes on loopback, with TLS, and at the client URL', () => {
		isQuiet(check, factsOf());
		isQuiet(check, servedAt('http://127.0.0.1:2381/metrics'));
		isQuiet(check, servedAt('https://10.0.0.2:2381/metrics'));
	});

	it('reports an address on the network', () => {
		const finding = onlyFinding(check, servedAt('http://10.0.0.2:2381/metrics'));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /^m1 .* at http:\/\/10\.0\.0\.2:2381\/metrics without TLS/);
	});

	it('is unknown without metrics', () => {
		assert.match(unknownReason(check, factsOf({ metrics: each(i => i).map((_, i) => silent(i)) })), /refused/);
	});
});
