import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createReadStream, mkdirSync, readFileSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { foreignFilesAt } from '../../../../src/app/runs/foreign-files.ts';
import { filesOfTar } from '../../../../src/base/node/tar.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('An imported tar archive', () => {
	const status = readFileSync('test/cases/endpoint-status-with-nospace/input/status.json', 'utf8');
	const folder = 'folder'.repeat(16);
	const longName = `${folder}/status.json`;
	let dir: string;

	const write = (name: string, content: string | Uint8Array) => {
		writeFileSync(join(dir, name), content);
		utimesSync(join(dir, name), 1000, 1000);
		return join(dir, name);
	};
	const pack = (...args: string[]) =>
		execFileSync('tar', ['-b', '1', '-cf', '-', ...args], {
			cwd: dir,
			env: { ...process.env, COPYFILE_DISABLE: '1' },
		});
	const names = (file: string, end: number) =>
		Readable.from(filesOfTar(createReadStream(file, { end }), 50_000))
			.map(each => each.name)
			.toArray();

	before(() => {
		dir = makeTempDir('tar');
		mkdirSync(join(dir, folder));
		write('status.json', status);
		write(longName, status);
		write('empty', '');
		write('zeros', Buffer.alloc(2048));
		write('large.log', 'line\n'.repeat(100_000));
		symlinkSync('status.json', join(dir, 'link'));
	});
	after(() => removeTempDir(dir));

	for (const flags of [[], ['--format=pax'], ['--format=ustar'], ['--format=v7']]) {
		it(`is read as written by ${['tar', ...flags].join(' ')}, also compressed`, async () => {
			const [packed, name] = flags.includes('--format=v7') ? ['status.json', 'status.json'] : [folder, longName];
			const bytes = pack(...flags, 'empty', 'link', 'large.log', packed);
			for (const file of [write('whole.tar', bytes), write('whole.tgz', gzipSync(bytes))]) {
				assert.deepEqual(await foreignFilesAt(file), [
					{ path: `${file}/${name}`, text: status, writtenAt: 1_000_000, isFound: true },
				]);
			}
		});
	}

	it('is refused wherever it was cut', async () => {
		const bytes = pack('status.json', 'zeros', folder);
		for (let length = 0; length <= bytes.length - 1024; length += 256) {
			await assert.rejects(foreignFilesAt(write('cut.tar', bytes.subarray(0, length))), /is incomplete/, `${length}`);
		}
		await assert.rejects(foreignFilesAt(write('cut.tgz', gzipSync(bytes).subarray(0, -4))), /is incomplete/);
	});

	it('is refused if a header is damaged', async () => {
		const bytes = pack('status.json', 'zeros');
		bytes.write('x', bytes.lastIndexOf('zeros'));
		await assert.rejects(foreignFilesAt(write('damaged.tar', bytes)), /damaged or not in tar format/);
	});

	it('skips large files, and notices a cut in them', async () => {
		const file = write('large.tar', pack('large.log', 'status.json'));
		assert.deepEqual(await names(file, Infinity), ['status.json']);
		await assert.rejects(names(file, 100_000), /is incomplete/);
	});

	it('keeps the reason of a failed read', async () => {
		await assert.rejects(names(join(dir, 'absent'), Infinity), /ENOENT/);
	});
});
