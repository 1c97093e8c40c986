import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBrowser } from '../test/support/browser-window.ts';
import { root } from './setup/paths.mjs';

/** Cuts the pictures of the README and the walkthrough from the screenshots of tests. */
const editor = { x: 353, y: 36, width: 1008, height: 700 };
const smallEditor = { x: 353, y: 36, width: 922, height: 650 };
const pictures = [
	{ file: 'screenshot.png', step: 'fix-unit-1-card', clip: { x: 0, y: 36, width: 1280, height: 575 } },
	{ file: 'sidebar.png', step: 'layout-failing-deployment-light', clip: { x: 0, y: 36, width: 1366, height: 495 } },
	{ file: 'markers.png', step: 'lint-extension-host', clip: smallEditor },
	{ file: 'walkthrough/diagnose.png', step: 'demo-diagnosed', clip: editor },
	{ file: 'walkthrough/fix.png', step: 'demo-marker', clip: { ...editor, height: 440 } },
	{ file: 'walkthrough/cure.png', step: 'fix-unit-3-cured', clip: { ...smallEditor, height: 410 } },
];

const browser = await startBrowser();
try {
	const tab = await browser.newPage({ viewport: { width: 1366, height: 900 } });
	for (const { file, step, clip } of pictures) {
		const source = join(root, 'out', 'screenshots', `${step}.png`);
		if (!existsSync(source)) throw new Error(`${source} is missing. Run "npm run test:release -- e2e" first.`);
		await tab.setContent(`<body style="margin:0"><img src="data:image/png;base64,${readFileSync(source, 'base64')}">`);
		await tab.screenshot({ path: join(root, 'media', file), clip });
	}
} finally {
	await browser.close();
}
