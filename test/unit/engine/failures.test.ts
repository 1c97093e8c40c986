import assert from 'node:assert/strict';
import { findNewPart } from '../../../src/engine/failures.ts';
import { subjectKey } from '../../../src/model/subject.ts';

describe('The part of a failure that an earlier state lacked', () => {
	const findingOf = (kindName: string, name: string) => ({
		message: `${name} crashes.`,
		subject: { kind: 'object', apiVersion: 'apps/v1', kindName, namespace: 'shop', name },
	});
	const signsOf = findings => findings.map(({ subject }) => subjectKey(subject));
	const old = ['a', 'b', 'c'].map(name => findingOf('Deployment', name));
	const findNew = (...findings) =>
		findNewPart({ findings, signs: signsOf(findings), texts: [], certainty: 'open' }, new Set(signsOf(old)))?.findings;

	it('is a workload that has begun to fail beside older ones, but not a new pod', () => {
		const added = findingOf('Deployment', 'd');
		assert.deepEqual(findNew(...old, added), [added]);
		assert.equal(findNew(...old, findingOf('Pod', 'a-x')), undefined);
	});
});
