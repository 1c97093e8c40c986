import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';
import { certain, changed, doubtful } from '../../unit/config/lint/scripts.ts';
import { kubeadmOf } from './oracle.ts';
import { migrate } from './validate.ts';

/** What kubeadm makes of the file that a script writes, without its random token and the order of arguments. */
async function settingsFrom(script: string, kubeadm: string): Promise<string[]> {
	const folder = makeTempDir('script');
	execFileSync('sh', ['-c', script], { cwd: folder, timeout: 10_000 });
	const { text } = await migrate(kubeadm, join(folder, 'k.yaml'));
	return text
		.replace(/(- name: .*)\n +(value: .*)/g, '$1 $2')
		.split('\n')
		.filter(line => !/token: |controlPlaneComponentHealthCheck/.test(line))
		.sort();
}

describe('A script after lint --fix and --migrate', function () {
	this.timeout(120_000);

	it('gives kubeadm the same settings as before', async () => {
		const scripts = [certain, changed, doubtful].flatMap(each => Object.entries(each));
		const kubeadm = await kubeadmOf('1.36');
		let migrated = 0;
		for (const [name, before] of scripts.filter(([path]) => path.endsWith('.sh'))) {
			const folder = makeTempDir('script');
			writeFileSync(join(folder, name), before);
			await runInProcess(['lint', '--fix', '--migrate', name], folder);
			const after = readFileSync(join(folder, name), 'utf8');
			if (after !== before) {
				assert.deepEqual(await settingsFrom(after, kubeadm), await settingsFrom(before, kubeadm), after);
				migrated++;
			}
		}
		assert.equal(migrated, Object.keys(certain).filter(path => path.endsWith('.sh')).length);
	});
});
