import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listContexts } from '../../../../src/kubernetes/client/contexts.ts';
import { targetOf } from '../../../../src/vscode/clusters/cluster.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('A context whose kubeconfig is rewritten', () => {
	let dir: string;
	let count = 0;
	before(() => void (dir = makeTempDir('contexts')));
	after(() => removeTempDir(dir));

	async function read({ server = 'https://a', ca = 'one', token = 'one', current = 'prod' }) {
		const file = join(dir, String(count++));
		const config = {
			'current-context': current,
			clusters: [{ name: 'c', cluster: { server, 'certificate-authority-data': ca } }],
			users: [{ name: 'u', user: { token } }],
			contexts: [{ name: 'prod', context: { cluster: 'c', user: 'u' } }],
		};
		writeFileSync(file, JSON.stringify(config));
		const [entry] = (await listContexts({ KUBECONFIG: file }, [])).entries;
		return { digest: entry.digest, target: targetOf({ key: '', name: '', access: { kind: 'context', entry } }) };
	}

	for (const [change, reconnects, isOther] of [
		[{ current: 'other' }, false, false],
		[{ token: 'two' }, true, false],
		[{ server: 'https://b' }, true, true],
		[{ ca: 'two' }, true, true],
	] as const) {
		it(`with ${JSON.stringify(change)} reconnects: ${reconnects}, is another cluster: ${isOther}`, async () => {
			const [before, now] = [await read({}), await read(change)];
			assert.deepEqual([now.digest !== before.digest, now.target !== before.target], [reconnects, isOther]);
		});
	}
});
