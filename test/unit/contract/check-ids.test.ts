import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { checks } from '../../../scripts/generated-files.ts';
import { dependentSymptoms } from '../../../src/engine/dependent-checks.ts';
import * as otherLists from '../../../src/model/symptom-checks.ts';
import { symptoms, type Symptom } from '../../../src/model/symptom.ts';

const lists = { ...otherLists, dependentSymptoms };

const anyId = /'((?:etcd|config|disk|host|log|kubernetes|cluster-api)\/[a-z0-9-]*[a-z0-9])'/g;

describe('check IDs', () => {
	const sources = globSync('src/**/*.ts').map(path => ({ path, text: readFileSync(path, 'utf8') }));

	it('are those of the checks that run', () => {
		const generated = [...readFileSync('src/model/check-ids.ts', 'utf8').matchAll(anyId)].map(([, id]) => id);
		assert.deepEqual(generated.toSorted(), checks.map(({ id }) => id).toSorted());
	});

	// The compiler does not see a wrong ID in a list of strings.
	it('exist wherever the code names one', () => {
		const ofCauses = sources.flatMap(({ text }) =>
			[...text.matchAll(/\b(?:id|cause): '([^']+)'/g)].map(([, id]) => id),
		);
		const known = new Set([...checks.map(({ id }) => id), ...ofCauses]);
		const unknown = sources.flatMap(({ path, text }) =>
			[...text.matchAll(anyId)].filter(([, id]) => !known.has(id)).map(([, id]) => `${path}: ${id}`),
		);
		assert.deepEqual(unknown, []);
	});

	for (const symptom of Object.keys(symptoms) as Symptom[]) {
		it(`are listed under ${symptom} as the checks declare it`, () => {
			const declared = checks.filter(({ symptomOf }) => symptomOf?.includes(symptom)).map(({ id }) => id);
			assert.notDeepEqual(declared, []);
			assert.deepEqual(lists[`${symptom}Symptoms`].toSorted(), declared.toSorted());
		});
	}
});
