import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ClusterStore } from '../../../src/vscode/clusters/cluster-store.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { runOf } from './run-of.ts';

const known = { clusterId: 'abc', members: [{ id: '1', name: 'cp-1', endpoint: 'https://10.0.0.1:2379' }] };
const run = runOf({ key: 'prod' });

describe('What is kept of a cluster for the next window', () => {
	let dir: string;
	let store: ClusterStore;

	beforeEach(async () => {
		dir = makeTempDir('store');
		store = new ClusterStore(dir, 'user:prod', 'a');
		await store.writeMembers(known);
		await store.writeRun('diagnosis', run, '1', false);
	});
	afterEach(() => removeTempDir(dir));

	it('is not used for a connection that leads elsewhere', async () => {
		const other = new ClusterStore(dir, 'user:prod', 'b');
		assert.deepEqual([await other.readMembers(), await other.readRun('diagnosis')], [undefined, undefined]);
	});

	it('moves with a renamed connection', async () => {
		const renamed = new ClusterStore(dir, 'user:production', 'a');
		await store.moveTo(renamed);
		assert.deepEqual((await renamed.readMembers())?.members, known.members);
		assert.deepEqual((await renamed.readRun('diagnosis'))?.facts.statuses, run.collected.facts.statuses);
		assert.equal(await store.readRun('diagnosis'), undefined);
	});

	it('is not overwritten if a newer version stored it', async () => {
		const paths = globSync(join(dir, '**', '*.json'));
		paths.forEach(path => writeFileSync(path, '{"format":2}'));
		await assert.rejects(store.writeMembers(known), /members\.json/);
		await assert.rejects(store.writeRun('diagnosis', run, '1', false), /diagnosis\.json/);
		assert.deepEqual(
			paths.map(path => readFileSync(path, 'utf8')),
			['{"format":2}', '{"format":2}'],
		);
	});
});
