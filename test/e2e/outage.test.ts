import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { assertAccessible, openView, rowOf, startWindow, webviewOf, withoutTimedChecks } from './workbench.ts';

describe('A window on a cluster that loses quorum @release', () => {
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'infra');
		mkdirSync(workspace);
		cluster = await startCluster({ size: 3 });
		mkdirSync(join(dir, 'config', 'quorum'), { recursive: true });
		const connections = [{ name: 'prod', endpoints: cluster.endpoints.slice(0, 1) }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(connections));
		window = await startWindow({
			workspace,
			settings: { 'quorum.metricsWindow': '1s', ...withoutTimedChecks },
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const statusBar = (text: RegExp) => window.page.locator('.statusbar-item', { hasText: text });
	const headline = (text: RegExp) => webviewOf(window).locator('h1', { hasText: text });
	const marker = (check: string) => window.page.locator('.markers-panel .monaco-list-row', { hasText: check }).first();

	/** The gRPC calls that a member has received. */
	async function callsOf(index: number): Promise<string> {
		const lines = (await cluster.member(index).get('/metrics'))?.body.split('\n') ?? [];
		const calls = lines.filter(line => /^grpc_server_started_total.* [1-9]/.test(line));
		assert.notDeepEqual(calls, []);
		return calls.join('\n');
	}

	/** Waits for longer than the pause between two polls. */
	async function assertNoRequests(): Promise<void> {
		const before = await callsOf(2);
		await setTimeout(4000);
		assert.equal(await callsOf(2), before);
	}

	it('lists the members when the cluster is expanded, without a diagnosis', async () => {
		await openView(window);
		await rowOf(window, /^prod/).locator('.monaco-tl-twistie').click();
		await rowOf(window, /^m\d.*leader/).waitFor();
		await rowOf(window, /^prod.*3\/3 healthy/).waitFor();
		await statusBar(/prod: 3\/3 healthy$/).waitFor();
		await window.screenshot('outage-expanded');
	});

	it('shows the diagnosis on a green page, without a notification', async () => {
		await window.runCommand('Quorum: Diagnose etcd');
		await webviewOf(window).locator('.top', { hasText: '3 of 3 members are healthy' }).waitFor();
		await webviewOf(window).locator('header.healthy', { hasText: 'diagnosed at' }).waitFor();
		assert.equal(await window.page.locator('.notification-list-item', { hasText: 'prod:' }).count(), 0);
		await window.runCommand('Problems: Focus on Problems View');
		await window.screenshot('outage-healthy');
	});

	it('shows the loss of two members in tree, page, status bar and markers, with its steps', async () => {
		await Promise.all([cluster.member(0).kill(), cluster.member(1).kill()]);
		await rowOf(window, /^prod.*no quorum/).waitFor();
		await rowOf(window, /^m0no response/).waitFor();
		await headline(/^Reads and writes fail/).waitFor();
		await statusBar(/prod: no quorum, 1\/3 respond\w* · m0 and m1 are not responding$/).waitFor();
		await marker('etcd/quorum-lost').waitFor();
		assert.equal(await webviewOf(window).locator('header.error').count(), 1);
		assert.doesNotMatch(await rowOf(window, /^m1/).innerText(), /(?<!before: )leader/);
		await rowOf(window, /^m1.* before: (leader|follower), 3\./).waitFor();
		await webviewOf(window).locator('.card', { hasText: 'Start m0 and m1 again' }).waitFor();
		await assertAccessible(window);
		await window.screenshot('outage-lost');
	});

	it('diagnoses through the last known members while the saved endpoint is dead', async () => {
		await webviewOf(window).getByRole('link', { name: 'Diagnose Again' }).click();
		await webviewOf(window).getByRole('link', { name: 'Compare with Previous' }).waitFor();
		await webviewOf(window).locator('.card', { hasText: 'Start m0 and m1 again' }).waitFor();
		await window.screenshot('outage-diagnosed');
	});

	it('shows in all four places that the members are back', async () => {
		await Promise.all([cluster.member(0).restart(), cluster.member(1).restart()]);
		await rowOf(window, /^prod.*3\/3 healthy/).waitFor();
		await webviewOf(window).locator('.top', { hasText: '3 of 3 members are healthy' }).waitFor();
		await statusBar(/prod: 3\/3 healthy$/).waitFor();
		await marker('etcd/quorum-lost').waitFor({ state: 'detached' });
		await marker('etcd/member-unreachable').waitFor({ state: 'detached' });
		await webviewOf(window).locator('[data-figure="size"] canvas').waitFor();
		// m0 was down, so its line has a gap that has ended.
		await webviewOf(window)
			.locator('#text-size tr', { hasText: /m0.*\d\d:\d\d:\d\d to \d\d:/s })
			.waitFor({ state: 'attached' });
		await window.screenshot('outage-back');
	});

	it('restores members, findings and page after a reload, with their age and without a request', async () => {
		await window.reload();
		await headline(/^As of .*3 of 3 members are healthy/).waitFor();
		await rowOf(window, /^prod.*(?:just now|ago): /).waitFor();
		await rowOf(window, /^m2/).waitFor();
		await statusBar(/prod: 3\/3 healthy, as of/).waitFor();
		await marker('etcd/corruption-check-off').waitFor();
		assert.equal(await webviewOf(window).locator('header.healthy').count(), 0);
		await window.screenshot('outage-reloaded');
		await assertNoRequests();
	});

	it('connects with one click, and makes no request while tree and page are hidden', async () => {
		await webviewOf(window).getByRole('link', { name: 'Connect', exact: true }).click();
		await webviewOf(window).locator('header.healthy').waitFor();
		await window.runCommand('View: Show Explorer');
		await window.runCommand('File: New Untitled Text File');
		await statusBar(/prod: 3\/3 healthy, as of/).waitFor();
		await assertNoRequests();
	});
});
