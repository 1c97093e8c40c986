import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureKubernetes } from '../../../scripts/setup/kubernetes.mjs';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { cluster, file, init, kubelet, kubeletArgs } from '../../unit/config/kubeadm/files.ts';
import { kubeletCases } from '../../unit/config/kubeadm/kubelet-cases.ts';
import { kubeadmOf } from './oracle.ts';
import { runPhases } from './run-phases.ts';

describe('the kubelet with the file and the flags that kubeadm writes @release', function () {
	this.timeout(600_000);
	let root: string;

	before(async () => {
		root = makeTempDir('kubelet');
		copyFileSync((await ensureKubernetes('kubelet', '1.36')).file, join(root, 'kubelet'));
		mkdirSync(join(root, 'sys/fs/cgroup'), { recursive: true });
	});

	after(() => removeTempDir(root));

	/** In its own root and namespaces. It stops right after its validation, because it cannot write a certificate. */
	async function isRefused(fields: readonly string[], flags: Record<string, string>): Promise<boolean> {
		const text = file(init(kubeletArgs(flags)), cluster(), kubelet('failCgroupV1: false', ...fields));
		await runPhases(await kubeadmOf('1.36'), root, text, ['kubelet-start']);
		const written = /"(.*)"/.exec(readFileSync(join(root, 'var/lib/kubelet/kubeadm-flags.env'), 'utf8'))?.[1] ?? '';
		const words = [
			'--config=/var/lib/kubelet/config.yaml',
			'--cert-dir=/kubelet/none',
			...written.split(' ').filter(Boolean),
		];
		const namespaces = ['--user', '--net', '--pid', '--fork', '--kill-child', `--root=${root}`];
		const { stderr } = spawnSync('unshare', [...namespaces, '/kubelet', ...words], {
			encoding: 'utf8',
			timeout: 20_000,
		});
		assert.match(stderr, /failed to validate kubelet configuration|mkdir \/kubelet: not a directory/);
		return stderr.includes('failed to validate kubelet configuration');
	}

	it('refuses exactly the cases that lint reports', async () => {
		for (const [fields, flags, marked] of kubeletCases) {
			assert.equal(await isRefused(fields, flags), marked !== undefined, JSON.stringify([fields, flags]));
		}
	});

	it('does not get an empty enforceNodeAllocatable from kubeadm', async () => {
		assert.equal(await isRefused(['cgroupsPerQOS: false', 'enforceNodeAllocatable: []'], {}), true);
	});
});
