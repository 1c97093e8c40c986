import assert from 'node:assert/strict';
import { isPortClosed } from '../../../src/etcd/analysis/quorum.ts';

describe('isPortClosed', () => {
	for (const [message, isClosed] of [
		['The TCP connection failed: connect ECONNREFUSED 10.0.0.1:2379', true],
		['dial tcp 10.0.0.1:2379: connect: connection refused', true],
		['connectex: No connection could be made because the target machine actively refused it.', true],
		['Socks5 proxy rejected connection - ConnectionRefused', true],
		['Proxy squid:3128 refused the connection: HTTP/1.1 403 Forbidden', false],
		['Cannot resolve host name etcd-0: getaddrinfo EREFUSED etcd-0', false],
	] as const) {
		it(`is ${isClosed} for "${message}"`, () => {
			assert.equal(isPortClosed({ endpoint: '', silence: { stage: 'tcp', message } }), isClosed);
		});
	}
});
