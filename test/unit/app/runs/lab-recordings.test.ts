import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { replayEvidence } from '../../../drills/replay.ts';
import { readScenario } from '../../../support/recordings.ts';

describe('A recording of the kubeadm lab', () => {
	it('has only the error in a manifest, also after the kubelet has lost that API server', async () => {
		const packed = readFileSync('test/fixtures/stale-lease/apiserver-flag.json.br');
		const recording = brotliDecompressSync(packed).toString();
		const files = Object.fromEntries(
			Object.entries(readScenario('apiserver-flag')).filter(([name]) => name.endsWith('.yaml')),
		);
		const listCauses = async evidence => (await replayEvidence(evidence)).report.causes.map(({ cause }) => cause);
		assert.deepEqual(await listCauses({ recording }), ['kubernetes/control-plane-down']);
		assert.deepEqual(await listCauses({ recording, files }), ['config/manifest-refused']);
	}).timeout(60_000);
});
