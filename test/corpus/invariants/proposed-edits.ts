import assert from 'node:assert/strict';
import { isMasked } from '../../../src/base/masks.ts';
import { addedErrors } from '../../../src/config/lint/added-errors.ts';
import { parseFile } from '../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { machinesOf } from '../../../src/host/analysis/machine.ts';
import { applyFileChange } from '../../../src/host/changes/apply-edits.ts';
import type { FileChange } from '../../../src/model/changes/file-change.ts';
import type { Drill } from '../../drills/drill.ts';
import type { Invariant } from '../invariant.ts';

function assertUndoesFault({ host, edits }: FileChange, { faults, harmless }: Drill): void {
	const own = faults.filter(({ hosts }) => hosts.includes(host));
	const isInFile = own.some(({ kind }) => ['setting', 'default', 'unit', 'pod', 'file'].includes(kind));
	assert.ok(isInFile, `No file on ${host} has a fault.`);
	const kept = harmless
		.filter(({ target }) => own.every(fault => fault.target !== target))
		.flatMap(({ words }) => words);
	for (const { name } of edits) {
		assert.ok(!kept.includes(name.replace(/^--/, '')), `${name} is harmless.`);
	}
}

export const proposedEdits: Invariant = {
	title: 'A proposed edit applies, adds no error, writes no masked value, and leaves what is right',
	check({ run, drill }, count) {
		const machines = machinesOf(run?.collected.facts.hosts ?? []);
		const changes = (run?.report.causes ?? []).flatMap(({ steps = [] }) => steps.flatMap(step => step.changes ?? []));
		for (const change of changes.filter(each => each.kind === 'edit-file')) {
			count('a proposed edit');
			const { host, path, edits } = change;
			const file = machines.find(({ name }) => name === host)?.state.files.find(each => each.path === path);
			const { text } = file ?? assert.fail(`${path} was not read on ${host}.`);
			const edited = applyFileChange(change, text);
			assert.notEqual(edited, text);
			assert.ok(!isMasked(JSON.stringify(edits)), `An edit of ${path} has a masked value.`);
			const files = { before: parseFile({ path, text }), after: parseFile({ path, text: edited }) };
			assert.deepEqual(addedErrors([files], { settings: defaultSettings, targets: {} }), []);
			if (drill) assertUndoesFault(change, drill);
		}
	},
};
