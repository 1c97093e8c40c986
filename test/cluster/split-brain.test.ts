import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { makeTempDir } from '../support/temp-dir.ts';
import { installQuorum, onNode } from './lab-node.ts';
import { shrink } from './node-recordings.ts';
import { diagnoseFrom, recordOnNode, reportFrom, type NodeReport } from './node-reports.ts';
import { restoreAlone, undoRestore } from './restored-alone.ts';
import { cluster } from './shared-cluster.ts';

const archive = join(import.meta.dirname, '..', 'recordings', 'lab', 'split-brain.json.br');
const options = ['--window', '0', '--timeout', '15s', '--format', 'json'];

describe('A snapshot that was restored on only one node', function () {
	this.timeout(400_000);
	before(async () => {
		await cluster.start();
		await installQuorum('cp3');
	});

	it('is a split brain from both sides, and the first step ends it (node/split-brain)', async () => {
		try {
			await restoreAlone();
			const file = join(makeTempDir('split'), 'recording.json');
			const local = await recordOnNode(...options);
			const remote = await diagnoseFrom('ssh', [...options, '--record', file]);
			const recordings = { node: shrink(local.recording), ssh: shrink(readFileSync(file, 'utf8')) };
			const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
			writeFileSync(archive, brotliCompressSync(JSON.stringify(recordings), { params }));

			const reports: NodeReport[] = [local, remote].map(({ stdout }) => JSON.parse(stdout));
			for (const { summary } of reports) {
				assert.match(summary, /The API server on cp3 serves and accepts other data than cp1 and cp2/);
			}
			const [stop] = reports[0]?.causes[0]?.steps ?? [];
			assert.equal(stop?.host, 'cp3');
			await onNode('cp3', `${stop.commands?.join('\n')}\nwithin 60 '! k get --raw /readyz'`);
			await onNode('cp1', 'k get --raw /readyz');

			// The missing manifest must not lead to advice that starts the API server before the last step.
			const { causes, summary } = await reportFrom('node');
			assert.equal(causes[0]?.cause, 'kubernetes/split-brain', summary);
			const steps = causes.flatMap((cause, index) => (index === 0 ? cause.steps.slice(0, -1) : cause.steps));
			assert.doesNotMatch(JSON.stringify(steps), /kube-apiserver|kubeadm reset/);
		} finally {
			await undoRestore();
		}
	});
});
