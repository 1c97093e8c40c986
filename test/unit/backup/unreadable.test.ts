import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { answerRead, RequestError } from '../../../src/backup/answer.ts';
import { StoredCluster } from '../../../src/backup/stored-cluster.ts';
import type { KubeObject } from '../../../src/model/kubernetes.ts';
import { backupBytes, backupHistory } from '../../support/kubernetes-backup.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

/** The fixture with one value encrypted as with an EncryptionConfiguration. */
function withEncrypted(key: string): Buffer {
	const bytes = Buffer.from(backupBytes);
	for (let at = bytes.indexOf(key); at >= 0; at = bytes.indexOf(key, at + 1)) {
		const value = bytes.indexOf('k8s\0', at);
		if (value >= 0 && value - at < 100) {
			bytes.write('k8s:enc:aescbc:v1:key1:', value);
		}
	}
	return bytes;
}

describe('an encrypted object in a backup', () => {
	const history = backupHistory(withEncrypted('/registry/pods/kube-system/etcd-cp1'));
	const cluster = new StoredCluster(history, '/registry/', history.newest, { showSecrets: false });
	const list = (unreadable: 'list' | 'fail', accept = 'application/json') => {
		const request = { path: '/api/v1/namespaces/kube-system/pods', query: new URLSearchParams(), accept };
		return answerRead(cluster, request, { now: 0, unreadable }) as { readonly items: readonly KubeObject[] };
	};

	it('is listed by its name, with the reason', () => {
		const pod = list('list').items.find(({ metadata }) => metadata.name === 'etcd-cp1');
		assert.equal(pod?.metadata.namespace, 'kube-system');
		assert.match(
			pod?.metadata.annotations?.['quorum/unreadable'] ?? '',
			/encrypted by the API server \(aescbc:v1:key1\)/,
		);
	});

	it('has a mark that keeps its empty form from replacing the real object', () => {
		const marked = list('list').items.filter(({ metadata }) => /do not apply/.test(JSON.stringify(metadata)));
		assert.deepEqual(
			marked.map(({ metadata }) => metadata.name),
			['etcd-cp1'],
		);
	});

	it('is not taken for a healthy one: a list for checks fails', () => {
		assert.throws(() => list('fail'), RequestError);
		const names = list('fail', 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1');
		assert.ok(names.items.some(({ metadata }) => metadata.name === 'etcd-cp1'));
	});
});

describe('a truncated backup', () => {
	it('is called damaged, not empty', async () => {
		const folder = makeTempDir('truncated');
		try {
			writeFileSync(join(folder, 'cut.db'), backupBytes.subarray(0, 200_000));
			const { code, stderr } = await runInProcess(['undelete', 'cut.db'], folder);
			assert.equal(code, 2);
			assert.match(stderr, /is damaged, so objects may be missing: .* Run `quorum inspect cut\.db`/);
		} finally {
			removeTempDir(folder);
		}
	});
});
