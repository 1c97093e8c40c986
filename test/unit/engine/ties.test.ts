import assert from 'node:assert/strict';
import { settleTies } from '../../../src/engine/ties.ts';

describe('A tie between causes', () => {
	const causes = [{ id: 'open', isFallback: true }, { id: 'likely' }, { id: 'proved', isProved: true }] as never[];
	const settle = (...rules) => settleTies(causes, rules).map(({ id }) => id);

	it('goes to the higher grade, unless a rule says otherwise', () => {
		assert.deepEqual(settle(), ['proved', 'likely', 'open']);
		assert.deepEqual(settle({ winners: ['likely'], losers: ['proved'] }), ['likely', 'proved', 'open']);
	});

	it('cannot have rules that contradict each other, or name no cause', () => {
		const rule = { winners: ['likely'], losers: ['proved'] };
		assert.throws(() => settle(rule, { winners: ['proved'], losers: ['likely'] }), /beat each other/);
		assert.throws(() => settle({ ...rule, losers: ['prooved'] }), /No cause has the ID prooved/);
	});
});
