import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replay } from '../src/app/runs/replay.ts';
import { placeFindings } from '../src/config/lint/place.ts';
import { parseFiles, specsOf } from '../src/config/parse/index.ts';
import { defaultSettings } from '../src/engine/check.ts';
import { pageOf } from '../src/report/page/page.ts';
import { actionsOf } from '../src/vscode/finding-actions.ts';
import { startBrowser } from '../test/support/browser-window.ts';
import { root } from './setup/paths.mjs';

/** Creates the pictures of the walkthrough: the cluster page of the sample as VS Code shows it. */
const folder = join(root, 'media', 'sample');
const files = globSync('*.yaml', { cwd: folder }).sort();
const set = parseFiles(
	files.map(name => ({ path: `manifests/${name}`, text: readFileSync(join(folder, name), 'utf8') })),
);
const source = { key: 'demo', name: 'demo', kind: 'connection', skipVerify: false } as const;
const recording = readFileSync(join(folder, 'recording.json'), 'utf8');
const run = replay(recording, { settings: defaultSettings, only: [] }, specsOf(set));
const report = placeFindings({ ...run.report, cluster: { ...run.report.cluster, name: source.name } }, set);
const shown = { ...run, report, judged: run.report, source, files: new Map(), titles: new Map() };
const href = 'command:quorum';
const page = pageOf(
	{ report, facts: run.collected.facts, checks: [] },
	{
		fileAt: () => href,
		actionsOf: about => actionsOf(shown, about).map(({ title, isMain = false }) => ({ label: title, isMain, href })),
		actions: [
			{ label: 'Diagnose Again', isMain: true, href },
			{ label: 'Run Maintenance…', href },
			{ label: 'Export Report…', href },
		],
	},
);

const browser = await startBrowser();
try {
	const tab = await browser.newPage({ viewport: { width: 1200, height: 800 }, colorScheme: 'light' });
	await tab.setContent(page);
	const walkthrough = (name: string) => ({ path: join(root, 'media', 'walkthrough', `${name}.png`) });
	await tab.locator('#members').screenshot(walkthrough('diagnose'));
	const fix = tab.locator('.card', { has: tab.locator('del') }).first();
	// Improvements are collapsed below a cause.
	await fix.locator('summary').click();
	await fix.screenshot(walkthrough('fix'));
} finally {
	await browser.close();
}
