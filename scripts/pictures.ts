import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBrowser } from '../test/support/browser-window.ts';
import { root } from './setup/paths.mjs';

/** Cuts the pictures of the README and the walkthrough from screenshots. `madeBy` is the command that saves one. */
const window = { x: 0, y: 0, width: 1366, height: 1080 };
const demo = 'npm run test:release -- e2e';
const editor = { x: 353, y: 36, width: 1008, height: 700 };
const pictures = [
	{ file: 'screenshot.png', step: 'context-light', clip: window, madeBy: 'node scripts/screenshots.ts context' },
	{ file: 'walkthrough/diagnose.png', step: 'demo-diagnosed', clip: editor, madeBy: demo },
	{ file: 'walkthrough/fix.png', step: 'demo-marker', clip: editor, madeBy: demo },
];

const browser = await startBrowser();
try {
	const tab = await browser.newPage({ viewport: window });
	for (const { file, step, clip, madeBy } of pictures) {
		const source = join(root, 'out', 'screenshots', `${step}.png`);
		if (!existsSync(source)) throw new Error(`${source} is missing. Run "${madeBy}" first.`);
		await tab.setContent(`<body style="margin:0"><img src="data:image/png;base64,${readFileSync(source, 'base64')}">`);
		await tab.screenshot({ path: join(root, 'media', file), clip });
	}
} finally {
	await browser.close();
}
