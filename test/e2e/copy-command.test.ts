import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stepList } from '../../src/report/page/advice-part.ts';
import { documentOf } from '../../src/report/page/page.ts';
import { startBrowser } from '../support/browser-window.ts';

const script = join(import.meta.dirname, '..', '..', 'dist', 'webview-cluster.js');

/** The page and its script in a browser. The API of VS Code is a double that ignores its messages. */
describe('The copy button of a command', () => {
	it('copies exactly that command @release', async () => {
		const commands = ['etcdctl alarm list', `mv "\${DATA_DIR:?}" '<a> & b'`];
		const steps = stepList([{ kind: 'run', text: 'Run `quorum defrag` first.', commands }], { canCopy: true });
		const html = documentOf('', steps, { src: '/webview.js', nonce: 'a' });
		await using browser = await startBrowser();
		const page = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
		await page.route('**/*', route =>
			route.request().url().endsWith('.js')
				? route.fulfill({ contentType: 'text/javascript', body: readFileSync(script) })
				: route.fulfill({ contentType: 'text/html', body: html }),
		);
		await page.addInitScript('window.acquireVsCodeApi = () => ({ setState() {}, postMessage() {} })');
		await page.goto('http://localhost/');
		for (const [index, command] of ['quorum defrag', ...commands].entries()) {
			await page.getByRole('button', { name: 'Copy' }).nth(index).click();
			await page.locator('[data-copied]').nth(index).waitFor();
			assert.equal(await page.evaluate('navigator.clipboard.readText()'), command);
		}
	}).timeout(60_000);
});
