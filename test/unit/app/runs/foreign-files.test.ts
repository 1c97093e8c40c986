import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { foreignFilesAt } from '../../../../src/app/runs/foreign-files.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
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
				assert.deepEqual(await foreignFilesAt(file), {
					files: [{ path: `${file}/${name}`, text: status, writtenAt: 1_000_000, isFound: true }],
					skipped: [],
				});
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

	it('passes over logs, and notices a cut in them', async () => {
		const bytes = pack('status.json', 'large.log');
		const { files } = await foreignFilesAt(write('large.tar', bytes));
		assert.deepEqual(
			files.map(({ path }) => path),
			[join(dir, 'large.tar/status.json')],
		);
		write('cut.tar', bytes.subarray(0, 100_000));
		const { code, stderr } = await runInProcess(['diagnose', '--import', 'cut.tar'], dir);
		assert.equal(code, 2);
		assert.match(stderr, /cut\.tar: the archive is incomplete/);
	});

	it('can contain output that was copied with no-break spaces', async () => {
		write('copied.json', status.replaceAll(' ', '\u00a0'));
		const { stdout } = await runInProcess(['diagnose', '--import', write('copied.tar', pack('copied.json'))], dir);
		assert.match(stdout, /^The database reached its space quota/);
	});

	it('keeps the reason of a failed read', async () => {
		await assert.rejects(foreignFilesAt(join(dir, 'absent.tar')), /ENOENT/);
	});

	it('gives no clean result if output in it is cut off, too large or not readable, nor does a folder', async () => {
		const healthy = JSON.stringify([{ endpoint: 'http://a:2379', health: true, took: '1ms' }]);
		const bad: Record<string, [Uint8Array | string, RegExp | undefined]> = {
			'a.json': [status.slice(0, 300), /a\.json/],
			'b.json.gz': [gzipSync(status.padEnd(65 * 1024 * 1024), { level: 1 }), /b\.json\.gz: larger than 64 MiB/],
			'status.json.gz': [gzipSync(status).subarray(0, 100), /status\.json\.gz: the archive is incomplete/],
			'status.json.xz': [Buffer.from('fd377a585a0000', 'hex'), /status\.json\.xz: the archive is incomplete/],
			'kernel.log.1.gz': [gzipSync(status).subarray(0, 100), undefined],
			'initrd.xz': [Buffer.from('fd377a585a0000', 'hex'), undefined],
		};
		for (const [name, [content, says]] of Object.entries(bad)) {
			const bundle = `with-${name}-in-it`;
			mkdirSync(join(dir, bundle));
			write(`${bundle}/health.json`, healthy);
			write(`${bundle}/${name}`, content);
			for (const path of [bundle, write('bundle', pack(bundle))]) {
				const { code, stdout } = await runInProcess(['diagnose', '--import', path], dir);
				assert.equal(code, says ? 2 : 0, `${name}: ${stdout}`);
				assert.match(stdout.replace(/\s+/g, ' '), says ?? /Imported/);
				assert.equal(stdout.includes('Some files were not read.'), says !== undefined, name);
			}
		}
	});
});
