import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isBackedUp } from '../../../src/host/renewal-scripts.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The backup before a renewal', () => {
	it('fits until a certificate changes, also if its folder is a link, as with Kubespray', () => {
		const root = makeTempDir('renewal');
		const [folder, archive] = [join(root, 'etc/kubernetes/ssl'), join(root, 'backup.tar')];
		mkdirSync(folder, { recursive: true });
		symlinkSync('ssl', join(root, 'etc/kubernetes/pki'));
		writeFileSync(join(folder, 'ca.crt'), 'old');
		execFileSync('tar', ['-C', root, '-chf', archive, 'etc/kubernetes/ssl', 'etc/kubernetes/pki']);
		const compare = (): unknown[] => {
			const { status, stdout } = spawnSync('sh', ['-c', isBackedUp, 'sh', archive, root, '/etc/kubernetes/pki'], {
				encoding: 'utf8',
			});
			return [status, stdout];
		};
		assert.deepEqual(compare(), [0, '']);
		writeFileSync(join(folder, 'ca.crt'), 'new');
		assert.deepEqual(compare(), [1, '/etc/kubernetes/pki/ca.crt\n']);
		assert.deepEqual(readdirSync(root).toSorted(), ['backup.tar', 'etc']);
		removeTempDir(root);
	});
});
