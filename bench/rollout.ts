import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { bootNodes, installCluster, type Cluster } from '../test/drills/kubeadm/cluster.ts';
import { openWorkstation } from '../test/drills/kubeadm/workstation.ts';
import { Machines } from '../test/drills/machines.ts';
import { findQuorum } from '../test/drills/quorum.ts';
import { buttonOfPlan, planOf, pressInPlan } from '../test/e2e/plan.ts';
import { chooseEditConfiguration, pressRollOut, saveUntil, waitForHostsQuestion } from '../test/e2e/rollout.ts';
import { openView, waitForLens, webviewOf } from '../test/e2e/workbench.ts';
import type { BrowserWindow } from '../test/support/browser-window.ts';
import { sized } from './size.ts';

/** Times a rollout on a control plane and a worker, for some changed settings and for ten times as many. Needs root. */
const counts = [5, 50].slice(0, sized(2, 1));

/** Gives the scheduler this many variables. Each `value` is another change. */
async function writeSettings(cluster: Cluster, file: string, count: number, value: string): Promise<void> {
	const { data } = await cluster.read('/api/v1/namespaces/kube-system/configmaps/kubeadm-config');
	const config = parse(data.ClusterConfiguration);
	const extraEnvs = Array.from({ length: count }, (_, index) => ({ name: `SETTING_${index}`, value }));
	// The scheduler comes first, so that an editor shows it without scrolling.
	const { scheduler: _scheduler, ...others } = config;
	writeFileSync(file, stringify({ scheduler: { extraEnvs }, ...others }));
}

async function time(work: () => Promise<unknown>): Promise<string> {
	const started = performance.now();
	await work();
	return `${((performance.now() - started) / 1000).toFixed(1)} s`;
}

async function measureCommandLine(cluster: Cluster): Promise<void> {
	const { machines } = cluster;
	const { metadata } = await cluster.read('/api/v1/namespaces/kube-system');
	const file = join(machines.dir, 'kubeadm.yaml');
	const access = `--timeout=20s --ssh-config=${machines.sshConfig} --ssh cp-1 worker-1`;
	const apply = async (flags: string, expected: RegExp): Promise<void> => {
		const command = `XDG_STATE_HOME=${machines.dir} ${findQuorum()} apply ${file} ${flags} ${access} 2>&1`;
		assert.match(await machines.run(command), expected);
	};
	for (const count of counts) {
		await writeSettings(cluster, file, count, `terminal-${count}`);
		const plan = await time(() => apply('--dry-run', /SETTING_4/));
		const all = await time(() => apply(`--unlock --yes --cluster=${metadata.uid}`, /Update the ConfigMap.*: done/));
		console.log(`${count} settings: the plan after ${plan}; the whole rollout after ${all}`);
	}
}

async function measureWindow(cluster: Cluster, window: BrowserWindow, workspace: string): Promise<void> {
	const name = 'kubeadm-kubernetes.yaml';
	await openView(window);
	await chooseEditConfiguration(window, /^kubernetes-admin/);
	await waitForLens(window, 'Roll Out…');
	await saveUntil(window, join(workspace, name), 'kind: ClusterConfiguration');
	for (const count of counts) {
		await writeSettings(cluster, join(workspace, name), count, `window-${count}`);
		await window.page.getByRole('tab', { name }).click();
		await window.page
			.locator('.view-line', { hasText: `window-${count}` })
			.first()
			.waitFor();
		await window.runCommand('Notifications: Clear All Notifications');
		await pressRollOut(window);
		// The window remembers the hosts.
		if (count === counts[0]) await (await waitForHostsQuestion(window)).press('Enter');
		const plan = await time(() => buttonOfPlan(window, 'Unlock for This Plan', 180_000));
		await pressInPlan(window, 'Unlock for This Plan');
		await pressInPlan(window, 'Run Plan');
		const ended = planOf(window).and(webviewOf(window).locator('.stopped, .completed'));
		const run = await time(() => ended.waitFor({ timeout: 360_000 }));
		assert.match(await ended.innerText(), /^.*: completed\n/);
		await pressInPlan(window, 'Close');
		console.log(`${count} settings in a window: the plan after ${plan}; running it takes ${run}`);
	}
}

const machines = new Machines({ deadlineSeconds: 400, usesCgroupV1: true });
let window: BrowserWindow | undefined;
try {
	const cluster = await installCluster(await bootNodes(machines, 1), { isPlain: true });
	await measureCommandLine(cluster);
	// Only the workstation sees this mount.
	await machines.run(`mount --bind ${machines.sshConfig} /etc/ssh/ssh_config`);
	const workspace = mkdtempSync(join(machines.dir, 'work-'));
	window = await openWorkstation(cluster, workspace);
	await measureWindow(cluster, window, workspace);
} catch (error) {
	await window?.screenshot('bench-rollout');
	throw error;
} finally {
	await window?.close();
	await machines.close();
}
