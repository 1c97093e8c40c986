import { createHash } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './exec.mjs';

/** SHA-256 by archive. Archives that are not listed are compared with the file SHA256SUMS of their release. */
const checksums = {
	'etcd-v3.6.16-linux-amd64.tar.gz': 'c8c0d96d8292ef085deabbf735e9561d3d396768e4d606df005aa25964f21911',
};

const timeoutMs = 180_000;

/** Unpacks the release of etcd for a system into a folder. Unpacks nothing if its checksum differs. */
export async function downloadEtcd(version, into, options = {}) {
	const {
		releases = 'https://github.com/etcd-io/etcd/releases/download',
		platform = process.platform,
		arch = process.arch,
	} = options;
	const system = `${platform === 'win32' ? 'windows' : platform}-${arch === 'x64' ? 'amd64' : arch}`;
	const name = `etcd-v${version}-${system}.${platform === 'linux' ? 'tar.gz' : 'zip'}`;
	const release = `${releases}/v${version}`;
	const expected = checksums[name] ?? (await downloadChecksum(release, name));
	const bytes = await download(`${release}/${name}`);
	const actual = createHash('sha256').update(bytes).digest('hex');
	if (actual !== expected) throw new Error(`${name} has the checksum ${actual} instead of ${expected}.`);
	writeFileSync(join(into, name), bytes);
	// The tar of macOS and Windows also reads zip.
	await run('tar', ['-xf', name, '--strip-components=1', '--no-same-owner'], { cwd: into });
	rmSync(join(into, name));
}

async function downloadChecksum(release, name) {
	const lines = String(await download(`${release}/SHA256SUMS`)).split('\n');
	const found = lines.map(line => line.split(/[\s*]+/)).find(([, file]) => file === name);
	if (found === undefined) throw new Error(`The release has no checksum for ${name}.`);
	return found[0];
}

async function download(url) {
	try {
		const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) });
		if (!response.ok) throw new Error(`status ${response.status}`);
		return Buffer.from(await response.arrayBuffer());
	} catch (error) {
		throw new Error(`Cannot download ${url}: ${(error.cause ?? error).message}`, { cause: error });
	}
}
