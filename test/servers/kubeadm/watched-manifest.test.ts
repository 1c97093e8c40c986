import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ensureKubernetes } from '../../../scripts/setup/kubernetes.mjs';
import { findWatchedFiles } from '../../../src/host/node/watched-manifests.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const settings = (path: string): string =>
	`apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nfailCgroupV1: false\nstaticPodPath: ${path}\n`;

describe('The files that a real kubelet watches @release', function () {
	this.timeout(60_000);

	for (const [name, dropIn] of [
		['its configuration', undefined],
		['a drop-in', 'other'],
	]) {
		it(`are in the folder that it logs, for a relative path in ${name}`, async () => {
			const folder = makeTempDir('kubelet');
			const candidates = ['pods', 'other', 'etc/pods', 'etc/other', 'etc/conf.d/other'].map(each => join(folder, each));
			for (const candidate of candidates) {
				mkdirSync(candidate, { recursive: true });
				writeFileSync(join(candidate, 'etcd.yaml'), '');
			}
			writeFileSync(join(folder, 'etc/config.yaml'), settings('pods'));
			if (dropIn !== undefined) {
				writeFileSync(join(folder, 'etc/conf.d/10.conf'), settings(dropIn));
			}
			// The kubelet reads its settings, and then waits for this lock, so it changes nothing on the machine.
			const lock = spawn('flock', ['lock', '-c', 'echo locked; cat'], { cwd: folder });
			await once(lock.stdout, 'data');
			const flags = ['--config=etc/config.yaml', '--config-dir=etc/conf.d', '--lock-file=lock', '-v=5'];
			const { file } = await ensureKubernetes('kubelet', '1.36');
			const kubelet = spawn(file, [...flags, `--cert-dir=${folder}`, `--root-dir=${folder}`], { cwd: folder });
			const exited = once(kubelet, 'exit');
			try {
				let log = '';
				for await (const chunk of kubelet.stderr.iterator({ destroyOnReturn: false })) {
					log += String(chunk);
					if (log.includes('Acquiring file lock')) {
						break;
					}
				}
				const logged = /staticPodPath\\?":\s*\\?"([^"\\]+)/i.exec(log)?.[1] ?? assert.fail(log);
				const watched = await findWatchedFiles();
				assert.deepEqual(
					await Promise.all(candidates.map(each => watched.has(join(each, 'etcd.yaml')))),
					candidates.map(each => each === resolve(folder, logged)),
				);
			} finally {
				kubelet.kill('SIGKILL');
				await exited;
				lock.stdin.end();
			}
		});
	}
});
