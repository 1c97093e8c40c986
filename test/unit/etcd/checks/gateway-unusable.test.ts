import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/gateway-unusable.ts';
import { each, findingsIn } from '../../../support/facts.ts';
import { everywhere, pageOf } from '../../../support/metrics-page.ts';

describe('etcd/gateway-unusable', () => {
	const severityOf = (streams: number, status: number, reason = '') => {
		const page = pageOf({ etcd_debugging_mvcc_watch_stream_total: streams });
		return findingsIn(check, everywhere(page, page, { jsonGateways: each(() => ({ status, reason })) }))[0]?.severity;
	};

	it('warns about a missing gateway only if no client works without it', () => {
		assert.deepEqual(
			[severityOf(0, 404), severityOf(90, 404), severityOf(0, 503, 'connection error')],
			['warning', 'info', 'warning'],
		);
	});

	it('tells a refused common name from a missing user', () => {
		assert.equal(severityOf(0, 400, 'CommonName of client will be ignored'), 'info');
		assert.equal(severityOf(0, 400, 'etcdserver: user name is empty'), undefined);
	});
});
