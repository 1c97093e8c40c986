import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { rowOf, webviewOf } from '../../test/e2e/workbench.ts';
import type { KubeApiServer } from '../../test/support/kube-apiserver.ts';
import { controlPlaneOf } from '../../test/support/quorum-kubernetes.ts';
import { nodes } from '../large-cluster.ts';
import { Activity, ownNode, ownPod, perHour } from './activity.ts';
import type { MeasuredWindow } from './measured-window.ts';
import {
	makeCrashingPod,
	makeDeployment,
	makeLease,
	makeNode,
	makePod,
	makeRunningCluster,
} from './running-cluster.ts';
import { sized } from '../size.ts';

/** Unchanged facts are judged again each minute, so a shorter time would have that work by chance. */
const idleSeconds = sized(120, 2);
/** The live view stores its first state when it has read all details, which can take a sampling window. */
const keepingSeconds = 120;
const memorySamples = 4;
const controlPlanes = ['cp-1', 'cp-2', 'cp-3'];

/** The API server reads objects faster at its start than from its watches. */
export async function fillCluster(server: KubeApiServer, kubeletPort: number): Promise<void> {
	await server.createAll(controlPlanes.flatMap(name => controlPlaneOf(name, { kubeletPort })));
	await server.stop();
	await new Activity(server.etcd.member(0).clientUrl, kubeletPort).write([...makeRunningCluster(kubeletPort)]);
	await server.start();
}

/** Measures a window that shows the large cluster in the sidebar and on its page. */
export async function measureLarge(
	window: MeasuredWindow,
	server: KubeApiServer,
	{ kubeletPort, minutes }: { readonly kubeletPort: number; readonly minutes: number },
): Promise<void> {
	const activity = new Activity(server.etcd.member(0).clientUrl, kubeletPort);
	await activity.write(Array.from({ length: nodes }, (_, index) => makeLease(index)));
	let isIdleOver = false;
	const idle = activity.run(['renewals', 'heartbeats'], 1, () => isIdleOver);
	try {
		await reportBlocks(window, 'loading', () => open(window));
		await reportBlocks(window, 'keeping', () => awaitKeptState(window));
		await reportBlocks(window, 'changes', () => measureChanges(window, activity, kubeletPort));
		await reportBlocks(window, 'comparing', () => measureComparison(window, activity));
		await measureSearch(window);
		const percent = await window.measureIdle(idleSeconds);
		console.log(`idle for ${idleSeconds} s: ${percent.toFixed(1)} % of a core (goal: 2 %)`);
	} finally {
		isIdleOver = true;
		await idle;
	}
	await measureMemory(window, activity, minutes);
}

async function open(window: MeasuredWindow): Promise<void> {
	const toNodes = await window.timeUntilShown(/Nodes\s*503\/503/, () => window.toggle(/^large/), 60_000);
	const toPods = toNodes + (await window.timeUntilShown(/15 failing/, () => undefined, 60_000));
	console.log(`large cluster: nodes shown after ${toNodes.toFixed(1)} s, workloads after ${toPods.toFixed(1)} s`);
	await rowOf(window.window, /^large/).hover();
	await rowOf(window.window, /^large/)
		.locator('.action-label[aria-label^="Show Report"]')
		.click();
	await webviewOf(window.window).locator('h1').waitFor({ timeout: 60_000 });
	await setTimeout(5000);
}

/** Without a stored state, the later phases would compare nothing. */
async function awaitKeptState({ stateHome }: MeasuredWindow): Promise<void> {
	const isOfLarge = (file: string): boolean => readFileSync(file, 'utf8').includes('"name":"deployments"');
	for (let seconds = 0; seconds < keepingSeconds; seconds++) {
		if (globSync(join(stateHome, 'quorum', 'states', '*', '*.json')).some(isOfLarge)) return;
		await setTimeout(1000);
	}
	console.error(`The live view stored no state within ${keepingSeconds} s.`);
	process.exitCode = 1;
}

/** The cluster has no ReplicaSets, so only a stored state has the old value. */
async function measureComparison(window: MeasuredWindow, activity: Activity): Promise<void> {
	const started = performance.now();
	await activity.write([makeDeployment(ownPod, 30), makeCrashingPod(ownPod)]);
	const change = webviewOf(window.window).locator('#lead-change', { hasText: `app-${ownPod}, ` });
	try {
		await change.filter({ hasText: 'minReadySeconds' }).waitFor({ timeout: 60_000 });
		console.log(`the change before a crash: shown after ${((performance.now() - started) / 1000).toFixed(1)} s`);
	} catch (error) {
		console.error(`The page does not show the change: ${String(error)}`);
		process.exitCode = 1;
	}
	await window.timeUntilShown(/15 failing/, () => activity.write([makePod(ownPod)]));
}

async function measureChanges(window: MeasuredWindow, activity: Activity, kubeletPort: number): Promise<void> {
	const changes = [
		['a node dies', makeNode(ownNode, kubeletPort, 'Unknown'), /Nodes\s*502\/503/],
		['it returns', makeNode(ownNode, kubeletPort), /Nodes\s*503\/503/],
		['a pod crashes', makeCrashingPod(ownPod), /16 failing/],
		['it is repaired', makePod(ownPod), /15 failing/],
	] as const;
	for (const [what, object, text] of changes) {
		const seconds = await window.timeUntilShown(text, () => activity.write([object]));
		console.log(`${what}: shown after ${seconds.toFixed(1)} s (goal: 2 s)`);
		await setTimeout(2000);
	}
}

/** From a key to the new results on the screen, and the same in the command palette of VS Code. */
async function measureSearch({ window }: MeasuredWindow): Promise<void> {
	const { page } = window;
	const input = page.locator('.quick-input-widget input[type=text]').first();
	const timeKeys = async (keys: string): Promise<number[]> => {
		const times = [];
		for (const key of keys) {
			await page.evaluate(`globalThis.typed = { at: 0, shownAt: 0 }; globalThis.observer?.disconnect();
addEventListener('keydown', () => (typed.at = performance.now()), { capture: true, once: true });
globalThis.observer = new MutationObserver(() => (typed.shownAt = performance.now()));
observer.observe(document.querySelector('.quick-input-list'), { childList: true, subtree: true })`);
			await input.press(key);
			await setTimeout(1000);
			times.push(Number(await page.evaluate('typed.shownAt - typed.at')));
		}
		await input.press('Escape');
		// A key that leaves the list as it is has no time.
		return times.filter(ms => ms > 0).sort((a, b) => a - b);
	};
	await window.runCommand('Quorum: Go to Object');
	await page.locator('.quick-input-title', { hasText: /of \d{5,} objects/ }).waitFor({ timeout: 120_000 });
	await page.locator('.quick-input-progress.active').waitFor({ state: 'detached', timeout: 120_000 });
	await setTimeout(1000);
	const title = await page.locator('.quick-input-title').innerText();
	const own = await timeKeys('pod 1 2 3');
	await page.keyboard.press('F1');
	const palette = await timeKeys('view togg');
	const describe = (times: readonly number[]) =>
		`median ${times[Math.floor(times.length / 2)]?.toFixed(0)} ms, worst ${times.at(-1)?.toFixed(0)} ms`;
	console.log(
		`Go to Object (${title}): ${describe(own)} after a key (goal: 100 ms); command palette: ${describe(palette)}`,
	);
}

/** The changes of an hour come within `minutes`. */
async function measureMemory(window: MeasuredWindow, activity: Activity, minutes: number): Promise<void> {
	const [before, samples] = [{ ...activity.done }, [await window.measureMemory()]];
	const blocks = [];
	for (let sample = 0; sample < memorySamples; sample++) {
		const end = performance.now() + (minutes * 60_000) / memorySamples;
		const run = () =>
			activity.run(['renewals', 'heartbeats', 'replacedPods'], 60 / minutes, () => performance.now() > end);
		blocks.push(await window.measureBlocks(`churn-${sample}`, run));
		samples.push(await window.measureMemory());
	}
	const counts = (['renewals', 'heartbeats', 'replacedPods'] as const).map(
		kind => `${activity.done[kind] - before[kind]} of ${perHour[kind]} ${kind}`,
	);
	const list = (part: 'heap' | 'resident') => samples.map(each => each[part].toFixed(0)).join(', ');
	console.log(`the changes of an hour in ${minutes} min: ${counts.join(', ')}`);
	console.log(`memory: heap ${list('heap')} MiB; resident ${list('resident')} MiB (goal: level)`);
	printBlocks('churn', blocks);
}

async function reportBlocks(window: MeasuredWindow, phase: string, work: () => Promise<void>): Promise<void> {
	printBlocks(phase, [await window.measureBlocks(phase, work)]);
}

function printBlocks(phase: string, blocks: readonly { readonly ownMs: number; readonly wallMs: number }[]): void {
	const [own, wall] = (['ownMs', 'wallMs'] as const).map(clock =>
		Math.max(...blocks.map(each => each[clock])).toFixed(0),
	);
	console.log(`longest block during ${phase}: ${own} ms, ${wall} ms of wall time (goal: 100 ms)`);
}
