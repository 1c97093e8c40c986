import assert from 'node:assert/strict';
import { explain } from '../../../../src/engine/explain.ts';
import { findNewPart, listFailures } from '../../../../src/engine/failures.ts';
import { applyFileChange } from '../../../../src/host/changes/apply-edits.ts';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { listGuesses } from '../../../../src/model/states/suspect-change.ts';
import { fitsScreen, toText } from '../../../../src/report/text.ts';
import { keptFolder, readDrill } from '../../../drills/store.ts';
import { compareRuns, listChanges, runOfText } from '../../../support/compared-runs.ts';

async function compare(name: string) {
	const { earlier, evidence, chores } = readDrill(keptFolder, name);
	assert.ok(chores.length > 10);
	const before = runOfText(earlier);
	return { before, run: await compareRuns(before, runOfText(evidence.ssh.recording)) };
}

function textOf({ collected }, { host, path }): string {
	return collected.facts.hosts.find(({ name }) => name === host).state.files.find(file => file.path === path).text;
}

describe('Among the changes of a working day', () => {
	it('that of the fault is first, and is the first guess', async () => {
		const { run } = await compare('etcd-701-001');
		assert.match(listChanges(run.report)[0], /on etcd-2, --advertise-client-urls \S+ → \S+/);
		assert.match(listGuesses(run)[0].item.text, /--advertise-client-urls/);
	});

	it('a flag whose JSON has lost its quotes is one setting, and its fix is the earlier file', async () => {
		const { before, run } = await compare('etcd-701-003');
		assert.match(listChanges(run.report)[0], /on etcd-2, set --log-rotation-config-json to \{…\}$/);
		const [fix] = findChanges(run.report.causes.flatMap(({ steps }) => steps));
		for (const change of [fix, ...listGuesses(run)[0].putBack.changes]) {
			assert.equal(applyFileChange(change, textOf(run, change)), textOf(before, change));
		}
	});

	it('a setting on all hosts is one guess, although two of them have another change in that file', async () => {
		const { run } = await compare('etcd-41-003');
		const [{ item, putBack, inTimeline }, second] = listGuesses(run);
		assert.match(item.text, /set --tls-max-version to \S+; set --metrics to extensive \(on etcd-3\);/);
		assert.deepEqual(
			putBack.changes.map(({ host }) => host),
			['etcd-1', 'etcd-2', 'etcd-3', 'etcd-4', 'etcd-5'],
		);
		assert.deepEqual([inTimeline.length, second], [3, undefined]);
	});

	it('an emptied file on all hosts is one guess, which gives each host its own lines', async () => {
		const { run } = await compare('etcd-41-005');
		const [{ item, putBack }] = listGuesses(run);
		assert.match(item.text, /and 2 more, the file is now empty$/);
		assert.equal(putBack.changes.length, 5);
		for (const change of putBack.changes) {
			assert.match(applyFileChange(change, ''), new RegExp(`^ETCD_NAME=${change.host}$`, 'm'));
		}
	});

	it('a state in which a member was already down had its fault, whatever else it showed', async () => {
		const { run } = await compare('etcd-41-003');
		const [failure] = listFailures(explain(run.report));
		const down = failure.signs.filter(sign => sign.startsWith('host/component-down'));
		assert.ok(2 * down.length < failure.signs.length);
		assert.equal(findNewPart(failure, new Set(down)), undefined);
		assert.equal(findNewPart(failure, new Set(down.slice(1))), failure);
	});

	it('the first stays in a text that is longer than the screen', async () => {
		const text = toText((await compare('etcd-41-005')).run.report);
		assert.ok(!fitsScreen(text));
		assert.match(text, /What changed .*\n.*the file is now empty/);
	});

	it('none is a guess beside a proved cause that names none', async () => {
		const { run } = await compare('etcd-701-005');
		assert.ok(run.changes.some(({ putBack }) => putBack));
		assert.deepEqual(listGuesses(run), []);
	});
});
