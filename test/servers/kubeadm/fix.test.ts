import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { etcdBinaries } from '../../support/etcd-binaries.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';
import { kubeadmOf } from './oracle.ts';
import { validate } from './validate.ts';

describe('A file after lint --fix', function () {
	this.timeout(60_000);

	it('gives etcd the same data directory', async () => {
		const folder = makeTempDir('fix');
		const { etcd } = await etcdBinaries('3.6');
		// etcd logs its configuration, and exits because its socket is in a folder that does not exist.
		const peer = 'listen-peer-urls: unix:///missing/peer:0\nlisten-client-urls: unix:///missing/client:0';
		writeFileSync(
			join(folder, 'etcd.yaml'),
			`name: a\ndata-dir: first\n${peer}\nquota-backend-bytes: 2147483648\ndata-dir: last\n`,
		);
		const dataDir = () => {
			const { stderr } = spawnSync(etcd, ['--config-file=etcd.yaml'], {
				cwd: folder,
				encoding: 'utf8',
				timeout: 20_000,
			});
			return /"data-dir":"(\w+)"/.exec(stderr)?.[1] ?? stderr;
		};
		assert.equal(dataDir(), 'last');
		assert.match((await runInProcess(['lint', '--fix', 'etcd.yaml'], folder)).stderr, /1 fixed/);
		assert.equal(dataDir(), 'last');
	});

	it('is still read by kubeadm 1.30, alone or beside two patch releases', async () => {
		const folder = makeTempDir('fix');
		cpSync(new URL('../../cases/join-beside-two-patch-releases/input', import.meta.url), folder, { recursive: true });
		for (const path of ['.', 'join.yaml']) {
			await runInProcess(['lint', '--fix', '--migrate', path], folder);
			const { accepts, output } = await validate(await kubeadmOf('1.30'), join(folder, 'join.yaml'));
			assert.ok(accepts, output);
		}
	});
});
