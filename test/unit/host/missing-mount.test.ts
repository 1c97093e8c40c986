import assert from 'node:assert/strict';
import { readData } from '../../../src/host/data-directory.ts';

const database = { 'file snap/db': '4096' };
const unit = { mounted: '/\n', 'mountunit var-lib-etcd.mount': ' /var/lib/etcd\n' };

function problemWith(answers: Readonly<Record<string, string>>): string | undefined {
	const lines = Object.entries(answers).map(([name, text]) => `${name}\t${btoa(text)}`);
	return readData(lines.join('\n'), { dataDir: '/var/lib/etcd' }).problem;
}

describe('A data directory with a mount unit', () => {
	const missing = '/var/lib/etcd has the mount unit var-lib-etcd.mount, but is not mounted.';

	it('is not known while an enabled unit is not mounted', () => {
		assert.equal(problemWith({ ...unit, ...database, enabledmounts: 'var-lib-etcd.mount\n' }), missing);
		assert.equal(problemWith({ ...unit, ...database, enabledmounts: 'var-lib-etcd.automount\n' }), missing);
	});

	it('is doubted for a disabled unit only if it is empty', () => {
		assert.equal(problemWith(unit), missing);
		assert.equal(problemWith({ ...unit, ...database }), undefined);
	});

	it('is read if the disk is mounted, or the unit is for another folder', () => {
		assert.equal(problemWith({ ...unit, mounted: '/\n/var/lib/etcd\n' }), undefined);
		assert.equal(problemWith({ mounted: '/\n', 'mountunit var-lib-etcd2.mount': '/var/lib/etcd2\n' }), undefined);
	});
});
