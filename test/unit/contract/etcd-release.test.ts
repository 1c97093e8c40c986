import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { downloadEtcd } from '../../../scripts/setup/etcd-release.mjs';
import { makeTempDir } from '../../support/temp-dir.ts';

describe('The download of etcd, from a double of the release server', () => {
	const files = new Map();
	const server = createServer(({ url }, response) =>
		response.writeHead(files.has(url) ? 200 : 404).end(files.get(url)),
	);
	const download = (arch, into) =>
		downloadEtcd('3.6.16', into, { releases: `http://127.0.0.1:${server.address().port}`, platform: 'linux', arch });

	before(async () => {
		const cwd = makeTempDir('release');
		mkdirSync(join(cwd, 'release'));
		writeFileSync(join(cwd, 'release', 'etcd'), 'program');
		const archive = execFileSync('tar', ['-czf', '-', 'release'], { cwd });
		const sum = createHash('sha256').update(archive).digest('hex');
		const names = ['amd64', 'arm64', 's390x'].map(arch => `etcd-v3.6.16-linux-${arch}.tar.gz`);
		for (const name of names) files.set(`/v3.6.16/${name}`, name.includes('s390x') ? archive.subarray(0, 50) : archive);
		files.set('/v3.6.16/SHA256SUMS', names.map(name => `${sum}  ${name}\n`).join(''));
		await once(server.listen(0, '127.0.0.1'), 'listening');
	});
	after(() => server.close());

	it('unpacks an archive with the published checksum', async () => {
		const into = makeTempDir('etcd');
		await download('arm64', into);
		assert.deepEqual(readdirSync(into), ['etcd']);
	});

	for (const [name, arch, message] of [
		['is cut off', 's390x', /has the checksum/],
		['has the published checksum, but not the pinned one', 'x64', /instead of c8c0d96d/],
		['has no checksum', 'riscv64', /no checksum/],
	]) {
		it(`refuses an archive that ${name}`, async () => {
			const into = makeTempDir('etcd');
			await assert.rejects(download(arch, into), message);
			assert.deepEqual(readdirSync(into), []);
		});
	}
});
