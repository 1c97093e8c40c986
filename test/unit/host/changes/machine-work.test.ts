import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { workOf } from '../../../../src/host/changes/machine-work.ts';
import { makePki } from '../../../support/pki.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

const succeeds = commands => commands.every(([program, ...args]) => spawnSync(program, args).status === 0);

// The commands are for Linux hosts.
(process.platform === 'linux' ? describe : describe.skip)('The commands of a change', () => {
	it('install the certificate of a CA only if it has signed those of the host', async () => {
		const folder = makeTempDir('authority');
		const [own, other] = await Promise.all(['own', 'other'].map(name => makePki(join(folder, name))));
		const path = join(folder, 'ca.crt');
		const derOf = (file: string) => new X509Certificate(readFileSync(file)).raw.toString('base64');
		const restore = ({ ca }) => {
			const change = { path, der: derOf(ca.cert), signed: [own.client.cert], backup: join(folder, 'backup') };
			return succeeds(workOf({ kind: 'restore-authority', ...change }).commands);
		};
		writeFileSync(path, 'damaged');
		assert.deepEqual([restore(other), readFileSync(path, 'utf8')], [false, 'damaged']);
		assert.deepEqual([restore(own), derOf(path)], [true, derOf(own.ca.cert)]);
		assert.equal(readFileSync(`${path}~`, 'utf8'), 'damaged');
	});

	it('install an earlier certificate only if it matches the key on the host', async () => {
		const folder = makeTempDir('certificate');
		const { client, ca } = await makePki(folder);
		const path = join(folder, 'present.crt');
		const derOf = (file: string) => new X509Certificate(readFileSync(file)).raw.toString('base64');
		const restore = (cert, keyPath) =>
			succeeds(workOf({ kind: 'restore-certificate', path, der: derOf(cert), keyPath, backup: folder }).commands);
		writeFileSync(path, 'damaged');
		assert.deepEqual([restore(ca.cert, client.key), restore(client.cert, join(folder, 'none'))], [false, false]);
		assert.equal(readFileSync(path, 'utf8'), 'damaged');
		assert.deepEqual([restore(client.cert, client.key), derOf(path)], [true, derOf(client.cert)]);
	});

	it('correct each spelling of a kernel parameter in a file, and no other line', () => {
		const path = join(makeTempDir('sysctl'), 'hardening.conf');
		const others = '# net.ipv4.ip_forward=0\nnet.ipv4.ip_forward_use_pmtu = 0\n';
		writeFileSync(path, `${others}net.ipv4.ip_forward = 0\n-net/ipv4/ip_forward=0\n`);
		const change = { name: 'net.ipv4.ip_forward', value: '1', was: '0', wrongFiles: [path] };
		const { commands } = workOf({ kind: 'set-kernel-parameter', ...change });
		assert.ok(succeeds(commands.filter(([program]) => program === 'sed')));
		assert.equal(readFileSync(path, 'utf8'), `${others}net.ipv4.ip_forward = 1\n-net/ipv4/ip_forward=1\n`);
	});
});
