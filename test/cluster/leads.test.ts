import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTempDir } from '../support/temp-dir.ts';
import { makeFault, onNode, removeFault, untilNodeWorks } from './lab-node.ts';
import { assertLeads, otherSigningKey, saveLeadRecording, unknownFaults } from './lead-faults.ts';
import { shrink } from './node-recordings.ts';
import { diagnoseFrom, reportFrom } from './node-reports.ts';
import { cluster } from './shared-cluster.ts';

async function diagnoseAndRecord(name: string) {
	const file = join(makeTempDir('leads'), 'recording.json');
	const { stdout, stderr } = await diagnoseFrom('ssh', [
		'--format',
		'json',
		'--window',
		'0',
		'--timeout',
		'20s',
		'--record',
		file,
	]);
	assert.notEqual(stdout, '', stderr);
	saveLeadRecording(name, shrink(readFileSync(file, 'utf8')));
	return JSON.parse(stdout);
}

/** The status with which the API server of cp1 answers a token that that of cp3 has signed. */
const tryToken = (): Promise<string> =>
	onNode(
		'cp3',
		`curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(k create token default)" https://10.77.0.11:6443/api`,
	);

describe('The comparison of kubeadm nodes', function () {
	this.timeout(600_000);
	before(async () => {
		await cluster.start();
		await untilNodeWorks('cp3');
	});

	it('names another service account key, and its steps repair it (leads/signing-key)', async () => {
		let isRepaired = false;
		try {
			await makeFault(otherSigningKey);
			assert.equal((await tryToken()).trim(), '401');
			const { summary, causes } = await diagnoseAndRecord(otherSigningKey.name);
			assert.match(summary, otherSigningKey.because);
			const [backUp, copy] = causes[0].steps;
			await onNode('cp3', backUp.commands.join('\n'));
			await onNode('cp3', 'ls backup-*/pki/sa.key && rm -r backup-*');
			for (const path of copy.text.match(/\/etc\/\S+\.(?:key|pub)/g)) {
				await onNode('cp3', `echo ${(await onNode('cp1', `base64 -w0 ${path}`)).trim()} | base64 -d >${path}`);
			}
			await onNode('cp3', 'off; systemctl start kubelet');
			await untilNodeWorks('cp3');
			isRepaired = (await tryToken()).trim() === '200';
			assert.ok(isRepaired);
			assert.ok((await reportFrom('ssh')).causes.every(({ cause }) => cause !== 'host/shared-key-differs'));
		} finally {
			await removeFault(otherSigningKey, isRepaired);
		}
	});

	for (const fault of unknownFaults) {
		it(`gives three leads for ${fault.title} (leads/${fault.name})`, async () => {
			try {
				await makeFault(fault);
				const { leads } = await diagnoseAndRecord(fault.name);
				assertLeads(fault, leads);
				const line = Number.parseInt(await onNode('cp3', `grep -n -m1 ${fault.at[1]} ${fault.at[0]}`));
				assert.equal(leads[1].items[0].location.line, line);
			} finally {
				await removeFault(fault, false);
			}
		});
	}
});
