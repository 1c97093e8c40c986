import assert from 'node:assert/strict';
import { withDialErrors } from '../../../../src/etcd/import/dial-errors.ts';

const refused = 'dial tcp 10.0.0.1:2379: connect: connection refused';
const warning = `{"msg":"retrying of unary invoker failed","error":"Error while dialing: ${refused}\\""}`;
const status = host => `Failed to get the status of endpoint https://${host}:2379 (context deadline exceeded)`;
const health = host => `${host}:2379 is unhealthy: failed to commit proposal: context deadline exceeded`;
const listRefused = (...lines) =>
	withDialErrors([warning, ...lines])
		.slice(1)
		.map(line => line.includes(refused));

describe('A deadline of etcdctl', () => {
	it('gets the error of the connection to its address, and of no other', () => {
		for (const result of [status, health]) {
			assert.deepEqual(listRefused(result('10.0.0.2'), result('10.0.0.1')), [false, true]);
		}
	});

	it('gets that of the line before for a host name', () => {
		assert.deepEqual(listRefused(status('cp-1'), status('cp-2')), [true, false]);
		assert.deepEqual(listRefused(health('cp-1')), [false]);
	});

	it('does not get that of an earlier command', () => {
		assert.deepEqual(listRefused(status('10.0.0.1'), status('10.0.0.1')), [true, false]);
	});
});
