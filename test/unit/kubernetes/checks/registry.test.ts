import assert from 'node:assert/strict';
import { checkIds, fileOfCheck } from '../../../../scripts/check-files.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { describeRemedy } from '../../../../src/engine/remedy.ts';

describe('the list of Kubernetes checks', () => {
	it('contains each file of both folders once', async () => {
		const files = [...checkIds('kubernetes'), ...checkIds('cluster-api')];
		assert.deepEqual(clusterChecks.map(({ id }) => id).sort(), files.sort());
		for (const id of files) {
			// A module in these folders only contains a check, which the assertion verifies.
			const module = (await import(new URL(`../../../../${fileOfCheck(id)}`, import.meta.url).href)) as {
				readonly default?: { readonly id?: string };
			};
			assert.deepEqual(Object.keys(module), ['default'], id);
			assert.equal(module.default?.id, id);
		}
	});

	it('has a title, a remedy, and a source for each parameter', () => {
		for (const { id, title, remedy, params } of clusterChecks) {
			assert.match(title, /^\S.*[^.\s]$/, id);
			assert.match(describeRemedy({ remedy }), /^\S.*\.$/, id);
			for (const [name, { description, source }] of Object.entries(params)) {
				assert.ok(description.length > 10 && source.length > 3, `${id}.${name}`);
			}
		}
	});
});
