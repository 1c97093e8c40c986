import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Locator } from 'playwright-core';
import { planOf } from '../test/e2e/plan.ts';
import { openFile, rowOf, runAndPick, webviewOf, withoutTimedChecks } from '../test/e2e/workbench.ts';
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
import { sized } from './size.ts';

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
/** The start of VS Code, and the diagnosis after a plan, would be timed too. */
const settlingMs = sized(20_000, 0);
const costs = new Map<string, Cost[]>();

/** Times each of `shown` from the click. The memory is that of the whole extension host afterward. */
async function measure(click: Locator, shown: Readonly<Record<string, Locator>>): Promise<void> {
	await click.click({ trial: true, timeout: 60_000 });
	const started = performance.now();
	await click.click();
	const times = await Promise.all(Object.values(shown).map(locator => timeUntil(locator, started)));
	const { resident } = await measured.measureMemory();
	for (const [index, name] of Object.keys(shown).entries()) {
		costs.set(name, [...(costs.get(name) ?? []), { seconds: times[index] ?? NaN, peakMiB: resident }]);
	}
}

/** Playwright's own waiting pauses for up to half a second between two looks. */
async function timeUntil(locator: Locator, started: number): Promise<number> {
	while ((await locator.count()) === 0) {
		if (performance.now() - started > 120_000) {
			throw new Error(`The window does not show ${String(locator)}.`);
		}
		await page.waitForTimeout(30);
	}
	return (performance.now() - started) / 1000;
}

function findItem(hasText: string): Locator {
	return page.locator('.quick-input-list .monaco-list-row', { hasText }).first();
}

async function measureEtcd(cluster: Cluster, name: string): Promise<void> {
	const view = webviewOf(window);
	await page.waitForTimeout(settlingMs);
	await window.runCommand('Quorum: Diagnose etcd');
	await measure(findItem(name), {
		'the first report, in the sidebar': rowOf(window, new RegExp(`^${name}.*3/3`)),
		'the first report, on its page': view.getByText('Preliminary:'),
	});
	await window.screenshot('bench-preliminary');
	await view.locator('header', { hasText: 'diagnosed at' }).waitFor({ timeout: 60_000 });
	const runPlan = planOf(window).getByRole('link', { name: 'Run Plan', exact: true });
	await runAndPick(window, 'Quorum: Run Maintenance', name);
	await measure(findItem('Defragment all members'), { 'the checks before a plan': runPlan });
	await planOf(window).getByRole('link', { name: 'Cancel', exact: true }).click();
	await raiseAlarm(cluster);
	await view.locator('h1', { hasText: /alarm|quota/i }).waitFor({ timeout: 60_000 });
	await view.locator('header a.main').click();
	await measure(runPlan, { 'the fix of an alarm': planOf(window, /NOSPACE alarm: completed/) });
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
	await measure(accept, { 'Compare with…': view.locator('#lead-change p', { hasText: cordonedNode }) });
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
