import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
	backUp,
	canMove,
	clearMember,
	isBackedUp,
	place,
	staysOnDisk,
} from '../../../src/operations/recovery/data-scripts.ts';
import type { HostScript } from '../../../src/operations/recovery/host-script.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

function run({ argv: [program = '', ...args] }: HostScript) {
	const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8' });
	return `${status} ${stdout}${stderr}`.trim();
}

/** A data directory with a space in its name, after `change`. */
function memberAfter(change: string) {
	const root = makeTempDir('member');
	const shell = (script: string) => execFileSync('sh', ['-ec', script], { cwd: root, encoding: 'utf8' }).trim();
	shell(`mkdir -p 'a b/member/snap' 'a b/member/wal'; echo db >'a b/member/snap/db'; echo log >'a b/member/wal/0.wal'`);
	shell(change);
	return { root, shell, dataDir: `${root}/a b`, wal: { dir: `${root}/fast`, kept: `${root}/fast.old` } };
}

describe('The files of a member', () => {
	for (const linked of ['member', 'member/wal']) {
		it(`are copied if ${linked} is a link to another disk`, () => {
			const { root, shell, dataDir } = memberAfter(`mv 'a b/${linked}' fast; ln -s "$PWD/fast" 'a b/${linked}'`);
			assert.equal(run(backUp({ dataDir }, `${root}/copy`)), '0');
			assert.equal(shell('rm -r fast; cat copy/member/snap/db copy/member/wal/0.wal'), 'db\nlog');
			assert.equal(run(isBackedUp(`${root}/copy`)), '0');
			shell('echo other >copy/member/wal/0.wal');
			assert.match(run(isBackedUp(`${root}/copy`)), /^1/);
		});
	}

	it('are copied, moved aside and replaced with their separate WAL', () => {
		const member = memberAfter(`cp -r 'a b' restored; echo new >restored/member/wal/0.wal; mv 'a b/member/wal' fast`);
		const { root, shell } = member;
		const scripts = [
			backUp(member, `${root}/copy`),
			clearMember(member, `${root}/kept`),
			place(member, `${root}/restored`),
		];
		assert.deepEqual(scripts.map(run), ['0', '0', '0']);
		assert.equal(shell(`cat copy/fast/0.wal fast.old/0.wal fast/0.wal; ls 'a b/member'`), 'log\nlog\nnew\nsnap');
	});

	it('are not replaced if a link leads to another disk', () => {
		const { dataDir, shell } = memberAfter(`mv 'a b/member/wal' fast; ln -s "$PWD/fast" 'a b/member/wal'`);
		assert.equal(run(staysOnDisk({ dataDir })), '0');
		shell(`ln -sfn /proc 'a b/member/wal'`);
		assert.equal(run(staysOnDisk({ dataDir })), `1 ${dataDir}/member/wal`);
	});

	it('cannot be moved aside if their folder is a mount point', () => {
		const member = memberAfter('mkdir fast');
		assert.equal(run(canMove(member)), '0');
		assert.equal(run(canMove({ ...member, wal: { dir: '/proc', kept: '' } })), '1 /proc');
	});
});
