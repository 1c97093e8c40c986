import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { startTcpProxy } from '../support/tcp-proxy.ts';
import { planOf, pressInPlan } from './plan.ts';
import {
	openView,
	pointInMenu,
	rowOf,
	showChecks,
	startWindow,
	toggleRow,
	untilAtRest,
	webviewOf,
	withoutTimedChecks,
} from './workbench.ts';

describe('The Clusters view with two connections and thousands of contexts', function () {
	this.timeout(120_000);
	let dir: string;
	let prod: Cluster;
	let staging: Cluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-clusters');
		const [workspace, config] = [join(dir, 'work'), join(dir, 'config', 'quorum')];
		[workspace, config].forEach(each => mkdirSync(each, { recursive: true }));
		[prod, staging] = await Promise.all([
			startCluster({ size: 3, names: ['cp-1', 'cp-2', 'cp-3'] }),
			startCluster({ size: 1, names: ['test-1'] }),
		]);
		const connections = [
			{ name: 'prod', endpoints: prod.endpoints },
			{ name: 'staging', endpoints: staging.endpoints },
		];
		writeFileSync(join(config, 'connections.json'), JSON.stringify(connections));
		const kubeconfig = {
			clusters: [{ name: 'edge', cluster: { server: staging.member(0).clientUrl } }],
			contexts: Array.from({ length: 2000 }, (_, at) => ({ name: `edge-${at}`, context: { cluster: 'edge' } })),
		};
		writeFileSync(join(dir, 'kubeconfig'), JSON.stringify(kubeconfig));
		window = await startWindow(
			{
				workspace,
				settings: {
					'git.enabled': false,
					'remote.autoForwardPorts': false,
					'quorum.metricsWindow': '0',
					...withoutTimedChecks,
				},
				env: {
					XDG_CONFIG_HOME: join(dir, 'config'),
					XDG_STATE_HOME: join(dir, 'state'),
					KUBECONFIG: join(dir, 'kubeconfig'),
				},
			},
			{ width: 1400, height: 900 },
		);
	});

	after(async () => {
		await window?.close();
		await Promise.all([prod?.close(), staging?.close()]);
		removeTempDir(dir);
	});

	const toggle = (name: RegExp) => toggleRow(rowOf(window, name));
	const icon = (name: RegExp, id: string) => rowOf(window, name).locator(`.codicon-${id}`);
	const choose = async (name: RegExp, action: string) => {
		await pointInMenu(window, rowOf(window, name), action);
		await window.page.keyboard.press('Enter');
	};
	const clipboard = () => window.page.evaluate<string>('navigator.clipboard.readText()');

	async function statusCalls(cluster: Cluster): Promise<number> {
		const metrics = await (await fetch(`${cluster.member(0).clientUrl}/metrics`)).text();
		return Number(/^grpc_server_started_total\{grpc_method="Status".* (\d+)$/m.exec(metrics)?.[1]);
	}

	/** The polls of the expanded cluster are the clock for the other one. */
	async function awaitPollOfStaging(): Promise<void> {
		for (const before = await statusCalls(staging); (await statusCalls(staging)) === before;) {
			await window.page.waitForTimeout(100);
		}
	}

	it('is the first view, and lists them together without connecting', async () => {
		const before = await statusCalls(prod);
		await openView(window);
		await rowOf(window, /^prod.*not connected/).waitFor();
		await rowOf(window, /^edge-0/).waitFor();
		const titles = await window.page.locator('.sidebar .pane-header .title').allTextContents();
		assert.deepEqual(titles, ['Clusters', 'Findings']);
		assert.equal(await statusCalls(prod), before);
	});

	it('lists the members of an expanded cluster without a diagnosis', async () => {
		await toggle(/^prod/);
		await rowOf(window, /^prod.*3\/3 healthy/).waitFor();
		await icon(/^prod/, 'pass').waitFor();
		await icon(/^cp-\dleader/, 'star-full').waitFor();
		await rowOf(window, /^prod/).hover();
		await rowOf(window, /^prod/).getByRole('button', { name: 'Diagnose etcd' }).waitFor();
	});

	it('shows the details of a member, and the ways to its endpoint, log and manifest', async () => {
		const { page } = window;
		await (await untilAtRest(rowOf(window, /^cp-2/))).click();
		await page.locator('.editor-instance .view-line', { hasText: prod.member(1).peerUrl }).waitFor();
		await page.locator('.codelens-decoration a', { hasText: 'Copy Endpoint' }).click();
		await page.locator('.statusbar', { hasText: 'Copied' }).waitFor();
		assert.equal(await clipboard(), prod.member(1).clientUrl);
		const step = (text: string) => page.locator('.quick-input-list .monaco-list-row', { hasText: text });
		await choose(/^cp-2/, 'Show Logs');
		await step('journalctl').waitFor();
		await window.screenshot('member');
		await step('journalctl').click();
		await page.locator('.notification-list-item', { hasText: 'Run it as root on 127.0.0.1' }).waitFor();
		assert.match(await clipboard(), /^journalctl --unit=etcd/);
		await choose(/^cp-2/, 'Open Manifest');
		await step('Choose Files of This Cluster').waitFor();
		await page.keyboard.press('Escape');
		await choose(/^cp-2/, 'Run Member Maintenance');
		await step('Defragment this member').waitFor();
		await page.keyboard.press('Escape');
	});

	it('has one row for checks, and the findings below their cluster', async () => {
		await showChecks(window);
		await choose(/^prod/, 'Diagnose etcd');
		await rowOf(window, /^Checks\d+ passed/).waitFor({ timeout: 60_000 });
		await choose(/^staging/, 'Diagnose etcd');
		const findings = window.page.locator('.pane', {
			has: window.page.locator('.pane-header', { hasText: 'Findings' }),
		});
		for (const name of [/^prod\d/, /^staging\d/]) {
			await findings.locator('[aria-level="1"]', { hasText: name }).waitFor({ timeout: 60_000 });
		}
		await rowOf(window, /^test-1leader/).waitFor();
		await window.screenshot('clusters');
		const [above, below] = [
			await window.page.locator('.sidebar .pane').first().boundingBox(),
			await findings.boundingBox(),
		];
		assert.ok(
			above && below && above.height > below.height && below.height > 200,
			`${above?.height} and ${below?.height}`,
		);
	});

	it('hides and shows the checks without a redraw of other clusters, in which they would lose a click', async () => {
		await rowOf(window, /^staging(?!.*diagnosing…)/).waitFor();
		const other = await untilAtRest(rowOf(window, /^edge-0/));
		const redraws = await other.evaluateHandle(row => {
			const seen = { count: 0 };
			new MutationObserver(() => seen.count++).observe(row, { subtree: true, childList: true });
			return seen;
		});
		for (const state of ['detached', 'visible'] as const) {
			await showChecks(window);
			await rowOf(window, /^Checks/).waitFor({ state });
		}
		assert.deepEqual(await redraws.jsonValue(), { count: 0 });
	});

	it('does not ask a collapsed cluster', async () => {
		await window.runCommand('View: Close All Editors');
		await toggle(/^prod/);
		await awaitPollOfStaging();
		const before = await statusCalls(prod);
		await awaitPollOfStaging();
		await awaitPollOfStaging();
		assert.equal(await statusCalls(prod), before);
		await toggle(/^prod/);
		await icon(/^prod/, 'pass').waitFor();
	});

	it('shows the last members with their age after a reload, and connects with one click', async () => {
		await window.reload();
		await rowOf(window, /^prod.*(?:just now|min ago): 3\/3/).waitFor({ timeout: 60_000 });
		await rowOf(window, /^cp-\dwas leader/).waitFor();
		await rowOf(window, /^staging.*(?:just now|min ago)/).waitFor();
		await window.screenshot('clusters-restored');
		assert.equal(await window.page.locator('.sidebar .codicon-pass, .sidebar .codicon-star-full').count(), 0);
		const before = await statusCalls(prod);
		const closed = window.page.locator('.sidebar .monaco-list-row', { hasText: /^Not connected$/ });
		await (await untilAtRest(closed.nth(1))).hover();
		await closed.nth(1).getByRole('button', { name: 'Connect' }).click();
		await rowOf(window, /^test-1leader/).waitFor();
		await awaitPollOfStaging();
		assert.equal(await statusCalls(prod), before);
		await pointInMenu(window, closed, 'Connect');
		await window.page.keyboard.press('Enter');
		await icon(/^prod/, 'pass').waitFor();
	});

	it('shows a lost leader and a lost quorum', async () => {
		const leader = Number(/cp-(\d)/.exec(await rowOf(window, /^cp-\dleader/).innerText())?.[1]) - 1;
		await Promise.all([leader, (leader + 1) % 3].map(index => prod.member(index).kill()));
		await icon(/^prod.*no quorum/, 'error').waitFor();
		await icon(new RegExp(`^cp-${leader + 1}no response`), 'error').waitFor();
		await rowOf(window, /^prod\d+ error/).waitFor();
		await window.screenshot('clusters-no-quorum');
		assert.equal(await rowOf(window, /^cp-\dleader/).count(), 0);
	});

	it('names another cluster at the address, and runs no plan on it', async () => {
		const other = await startCluster({ size: 1, token: 'other' });
		await staging.member(0).kill();
		const portOf = ({ endpoints }: Cluster) => Number(new URL(endpoints[0] ?? '').port);
		const tunnel = await startTcpProxy({ port: portOf(other) }, portOf(staging));
		try {
			await window.runCommand('Quorum: Run Maintenance');
			await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'staging' }).click();
			await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'Defragment all members' }).click();
			await webviewOf(window).getByText('Its ID is').waitFor();
			// The plan can be ready before the first poll.
			const unlock = planOf(window).getByRole('link', { name: /Unlock for Operations|Try Again/ });
			if ((await unlock.innerText()).includes('Unlock')) {
				await pressInPlan(window, 'Unlock for Operations');
				await pressInPlan(window, 'Run Plan');
			}
			await planOf(window, 'No changes were made').waitFor();
			await rowOf(window, /^staging.*different cluster at this address/).waitFor();
			await window.screenshot('clusters-other');
		} finally {
			await tunnel.close();
			await other.close();
		}
	});

	it('drops a connection that another window has removed, with its findings', async () => {
		const left = [{ name: 'staging', endpoints: staging.endpoints }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(left));
		await rowOf(window, /^prod/).waitFor({ state: 'detached' });
		await window.page.locator('.statusbar', { hasText: 'staging:' }).waitFor();
	});
});
