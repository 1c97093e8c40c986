import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLintFiles } from '../../../src/config/lint/lint-files.ts';
import { readWorkspace } from '../../../src/config/node/workspace.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const { signal } = new AbortController();

describe('readWorkspace', () => {
	let folder: string;
	beforeEach(() => (folder = makeTempDir('workspace')));
	afterEach(() => removeTempDir(folder));

	it('reads regular files of a folder and reports skipped ones', async () => {
		const files = join(folder, 'files');
		mkdirSync(files);
		writeFileSync(join(folder, 'secret.yaml'), 'a: 1');
		writeFileSync(join(files, 'etcd.yaml'), 'etcd: 1');
		writeFileSync(join(files, 'large.yaml'), ' '.repeat(1024 * 1024 + 1));
		execFileSync('mkfifo', [join(files, 'pipe.yaml')]);
		symlinkSync('/dev/zero', join(files, 'device.yaml'));
		symlinkSync('../secret.yaml', join(files, 'secret.yaml'));
		symlinkSync('etcd.yaml', join(files, 'link.yaml'));
		const found = await readWorkspace([files], signal);
		const read = found.files.filter(({ text }) => text !== '');
		const skipped = [
			...found.skipped,
			...found.files.flatMap(({ path, whyNotRead }) => (whyNotRead ? `${path}: ${whyNotRead}` : [])),
		];
		assert.deepEqual(
			read.map(({ path }) => path),
			[join(files, 'etcd.yaml'), join(files, 'link.yaml')],
		);
		assert.equal(skipped.length, 4);
		for (const reason of [/device.*outside/, /large.*larger than 1 MiB/, /pipe.*not a regular/, /secret.*outside/]) {
			assert.equal(skipped.filter(each => reason.test(each)).length, 1, `${reason}`);
		}
	});

	it('reads a file of a folder that only its path makes relevant', async () => {
		const path = join(folder, 'rancher', 'k3s', 'config.yaml');
		mkdirSync(join(path, '..'), { recursive: true });
		writeFileSync(path, 'debug: true\n');
		assert.deepEqual((await readWorkspace([folder], signal)).files, [{ path, text: 'debug: true\n' }]);
	});

	it('finds a configuration of any name for lint, but no backup, and the patches beside a named file', async () => {
		const text = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches:\n  directory: /etc/patches\n';
		mkdirSync(join(folder, 'patches'));
		for (const name of ['config', 'k.yaml.bak', 'k.yaml~']) writeFileSync(join(folder, name), text);
		for (const name of ['notes', 'patches/etcd.yaml']) writeFileSync(join(folder, name), 'spec: {}');
		for (const named of [folder, join(folder, 'config')]) {
			const { files } = await readLintFiles([named], signal);
			assert.deepEqual(files.map(({ path }) => path).sort(), [
				join(folder, 'config'),
				join(folder, 'patches/etcd.yaml'),
			]);
		}
	});

	it('reads files given by the user, also through a link, and throws if it cannot', async () => {
		writeFileSync(join(folder, 'target'), 'a: 1');
		symlinkSync('target', join(folder, 'link'));
		const { files } = await readWorkspace([join(folder, 'link')], signal);
		assert.equal(files[0]?.text, 'a: 1');
		await assert.rejects(readWorkspace(['/dev/zero'], signal), /larger than 1 MiB/);
	});
});
