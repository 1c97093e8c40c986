import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { listContexts, withoutUntrusted } from '../../../../src/kubernetes/client/kubeconfig/contexts.ts';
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

	it('keeps its key when another file takes over its cluster, and is not used if that file is not trusted', async () => {
		const [first, own] = [join(dir, 'first'), join(dir, 'own')];
		const clusters = server => [{ name: 'c', cluster: { server } }];
		writeFileSync(
			own,
			JSON.stringify({ clusters: clusters('https://a'), contexts: [{ name: 'x', context: { cluster: 'c' } }] }),
		);
		const list = () => listContexts({ KUBECONFIG: [first, own].join(delimiter) }, []);
		const shown = ({ entries }) => entries.map(({ key, server, choice }) => [key, server, choice.file]);
		assert.deepEqual(shown(withoutUntrusted(await list(), file => file === first)), [[`${own}#x`, 'https://a', own]]);
		writeFileSync(first, JSON.stringify({ clusters: clusters('https://b') }));
		assert.deepEqual(shown(await list()), [[`${own}#x`, 'https://b', undefined]]);
		const { entries, problems } = withoutUntrusted(await list(), file => file === first);
		assert.deepEqual([entries, problems], [[], [`${first} is not used because this workspace is not trusted.`]]);
	});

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
