import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { planOf, pressInPlan } from '../e2e/plan.ts';
import {
	assertAccessible,
	foldRow,
	openView,
	photographInBothThemes,
	rowOf,
	startWindow,
	webviewOf,
	withoutTimedChecks,
} from '../e2e/workbench.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { labScript } from './lab-node.ts';
import { cluster } from './shared-cluster.ts';
import { fillDatabase, windowFaults } from './window-faults.ts';

describe('From an empty sidebar to green with only a kubeconfig', function () {
	this.timeout(600_000);
	const slow = { timeout: 150_000 };
	let dir: string;
	let window: BrowserWindow;

	// Restarts in earlier tests would be cards of their own.
	before(() => cluster.stop().then(() => cluster.start(20_000_000)));
	after(() => cluster.stop());

	beforeEach(async () => {
		dir = makeTempDir('window-cures');
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		const launcher = [
			process.execPath,
			join(import.meta.dirname, 'lab', 'code-on-laptop.ts'),
			join(dir, 'code.sock'),
			labScript,
			'laptop',
		];
		// The elections of all faults add up in this lab, and count for ten minutes.
		const severity = { ...withoutTimedChecks['quorum.severity'], 'kubernetes/leader-flaps': 'off' };
		const settings = { 'git.enabled': false, 'window.title': '${rootName}', 'quorum.severity': severity };
		window = await startWindow(
			{ workspace, launcher, settings, env: { KUBECONFIG: cluster.kubeconfig } },
			{ width: 1440, height: 900 },
		);
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot(`cure-failed-${this.currentTest.title}`);
		await window.close();
		removeTempDir(dir);
	});

	const mainButton = (hasText: string) => webviewOf(window).locator('header a.main', { hasText });
	const urgentCards = () => webviewOf(window).locator('article.card:is(.error, .warning)');
	const photograph = (name: string) => photographInBothThemes(window, `cure-${name}`);

	async function diagnose(name: string): Promise<void> {
		await openView(window);
		await foldRow(rowOf(window, /^kubernetes-admin/), 'open');
		await rowOf(window, /^kubernetes-admin/).hover();
		await rowOf(window, /^kubernetes-admin/)
			.locator('.action-label[aria-label^="Diagnose"]')
			.click();
		await webviewOf(window)
			.getByText(/diagnosed at/)
			.waitFor(slow);
		await photograph(`${name}-1-diagnosed`);
	}

	async function assertOneCard(name: string, cause: RegExp, pod: RegExp, flag: string): Promise<void> {
		await webviewOf(window).locator('h1', { hasText: cause }).waitFor(slow);
		await photograph(`${name}-2-card`);
		assert.equal(await urgentCards().count(), 1);
		await assertAccessible(window);
		await urgentCards().locator('header a.place').click();
		await window.page.locator('.tab.active', { hasText: pod }).waitFor();
		await window.page.locator('.statusbar', { hasText: `(${flag.length} selected)` }).waitFor();
		await window.page.locator('.view-line', { hasText: flag }).waitFor();
		await window.page.locator('.editor-instance .squiggly-error').waitFor();
		await photograph(`${name}-3-line`);
		await window.page.locator('.tab.active', { hasText: pod }).click({ button: 'middle' });
	}

	async function assertGreen(name: string): Promise<void> {
		await webviewOf(window).locator('header.healthy').waitFor({ timeout: 90_000 });
		await window.page.locator('.statusbar-item .codicon-pass').waitFor();
		await photograph(`${name}-5-green`);
	}

	it('nospace', async () => {
		await fillDatabase();
		await diagnose('nospace');
		await mainButton('Allow Access to etcd…').click();
		await window.page.locator('.monaco-dialog-box').getByRole('button', { name: 'Allow', exact: true }).click();
		await mainButton('Free Space…').waitFor(slow);
		await assertOneCard('nospace', /Writes fail.*quota/, /etcd-cp/, '--quota-backend-bytes=20000000');
		await mainButton('Free Space…').click();
		await window.page.getByText('Leave empty to keep the current quota').first().waitFor();
		const input = window.page.locator('.quick-input-widget input[type=text]').first();
		await input.press('Enter');
		await pressInPlan(window, 'Unlock for This Plan');
		await photograph('nospace-4-plan');
		await pressInPlan(window, 'Run Plan');
		await pressInPlan(window, 'Mark as Done');
		await planOf(window, /: completed/).waitFor(slow);
		await assertGreen('nospace');
	});

	for (const [name, cause, pod, flag] of [
		['wrong-flag', /leader-elekt/, /kube-scheduler-cp2/, '--leader-elekt=true'],
		['dead-member', /cp3 cannot read.*lose quorum/, /etcd-cp3/, '--data-dir=/var/lib/etcd'],
	] as const) {
		it(name, async () => {
			await windowFaults[name].make();
			try {
				await diagnose(name);
				await assertOneCard(name, cause, pod, flag);
			} finally {
				await windowFaults[name].undo();
			}
			await assertGreen(name);
		});
	}
});
