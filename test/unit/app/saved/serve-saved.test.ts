import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSavedFile, readSavedLog } from '../../../../src/app/objects/saved-texts.ts';
import { serveBundle } from '../../../../src/app/saved/serve-saved.ts';
import { now } from '../../../support/facts.ts';
import { backupBytes } from '../../../support/kubernetes-backup.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { shopBundle, writeShopBundle } from '../../../support/shop-bundle.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';
import { zipOf } from '../../../support/zip-of.ts';

const { signal } = new AbortController();

describe('quorum serve with a support bundle', () => {
	let folder = '';
	before(() => {
		folder = makeTempDir('serve-saved');
		writeShopBundle(join(folder, 'bundle'));
	});
	after(() => removeTempDir(folder));

	it('gives a log only to a client with the secret address', async () => {
		const served = await serveBundle(join(folder, 'bundle'), signal, false);
		assert.ok(served);
		try {
			assert.equal(served.collectedAt, now);
			const { server } = JSON.parse(served.kubeconfig).clusters[0].cluster;
			assert.match(server, /^http:\/\/127\.0\.0\.1:\d+\/[\da-f]{32}\/bundle$/);
			const path = '/api/v1/namespaces/shop/pods/web-5d8f7-x2x9k/log?container=proxy';
			assert.equal(await (await fetch(server + path)).text(), 'proxy listens on :8080\n');
			assert.equal((await fetch(server.replace(/[\da-f]{32}/, 'other') + path)).status, 401);
		} finally {
			served.close();
		}
	});

	it('leaves a snapshot to the reader of backups, also beside saved objects', async () => {
		writeFileSync(join(folder, 'both.zip'), zipOf({ ...shopBundle, 'snapshot.db': backupBytes }));
		assert.equal(await serveBundle(join(folder, 'both.zip'), signal, false), undefined);
	});

	it('rejects --at', async () => {
		const { code, stderr } = await runInProcess(['serve', 'bundle', '--at', '5'], folder);
		assert.match(stderr, /bundle is not a backup of etcd/);
		assert.notEqual(code, 0);
	});
});

describe('the texts of a bundle in the editor', () => {
	async function* batchesOf(lines: readonly string[]): AsyncGenerator<readonly string[]> {
		yield lines;
	}

	it('removes the secrets of a log, and names its file', async () => {
		const log = { owner: {}, origin: { file: 'a.log', line: 1 }, lines: () => batchesOf(['token=abcdef123']) };
		assert.equal(await readSavedLog(log, 'a.log', signal), 'token=(removed)\n[Quorum] End of the log in a.log.');
	});

	it('keeps the line of a finding in a file that is too long', async () => {
		const lines = Array.from({ length: 3000 }, (_, at) => `line ${at + 1}`);
		const shown = (await readSavedFile(batchesOf(lines), [2500], line => line, 5000)).split('\n');
		assert.deepEqual([shown[0], shown[1500], shown[2499]], ['line 1', '', 'line 2500']);
		assert.ok(shown.includes('[Quorum] The file is too long. Lines are left out here.'));
	});
});
