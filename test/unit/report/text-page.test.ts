import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { textPageOf, verdictOfText } from '../../../src/report/page/text-page.ts';

const reportOf = (text: string) => explainCopied(text, 'paste', { settings: defaultSettings, targets: {}, now: 0 });

describe('The page of a copied text', () => {
	it('begins with the cause', async () => {
		const page = textPageOf(await reportOf('Error: etcdserver: mvcc: database space exceeded'), 'paste', {});
		assert.match(page, /<h1>[^<]*space quota[^<]*<\/h1>.*What to do/s);
	});

	it('does not call unknown text healthy', async () => {
		assert.deepEqual(verdictOfText(await reportOf('milk\n\nbread')), { level: 'unknown', sentence: 'No known cause.' });
	});

	it('shows the last errors as text', async () => {
		const page = textPageOf(
			await reportOf('E0102 03:04:05.000000 1 kubelet.go:10] "odd <b>widget</b> broke"'),
			'<i>',
			{},
		);
		assert.match(page, /does not know the cause.*odd &(?:lt|#60);b/s);
		assert.doesNotMatch(page, /<b>widget|<i>/);
	});
});
