import assert from 'node:assert/strict';
import { objectIn } from '../../../../src/kubernetes/analysis/object-of-finding.ts';

describe('The object of a finding', () => {
	it('is found in the facts of a later poll without reading their lists again', () => {
		let looks = 0;
		const objects = Array.from({ length: 100 }, (_, index) => ({
			apiVersion: 'v1',
			kind: 'Pod',
			get metadata() {
				looks++;
				return { name: `web-${index}`, namespace: 'shop', uid: String(index) };
			},
		}));
		const [pods, reference] = [
			{ served: true, objects },
			{ apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-7' },
		];
		assert.equal(objectIn({ pods, now: 1 }, reference), objects[7]);
		looks = 0;
		assert.equal(objectIn({ pods, now: 2 }, reference), objects[7]);
		assert.equal(objectIn({ pods, now: 2 }, { ...reference, apiVersion: 'other.example/v1' }), undefined);
		assert.equal(looks, 0);
	});
});
