import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { serveBackup, type ServedBackup } from '../../src/backup/node/serve-backup.ts';
import { manifestsOf } from '../../src/backup/node/manifests.ts';
import { openBackup } from '../../src/backup/node/open-backup.ts';
import { findDeletions } from '../../src/backup/node/undelete.ts';
import { backupBytes, beforeDeletion } from '../support/kubernetes-backup.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

for (const minor of ['1.30', '1.36']) {
	describe(`kubectl ${minor} with a backup`, function () {
		this.timeout(120_000);
		const { signal } = new AbortController();
		let folder = '';
		let program = '';
		let served: ServedBackup;

		before(async () => {
			program = (await ensureKubernetes('kubectl', minor)).file;
			folder = makeTempDir('backup-kubectl');
			writeFileSync(join(folder, 'snapshot.db'), backupBytes);
			served = await serveBackup(join(folder, 'snapshot.db'), [String(beforeDeletion)], signal);
			writeFileSync(join(folder, 'config'), served.kubeconfig, { mode: 0o600 });
		});
		after(() => {
			served.close();
			removeTempDir(folder);
		});

		async function kubectl(...args: string[]): Promise<{ stdout: string; stderr: string }> {
			const env = { PATH: process.env['PATH'], HOME: folder, KUBECONFIG: join(folder, 'config') };
			try {
				return await promisify(execFile)(program, args, { env });
			} catch (error) {
				// If the exit code is not 0, the error contains the output.
				return error as { stdout: string; stderr: string };
			}
		}

		it('gets and describes objects', async () => {
			const wide = await kubectl('get', 'deployments,pods', '-n', 'shop-system', '-o', 'wide');
			assert.equal(wide.stderr, '');
			assert.match(wide.stdout, /^deployment\.apps\/billing +2\/2 +2 +2 +3m/m);
			assert.match(wide.stdout, /^pod\/billing-\S+ +1\/1 +Running +0 +3m\S* +10\.244\.0\.\d +cp1/m);
			const described = await kubectl('describe', 'pod', '-n', 'kube-system', 'etcd-cp1');
			assert.match(described.stdout, /^Controlled By: +Node\/cp1$/m);
			assert.match((await kubectl('describe', 'node', 'cp1')).stdout, /Non-terminated Pods: +\(\d+ in total\)/);
			const gone = await kubectl('--context', 'latest', 'get', 'deployments', '-n', 'shop-system');
			assert.match(gone.stderr, /No resources found/);
		});

		it('shows events and the history of a rollout', async () => {
			const events = await kubectl('events', '-n', 'kube-system', '--for', 'pod/coredns-589f44dc88-djwz8');
			assert.match(events.stdout, /Pod\/coredns-589f44dc88-djwz8/, events.stderr);
			const history = await kubectl('rollout', 'history', 'deployment/coredns', '-n', 'kube-system');
			assert.match(history.stdout, /^1 +<none>$/m, history.stderr);
		});

		it('compares a manifest with the stored object', async () => {
			const file = join(folder, 'billing.json');
			const metadata = { name: 'billing', namespace: 'shop-system' };
			writeFileSync(
				file,
				JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: 5 } }),
			);
			const { stdout, stderr } = await kubectl('diff', '-f', file);
			assert.deepEqual(stdout.match(/^[-+] .*/gm), ['-  replicas: 2', '+  replicas: 5'], stderr);
			assert.match((await kubectl('--context', 'latest', 'diff', '-f', file)).stdout, /^\+kind: Deployment$/m);
			assert.match((await kubectl('diff', '--server-side', '-f', file)).stderr, /without --server-side/);
		});

		it('rejects changes with a reason', async () => {
			const backup = await openBackup(join(folder, 'snapshot.db'), signal);
			const deletions = await findDeletions(backup, { all: false }, signal);
			const { yaml } = manifestsOf(deletions, true);
			backup.close();
			writeFileSync(join(folder, 'all.yaml'), yaml);
			const commands = [
				['delete', 'pod', '-n', 'kube-system', 'etcd-cp1'],
				['--context', 'latest', 'create', '-f', join(folder, 'all.yaml')],
				['scale', 'deployment', 'billing', '-n', 'shop-system', '--replicas=0'],
				['cordon', 'cp1'],
			];
			for (const command of commands) {
				const { stderr } = await kubectl(...command);
				assert.match(stderr, /This is a backup\. It can be read but not changed\./, command.join(' '));
			}
		});
	});
}
