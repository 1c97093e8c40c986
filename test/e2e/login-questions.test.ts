import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { notification, openView, pointInMenu, rowOf, startWindow, withoutTimedChecks } from './workbench.ts';

describe('A login with an unknown host key and a sudo password @release', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: StaticPodCluster;
	let window: BrowserWindow;
	const onHost = (script: string) => cluster.hosts.run('cp-1', script);
	const setPassword = (text: string) => onHost(`usermod -p "$(openssl passwd -6 ${text})" ops`);
	const passwordBox = () => window.page.locator('.quick-input-box input[type=password]');
	/** sudo logs each shell that it starts. */
	const countShells = async () => Number(await onHost('grep -c "ops : .*COMMAND=.*sh -c" /run/sudo.log || true'));

	async function checkNodes(): Promise<void> {
		await pointInMenu(window, rowOf(window, /^prod/), 'Check the Nodes');
		await window.page.keyboard.press('Enter');
		await window.page.locator('.quick-input-box input').fill('nodes.json');
		await window.page.locator('.quick-input-message', { hasText: 'only reads' }).waitFor();
		await window.page.keyboard.press('Enter');
	}

	async function awaitShells(count: number): Promise<void> {
		while ((await countShells()) < count) await window.page.waitForTimeout(300);
		await window.page.locator('.notification-list-item', { hasText: 'Checking' }).waitFor({ state: 'detached' });
	}

	before(async () => {
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'infra');
		mkdirSync(workspace);
		mkdirSync(join(dir, 'quorum'));
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		await setPassword('first');
		await onHost(
			`sed -i s/NOPASSWD:// /etc/sudoers; echo 'Defaults logfile=/run/sudo.log, loglinelen=0' >>/etc/sudoers`,
		);
		const config = join(dir, 'ssh_config');
		writeFileSync(config, `UserKnownHostsFile ${dir}/known_hosts\n${readFileSync(cluster.hosts.configFile, 'utf8')}`);
		writeFileSync(join(workspace, 'nodes.json'), JSON.stringify([{ host: 'cp-1', ssh_config: config }]));
		const connection = { name: 'prod', endpoints: [cluster.member('cp-1').clientUrl] };
		writeFileSync(join(dir, 'quorum', 'connections.json'), JSON.stringify([connection]));
		const settings = { 'quorum.metricsWindow': '0', 'quorum.timeout': '20s', ...withoutTimedChecks };
		window = await startWindow({ workspace, settings, env: { XDG_CONFIG_HOME: dir } });
		await openView(window);
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('asks for both, and offers to save the password', async () => {
		await checkNodes();
		const dialog = window.page.locator('.monaco-dialog-box', { hasText: 'SHA256:' });
		await dialog.waitFor();
		await window.screenshot('login-host-key');
		await dialog.getByRole('button', { name: 'Trust Key' }).click();
		await passwordBox().fill('first');
		await window.screenshot('login-sudo-password');
		await passwordBox().press('Enter');
		await (await notification(window, 'sudo password')).getByRole('button', { name: 'Save Password' }).click();
		await awaitShells(1);
		assert.match(readFileSync(join(dir, 'known_hosts'), 'utf8'), /ssh-ed25519/);
	});

	it('asks nothing the next time', async () => {
		await checkNodes();
		await awaitShells(2);
	});

	it('forgets the saved password after a refusal, and asks again', async () => {
		await setPassword('second');
		await checkNodes();
		await window.page.locator('.notification-list-item', { hasText: 'Checking' }).waitFor();
		await awaitShells(2);
		await checkNodes();
		await passwordBox().fill('second');
		await passwordBox().press('Enter');
		await awaitShells(3);
	});
});
