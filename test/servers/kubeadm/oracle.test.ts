import assert from 'node:assert/strict';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { casesFor } from './cases.ts';
import { mutationsOf } from './mutations.ts';
import { basesFor, differences, type Minor } from './oracle.ts';

describe('lint compared to kubeadm', function () {
	this.timeout(600_000);
	let folder: string;

	before(() => {
		folder = makeTempDir('kubeadm');
	});

	after(() => removeTempDir(folder));

	for (const minor of ['1.30', '1.36', '1.37', '1.38'] satisfies Minor[]) {
		it(`reports the same lines as kubeadm ${minor} in handwritten files${minor === '1.30' ? ' @release' : ''}`, async () => {
			const found = await differences(minor, casesFor(minor), folder);
			assert.equal(found.length, 0, found.join('\n---\n'));
		});

		it(`reports the same lines as kubeadm ${minor} in randomly changed files @release`, async () => {
			const bases = basesFor(minor);
			assert.ok(bases.length >= 3);
			const found = await differences(minor, [...mutationsOf(bases, 20, 150)], folder);
			assert.equal(found.length, 0, found.join('\n---\n'));
		});
	}
});
