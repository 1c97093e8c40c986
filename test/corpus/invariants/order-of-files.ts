import assert from 'node:assert/strict';
import { inspectTexts } from '../../support/case-texts.ts';
import type { Invariant } from '../invariant.ts';

async function outline(files) {
	const { code, report } = await inspectTexts(Object.fromEntries(files));
	return [code, (report.causes ?? []).map(({ cause }) => cause)];
}

export const orderOfFiles: Invariant = {
	title: 'The saved logs of several members give the same causes in the opposite order of the files',
	async check({ access, drill, evidence }, count) {
		if (access !== 'saved' || !drill.name.startsWith('etcd')) return;
		count('another order of files');
		const files = Object.entries(evidence.files).map(([name, text]) => [name, text.trimEnd().split('\n')]);
		// The shared run has read a folder, which can have another exit code than its files by their names.
		assert.deepEqual(await outline(files.toReversed()), await outline(files));
	},
};
