import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { root } from '../../scripts/setup/paths.mjs';
import type { Run } from '../../src/app/diagnosis.ts';
import { replay } from '../../src/app/runs/replay.ts';
import { timelineOf } from '../../src/app/runs/timeline.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { toHtml } from '../../src/report/page/page.ts';
import { timelinePage } from '../../src/report/page/timeline-page.ts';
import { accessibilityProblems, startBrowser } from '../support/browser-window.ts';
import { each, factsOf, silent } from '../support/facts.ts';
import { runOf } from '../unit/report/sample-run.ts';

function replayed(path: string): Run {
	return replay(readFileSync(join(root, path), 'utf8'), { settings: defaultSettings, only: [] });
}

function recorded(path: string): string {
	const { report, collected } = replayed(path);
	return toHtml({ report, facts: collected.facts, checks: [] }, '1');
}

const pages = {
	healthy: () => recorded('test/recordings/healthy-3.6.json'),
	warnings: () => recorded('media/sample/recording.json'),
	'no space': () => recorded('test/recordings/nospace-3.6.json'),
	'one member down': () => recorded('test/recordings/one-member-down-3.6.json'),
	timeline: () => {
		const { report, collected } = replayed('media/sample/recording.json');
		return timelinePage(report, timelineOf(collected.facts, report), 'command:report');
	},
	'no response': () => {
		const none = each(() => 0).map((_, index) => silent(index));
		return toHtml(runOf(factsOf({ statuses: none, memberLists: none, linearizableReads: none, metrics: none })), '1');
	},
};

/** Colors that VS Code sets for code in pages, in its light high contrast theme. */
const codeColors = '<style>code { color: #fff; background-color: #09345f; }</style>';

describe('The exported page in a browser @release', () => {
	let browser: Browser;

	before(async () => {
		browser = await startBrowser();
	});
	after(() => browser?.close());

	for (const [name, page] of Object.entries(pages)) {
		it(`is accessible and fits into 300 pixels: ${name}`, async () => {
			for (const colorScheme of ['light', 'dark'] as const) {
				const tab = await browser.newPage({ viewport: { width: 1000, height: 800 }, colorScheme });
				await tab.setContent(page().replace('<head>', `<head>${codeColors}`));
				assert.deepEqual(await accessibilityProblems(tab.mainFrame()), []);
				await tab.setViewportSize({ width: 300, height: 800 });
				assert.equal(await tab.evaluate('document.documentElement.scrollWidth'), 300);
				await tab.close();
			}
		});
	}
});
