import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { BundleCluster } from '../../../../src/app/browse/bundle-cluster.ts';
import { LoadedRows } from '../../../../src/app/browse/loaded-rows.ts';
import { ObjectIndex } from '../../../../src/app/browse/object-index.ts';
import { mergeSavedLogs } from '../../../../src/app/objects/merged-log.ts';
import { openSaved } from '../../../../src/saved/node/open-saved.ts';
import { writeShopBundle } from '../../../support/shop-bundle.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const { signal } = new AbortController();

describe('The requested children of a row', () => {
	beforeEach(() => mock.timers.enable({ apis: ['Date', 'setTimeout'] }));
	afterEach(() => mock.timers.reset());

	it('are read again only while a view asks, and sooner after a change', async () => {
		let reads = 0;
		const onDue = mock.fn();
		const rows = new LoadedRows(onDue);
		const get = watched => rows.get('pods', { load: async () => [++reads] }, watched);
		const pods = [{}];
		await get([]);
		mock.timers.tick(3000);
		assert.deepEqual([await get([]), reads], [[1], 1]);
		assert.deepEqual([await get(pods), reads], [[1], 2]);
		await setImmediate();
		assert.deepEqual(await get(pods), [2]);
		mock.timers.tick(600_000);
		assert.deepEqual([reads, onDue.mock.callCount()], [2, 2]);
		assert.deepEqual(await get(pods), [3]);
	});
});

describe('A bundle in the sidebar', () => {
	let dir, bundle;
	before(async () => {
		writeShopBundle((dir = makeTempDir('bundle')));
		bundle = new BundleCluster('key', await openSaved([dir], { signal, allKinds: true }), undefined);
	});
	after(() => {
		bundle.close();
		removeTempDir(dir);
	});

	it('is searched by name, namespace and kind, and says which kinds it lacks', async () => {
		const index = new ObjectIndex();
		await index.read(bundle.opened(), 'default', () => undefined, signal);
		const find = typed => index.search(typed, 5).found.map(({ object }) => `${object.kind} ${object.name}`);
		assert.deepEqual(find('WEB'), ['Deployment web', 'Pod web-5d8f7-x2x9k']);
		assert.deepEqual([find('shop/go'), find('pod ach'), find('[')], [['Policy gold'], ['Pod cache'], []]);
		assert.ok(index.incomplete.has('secrets'));
	});

	it('merges logs by time, without secrets', async () => {
		const pod = { namespace: 'shop', name: 'web-5d8f7-x2x9k' };
		const source = mergeSavedLogs(
			bundle.served,
			['web', 'proxy'].map(container => ({ pod, container })),
		);
		await source.read(signal, false);
		assert.match(source.buffer.text(), /^\[pod\/web-.*proxy listens.*run before.*password=\(removed\).*orders/s);
	});
});
