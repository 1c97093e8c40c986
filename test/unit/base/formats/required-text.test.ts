import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { listRequiredTexts } from '../../../../src/base/formats/required-text.ts';

describe('The texts that a pattern requires', () => {
	it('are the longest plain part of each alternative', () => {
		assert.deepEqual(listRequiredTexts(/^Failed (?:to|a(b|c)) \w+ the Pods?$|x509: [(|]{2}/), [' the pod', 'x509: ']);
	});

	it('do not include the letters of an escape, and are empty if all is optional or in a group', () => {
		for (const pattern of [/\u00b5\x1b\cA\s/, /(?<name>abc)\k<name>/, /a?b*c{0,3}/, /\p{Cc}abc/u]) {
			assert.deepEqual(listRequiredTexts(pattern), [''], String(pattern));
		}
	});

	it('are in each text that it matches', () => {
		const atom = fc.constantFrom('a', 'B', 'ab', '.', '\\.', '\\(', '\\\\', '[a(]', '[^|]', '(a|b)', '(?:(b)a)', '\\d');
		const piece = fc.tuple(atom, fc.constantFrom('', '', '', '?', '*', '+', '+?', '{2}', '{0,2}?', '|', '(?!b)'));
		const texts = fc.array(fc.string({ unit: fc.constantFrom(...'aabbB.(\\1'), maxLength: 8 }), { minLength: 30 });
		const property = fc.property(fc.array(piece, { maxLength: 4 }), texts, (pieces, all) => {
			const pattern = new RegExp(pieces.flat().join(''), 'i');
			const required = listRequiredTexts(pattern);
			return all.every(text => !pattern.test(text) || required.some(each => text.toLowerCase().includes(each)));
		});
		fc.assert(property, { seed: 1, numRuns: 500 });
	});
});
