import assert from 'node:assert/strict';
import { findScheme } from '../../src/connect/find-scheme.ts';
import { testConnection } from '../../src/connect/test-connection.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

describe('The scheme of a typed endpoint', function () {
	this.timeout(120_000);
	const { signal } = new AbortController();
	let cluster: Cluster;

	afterEach(() => cluster.close());

	/** For no scheme, http and https. */
	const schemes = () => {
		const { host } = new URL(cluster.member(0).clientUrl);
		const typed = [host, `http://${host}`, `https://${host}`];
		return Promise.all(typed.map(async each => new URL(await findScheme(each, 20_000, signal)).protocol));
	};

	it('is https for a member with TLS, whose other host name is then recognized', async () => {
		cluster = await startCluster({ size: 1, tls: true });
		assert.deepEqual(await schemes(), ['https:', 'https:', 'https:']);
		const connection = { name: '', endpoints: cluster.endpoints, serverName: 'other' };
		const isMismatch = async (files: object) =>
			(await testConnection({ ...connection, ...files }, {}, 20_000, signal)).endpoints[0]?.isNameMismatch;
		assert.deepEqual([await isMismatch({}), await isMismatch({ caFile: cluster.tls?.ca })], [false, true]);
	});

	it('becomes http only while etcd responds without TLS, and never instead of https', async () => {
		cluster = await startCluster({ size: 1 });
		assert.deepEqual(await schemes(), ['http:', 'http:', 'https:']);
		await cluster.member(0).kill();
		assert.deepEqual(await schemes(), ['https:', 'http:', 'https:']);
	});
});
