import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { root } from '../../scripts/setup/paths.mjs';
import { html } from '../../src/report/page/html.ts';
import { findUpdate } from '../../src/report/page/page-update.ts';
import { documentOf } from '../../src/report/page/page.ts';
import { accessibilityProblems, startBrowser } from '../support/browser-window.ts';
import { renderLive, replayRun } from '../support/live-page.ts';
import { makeTrends } from '../support/trends.ts';

/** The page and its script in a browser. The API of VS Code is a double, and the test posts the messages of the extension. */
describe('The live page in a browser @release', function () {
	this.timeout(60_000);
	let browser: Browser;
	let page: Page;
	let errors: string[];

	before(async () => {
		browser = await startBrowser();
	});
	after(() => browser?.close());

	beforeEach(async () => {
		page = await browser.newPage({ viewport: { width: 1010, height: 700 }, timezoneId: 'UTC' });
		errors = [];
		page.on('pageerror', error => errors.push(error.message));
		page.on('console', message => message.type() === 'error' && errors.push(message.text()));
		await page.route('**/*', route =>
			route.request().url().endsWith('.js')
				? route.fulfill({
						contentType: 'text/javascript',
						body: readFileSync(join(root, 'dist', 'webview-cluster.js')),
					})
				: route.fulfill({ contentType: 'text/html', body: documentOf('prod', html``, { src: '/a.js', nonce: 'a' }) }),
		);
		await page.addInitScript('window.acquireVsCodeApi = () => ({ setState() {}, postMessage() {} })');
		await page.goto('http://localhost/');
	});

	afterEach(async () => {
		await page.close();
		assert.deepEqual(errors, []);
	});

	const nextFrames = () => page.evaluate('new Promise(end => requestAnimationFrame(() => requestAnimationFrame(end)))');

	async function post(update) {
		await page.evaluate(data => void window.dispatchEvent(new MessageEvent('message', { data })), update);
		await nextFrames();
	}

	function show(run, steps, view = {}) {
		const trends = makeTrends(steps);
		return post(findUpdate(undefined, { body: renderLive(run, { trends, ...view }), trends }));
	}

	/** For each column of pixels in the chart of the sizes, whether it has this color. */
	const findColumns = color =>
		page.locator('[data-figure="size"] canvas').evaluate((canvas, wanted) => {
			const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
			const columns = Array(canvas.width).fill(' ');
			for (let at = 0; at < data.length; at += 4) {
				if (data[at + 3] > 200 && wanted.every((value, index) => Math.abs(data[at + index] - value) < 8)) {
					columns[(at / 4) % canvas.width] = '#';
				}
			}
			return columns.join('').trim();
		}, color);

	it('draws gaps as gaps, and follows the theme and the width', async () => {
		await show(replayRun('test/recordings/healthy-3.6.json'), 60);
		assert.deepEqual(await findColumns([255, 0, 255]), '');
		await page.evaluate(`document.documentElement.style.setProperty('--vscode-charts-blue', '#f0f')`);
		await nextFrames();
		// The line of m0: until it fails, until the cluster is hidden, and since then.
		const columns = await findColumns([255, 0, 255]);
		assert.match(columns, /^#+ {10,}#+ {10,}#+$/);
		await page.setViewportSize({ width: 1300, height: 700 });
		await nextFrames();
		assert.ok((await findColumns([255, 0, 255])).length > columns.length + 30);
	});

	it('shows the values below the pointer, and the chosen time range', async () => {
		await show(replayRun('test/recordings/healthy-3.6.json'), 200);
		const readFirst = async () => {
			await page.locator('[data-figure="size"] .u-over').hover({ position: { x: 1, y: 20 } });
			await nextFrames();
			return page.locator('[data-figure="size"] .readout').innerText();
		};
		assert.match(await readFirst(), /^12:18:\d\d\nm0: 47\.\d MiB\nm1: /);
		await page.getByRole('radio', { name: '6 h' }).check();
		assert.match(await readFirst(), /^12:00:00\nm0: 20 MiB/);
	});

	it('keeps focus, selection, scroll position, folds and canvases if something is added above them', async () => {
		const run = replayRun('test/recordings/one-member-down-3.6.json');
		await show(run, 60);
		// Leaves room to scroll.
		await page.setViewportSize({ width: 1010, height: 400 });
		const fold = page.locator('article details', { hasText: 'Symptoms' }).first();
		await fold.locator('summary').click();
		await fold.locator('a').first().focus();
		await page
			.locator('article h3')
			.first()
			.evaluate(title => getSelection().selectAllChildren(title));
		await page.evaluate(
			`window.kept = [document.activeElement, ...document.querySelectorAll('canvas')]; scrollTo(0, 250)`,
		);
		const look = async () => ({
			isKept: await page.evaluate('kept[0] === document.activeElement && kept.every(each => each.isConnected)'),
			focused: await page.evaluate('document.activeElement.tagName'),
			selected: await page.evaluate('getSelection().toString()'),
			isOpen: await fold.evaluate(each => each.open),
			top: Math.round((await fold.boundingBox()).y),
		});
		const before = await look();
		assert.deepEqual([before.focused, before.isOpen, before.selected !== ''], ['A', true, true]);
		const trends = makeTrends(61);
		const body = renderLive(run, { trends, notes: ['A note.'], parts: [html`<p>A plan.</p>`] });
		const added = body.replace('<article', '<p>Recovered.</p><article class="card"><h3>Another</h3></article>$&');
		await post(findUpdate(undefined, { body: added, trends }));
		await page.getByText('Another').waitFor();
		const after = await look();
		// The browser scrolls by whole pixels, but lines have fractions.
		assert.ok(Math.abs(after.top - before.top) <= 1, `${before.top}, then ${after.top}`);
		assert.deepEqual({ ...after, top: before.top }, before);
	});

	it('keeps the focus and the selection in cards that change places, but not on a link with another target', async () => {
		const card = (name, text) => `<article><h3>${name}</h3><p>${text}</p><a href="#${name}">Fix</a></article>`;
		await post({ body: card('A', 'slow') + card('B', 'down for 9 s') });
		await page.locator('[href="#B"]').focus();
		await page.getByText('down').evaluate(({ firstChild: text }) => getSelection().setBaseAndExtent(text, 0, text, 4));
		const body = card('B', 'down for 10 s') + card('A', 'slow');
		await post({ body });
		assert.equal(await page.locator('#page').innerHTML(), body);
		assert.deepEqual(await page.evaluate('[document.activeElement.hash, getSelection().toString()]'), ['#B', 'down']);
		await post({ body: body.replace('#B', '#C') });
		assert.equal(await page.evaluate('document.activeElement.tagName'), 'BODY');
	});

	it('opens and focuses the card that the extension names', async () => {
		await show(replayRun('test/recordings/one-member-down-3.6.json'), 60);
		await page.setViewportSize({ width: 400, height: 300 });
		const card = page.locator('details.card[id]').first();
		await post({ reveal: await card.getAttribute('id') });
		assert.equal(await card.evaluate(each => each.open && each === document.activeElement), true);
		assert.ok((await card.boundingBox()).y < 50);
	});

	for (const name of ['healthy-3.6.json', 'lab/quota-used-up.json.gz', 'lab/node-off.json.gz']) {
		it(`is accessible and fits into 300 pixels: ${name}`, async () => {
			await show(replayRun(`test/recordings/${name}`), 100);
			await page.getByText('Charts as text').click();
			for (const colorScheme of ['light', 'dark'] as const) {
				await page.emulateMedia({ colorScheme });
				assert.deepEqual(await accessibilityProblems(page.mainFrame()), []);
			}
			await page.setViewportSize({ width: 300, height: 800 });
			await nextFrames();
			assert.equal(await page.evaluate('document.documentElement.scrollWidth'), 300);
		});
	}
});
