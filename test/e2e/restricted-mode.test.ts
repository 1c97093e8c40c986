import assert from 'node:assert/strict';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { notification, startWindow } from './workbench.ts';

describe('A window with an untrusted workspace', function () {
	this.timeout(120_000);
	let dir: string;
	let window: BrowserWindow;
	const started = () => join(dir, 'program-was-started');

	before(async () => {
		dir = makeTempDir('e2e-restricted');
		const workspace = join(dir, 'cloned');
		mkdirSync(workspace);
		const write = (name: string, text: string) => writeFileSync(join(workspace, name), text);
		const sshConfig = join(workspace, 'ssh.conf');
		write('ssh.conf', `Host *\n  ProxyCommand touch ${started()}\n`);
		write('hosts.json', JSON.stringify([{ host: '10.0.0.1', name: 'cp-1', ssh_config: sshConfig }]));
		write('kubeadm.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterNam: a\n');
		const cluster = { server: 'https://127.0.0.1:1' };
		const user = { exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'touch', args: [started()] } };
		write(
			'kubeconfig',
			JSON.stringify({
				clusters: [{ name: 'theirs', cluster }],
				users: [{ name: 'theirs', user }],
				contexts: [{ name: 'theirs', context: { cluster: 'theirs', user: 'theirs' } }],
			}),
		);
		window = await startWindow(
			{
				workspace,
				isTrusted: false,
				settings: { 'git.enabled': false },
				env: { KUBECONFIG: join(workspace, 'kubeconfig'), XDG_CONFIG_HOME: join(dir, 'config') },
			},
			{},
		);
		await window.page.locator('.statusbar', { hasText: 'Restricted Mode' }).waitFor();
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	it('does not use the hosts and the SSH configuration of the workspace', async () => {
		await window.runCommand('Quorum: Recover from Quorum Loss…');
		await notification(window, 'Trust this workspace');
		assert.ok(!existsSync(started()));
	});

	it('lints the workspace', async () => {
		await window.runCommand('Quorum: Lint Workspace');
		await window.page.locator('.markers-panel', { hasText: 'clusterNam' }).waitFor();
		await notification(window, /Lint Workspace: \d+ errors?/);
		await window.screenshot('lint-workspace');
		assert.ok(!existsSync(started()));
	});

	it('does not use the kubeconfig of the workspace', async () => {
		await window.runCommand('Quorum: Diagnose etcd');
		await window.page.getByPlaceholder('is not used because this workspace is not trusted').waitFor();
		assert.ok(!existsSync(started()));
	});
});
