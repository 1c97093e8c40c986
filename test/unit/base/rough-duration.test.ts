import assert from 'node:assert/strict';
import { setTranslations } from '../../../src/base/localize.ts';
import { formatRoughly } from '../../../src/base/rough-duration.ts';

describe('formatRoughly', () => {
	it('gives whole units, and at least a second', () => {
		const seconds = [-5, 0.2, 26.6, 59.7, 179, 7190, 7270, 30_000, 170_000, 300_000];
		assert.deepEqual(
			seconds.map(each => formatRoughly(each * 1000)),
			['1 sec', '1 sec', '26 sec', '59 sec', '2 min', '119 min', '2 hr', '8 hr', '47 hr', '3 days'],
		);
	});

	it('uses the units of the language', () => {
		setTranslations({ '{0} min': '{0}分钟' });
		try {
			assert.equal(formatRoughly(300_000), '5分钟');
		} finally {
			setTranslations({});
		}
	});
});
