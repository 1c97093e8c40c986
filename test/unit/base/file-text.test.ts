import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { decodeFile, textOfFile } from '../../../src/base/file-text.ts';
import { linesIn } from '../../../src/base/node/text-lines.ts';
import { readPem } from '../../../src/net/pem-file.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const encodings: Record<string, (text: string) => Buffer> = {
	'UTF-8': text => Buffer.from(text),
	'UTF-8 with a mark': text => Buffer.from(`\uFEFF${text}`),
	'UTF-16LE': text => Buffer.from(text, 'utf16le'),
	'UTF-16LE with a mark': text => Buffer.from(`\uFEFF${text}`, 'utf16le'),
	'UTF-16BE': text => Buffer.from(text, 'utf16le').swap16(),
	'UTF-16BE with a mark': text => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
	'Latin-1': text => Buffer.from(text, 'latin1'),
};
const forms = Object.entries(encodings).flatMap(([name, encode]) =>
	['\n', '\r\n', '\r', '\r\r\n'].map(end => ({
		name: `${name}, ${JSON.stringify(end)}`,
		saved: (text: string) => encode(text.replaceAll('\n', end)),
	})),
);

const linesOf = async (...chunks: Uint8Array[]) => (await Array.fromAsync(linesIn(Readable.from(chunks)))).flat();

describe('The text of a file', () => {
	const text = '# Größe für München\nname: a\n\nsize: 1\n';

	it('has a very long line only up to its limit, and the lines around it whole', async () => {
		for (const end of ['\n', '\r\n', '\r']) {
			const lines = await linesOf(Buffer.from(['a'.repeat(5_000_000), 'b'.repeat(100_000), 'c'].join(end)));
			assert.deepEqual(
				lines.map(({ length }) => length),
				[1024 * 1024 + 32 * 1024, 100_000, 1],
			);
		}
	});

	it('is the same in each encoding and with each line end, as a whole and as a stream', async () => {
		for (const { name, saved } of forms) {
			const bytes = saved(text);
			assert.equal(textOfFile(bytes), text, name);
			assert.deepEqual(await linesOf(bytes.subarray(0, 49), bytes.subarray(49)), text.split('\n').slice(0, -1), name);
		}
	});

	it('can be in GBK, also with a second byte that is a backslash in ASCII', () => {
		assert.equal(textOfFile(Buffer.from('22bfd8d6c6c6bdc3e6bddab5e3955c22', 'hex')), '"控制平面节点昞"');
	});

	it('can be in GBK with a few Chinese characters among much ASCII', () => {
		const rest = '\napiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n'.repeat(50);
		const bytes = Buffer.concat([Buffer.from('2320bfd8d6c6c6bdc3e6', 'hex'), Buffer.from(rest)]);
		assert.equal(textOfFile(bytes), `# 控制平面${rest}`);
	});

	it('stays UTF-8 with the zeros that a crash leaves in a log', () => {
		const lines = 'I1220 10:00:00.200000 811 server.go:147] took 512µs\n'.repeat(50);
		const log = `${lines}${'\0'.repeat(512)}${lines}`;
		assert.equal(textOfFile(Buffer.from(log)), log);
	});

	it('stays UTF-8 with a damaged byte', () => {
		assert.equal(textOfFile(Buffer.concat([Buffer.from('控制平面 '), Buffer.of(0xff, 0x20)])), '控制平面 \uFFFD ');
	});

	it('keeps a progress bar on one line of a log', async () => {
		assert.deepEqual(await linesOf(Buffer.from('10 %\r90 %\ndone\n')), ['10 %\r90 %', 'done']);
	});

	it('is written again with the same bytes', async () => {
		const byte = fc.oneof(fc.constantFrom(0, 10, 13, 13, 0x61, 0xfe, 0xff), fc.nat(255));
		await fc.assert(
			fc.property(fc.array(byte, { maxLength: 40, size: 'max' }), bytes => {
				const file = decodeFile(Uint8Array.from(bytes));
				assert.deepEqual([...file.encode(file.text)], bytes);
			}),
			{ seed: 24, numRuns: 3000 },
		);
	});

	it('is fixed by lint in each form, and keeps all other bytes', async () => {
		const folder = makeTempDir('text');
		const config = (subnets: string) =>
			`# München\napiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nnetworking:\n  podSubnet: "${subnets}"\n`;
		for (const { name, saved } of forms) {
			writeFileSync(join(folder, 'a.yaml'), saved(config('10.244.0.0/16, fd00::/56')));
			await runInProcess(['lint', '--fix', 'a.yaml'], folder);
			assert.deepEqual(readFileSync(join(folder, 'a.yaml')), saved(config('10.244.0.0/16,fd00::/56')), name);
		}
	});

	it('of a certificate reaches OpenSSL as plain PEM', async () => {
		const [path, pem] = [join(makeTempDir('text'), 'ca.crt'), '-----BEGIN CERTIFICATE-----\nAAAA\n'];
		for (const { name, saved } of forms) {
			writeFileSync(path, saved(pem));
			assert.equal(String(await readPem(path)), pem, name);
		}
	});
});
