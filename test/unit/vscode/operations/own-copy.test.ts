import assert from 'node:assert/strict';
import { ownCopyOf } from '../../../../src/vscode/operations/own-copy.ts';

describe('The copy of a workspace connection', () => {
	const team = { name: 'shop', endpoints: ['https://10.0.0.1:2379'], caFile: '/work/ca.crt' };

	it('is unlocked, and is used again the next time', () => {
		assert.deepEqual(ownCopyOf(team, []), { ...team, access: 'operations' });
		assert.equal(ownCopyOf(team, [{ ...team, name: 'renamed' }]).name, 'renamed');
	});

	it('does not replace a connection with the same name', () => {
		const own = ['shop', 'shop-2'].map(name => ({ name, endpoints: ['https://10.9.9.9:2379'] }));
		assert.equal(ownCopyOf(team, own).name, 'shop-3');
	});

	it('is marked as production if any connection to one of its members is', () => {
		const marked = { name: 'prod', endpoints: ['10.0.0.1', '10.0.0.2'], caFile: '/ca.crt', isProduction: true };
		assert.equal(ownCopyOf(team, [marked]).isProduction, true);
		assert.equal(ownCopyOf({ ...team, isProduction: true }, [team]).isProduction, true);
		assert.equal(ownCopyOf(team, [{ ...marked, endpoints: ['10.0.0.2'] }]).isProduction, undefined);
	});
});
