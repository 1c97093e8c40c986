import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Locator } from 'playwright-core';
import { planOf } from '../test/e2e/plan.ts';
import { openFile, runAndPick, webviewOf, withoutTimedChecks } from '../test/e2e/workbench.ts';
import type { Cluster } from '../test/support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { measureCommand, printGrowth, type Cost } from './command-cost.ts';
import { MeasuredWindow } from './live/measured-window.ts';
import {
	cordonedNode,
	raiseAlarm,
	smallMebibytes,
	smallPods,
	startFilledEtcd,
	withChangedCluster,
} from './plan-inputs.ts';

/** Measures in a window the first report and what `plans.ts` measures, from the last click. Build first. */
const dir = makeTempDir('bench');
const config = join(dir, 'config');
const clusters = { small: await startFilledEtcd(smallMebibytes), large: await startFilledEtcd(10 * smallMebibytes) };
const connections = Object.entries(clusters).map(([name, { endpoints }]) => ({
	name,
	endpoints,
	access: 'operations',
}));
mkdirSync(join(config, 'quorum'), { recursive: true });
writeFileSync(join(config, 'quorum', 'connections.json'), JSON.stringify(connections));
// Filling etcd slows its commits, and a cluster with that warning has no preliminary report.
const measured = await MeasuredWindow.open(dir, { XDG_CONFIG_HOME: config }, undefined, withoutTimedChecks);
const { window } = measured;
const { page } = window;
const costs = new Map<string, Cost[]>();

/** The memory is that of the whole extension host afterward. */
async function measure(name: string, click: Locator, shown: Locator): Promise<void> {
	await click.click({ trial: true, timeout: 60_000 });
	const started = performance.now();
	await click.click();
	// Playwright's own waiting pauses for up to half a second between two looks.
	while ((await shown.count()) === 0) {
		if (performance.now() - started > 120_000) {
			throw new Error(`The window does not show ${name}.`);
		}
		await page.waitForTimeout(30);
	}
	const seconds = (performance.now() - started) / 1000;
	costs.set(name, [...(costs.get(name) ?? []), { seconds, peakMiB: (await measured.measureMemory()).resident }]);
}

function findItem(hasText: string): Locator {
	return page.locator('.quick-input-list .monaco-list-row', { hasText }).first();
}

async function measureEtcd(cluster: Cluster, name: string): Promise<void> {
	const view = webviewOf(window);
	await window.runCommand('Quorum: Diagnose etcd');
	await measure('the first report', findItem(name), view.getByText(/Preliminary:|Sampling continues|diagnosed at/));
	await view.locator('header', { hasText: 'diagnosed at' }).waitFor({ timeout: 60_000 });
	const runPlan = planOf(window).getByRole('link', { name: 'Run Plan', exact: true });
	await runAndPick(window, 'Quorum: Run Maintenance', name);
	await measure('the checks before a plan', findItem('Defragment all members'), runPlan);
	await planOf(window).getByRole('link', { name: 'Cancel', exact: true }).click();
	await raiseAlarm(cluster);
	await view.locator('h1', { hasText: /alarm|quota/i }).waitFor({ timeout: 60_000 });
	await view.locator('header a.main').click();
	await measure('the fix of an alarm', runPlan, planOf(window, /NOSPACE alarm: completed/));
	await window.runCommand('View: Close All Editors');
}

async function measureComparison(pods: number): Promise<void> {
	const later = join(dir, 'workspace', `later-${pods}.recording.json`);
	const earlier = await withChangedCluster(pods, dir, async (diagnose, recording) => {
		await measureCommand([...diagnose, `--record=${later}`], /team-0\/app-0/, dir);
		return recording;
	});
	const view = webviewOf(window);
	await openFile(window, basename(later));
	await view.getByRole('link', { name: 'Show Report' }).click({ timeout: 120_000 });
	await view.locator('details.menu summary').first().click({ timeout: 120_000 });
	await view.getByRole('link', { name: 'Compare with…' }).click();
	await findItem('Select a File…').click();
	const accept = page.locator('.quick-input-widget').getByRole('button', { name: 'OK' });
	await accept.waitFor();
	await page.locator('.quick-input-list .monaco-list-row').first().waitFor();
	await page.locator('.quick-input-box input').fill(earlier);
	await measure('Compare with…', accept, view.locator('#lead-change p', { hasText: cordonedNode }));
	await window.runCommand('View: Close All Editors');
}

try {
	for (const [name, cluster] of Object.entries(clusters)) {
		await measureEtcd(cluster, name);
	}
	await measureComparison(smallPods);
	await measureComparison(10 * smallPods);
} catch (error) {
	await window.screenshot('bench-window');
	throw error;
} finally {
	costs.forEach((each, name) => each.length === 2 && printGrowth(name, each));
	await window.close();
	await Promise.all(Object.values(clusters).map(cluster => cluster.close()));
	removeTempDir(dir);
}
