import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { replayFile } from '../../src/app/runs/replay.ts';
import { addToHistory, readRunHistory } from '../../src/app/runs/run-history.ts';
import { loadConnections, replaceConnection } from '../../src/etcd/client/connections.ts';
import { readEventHistory, writeEventHistory } from '../../src/kubernetes/client/event-history.ts';
import { mergeHistory } from '../../src/kubernetes/events/history.ts';
import { resumePlan } from '../../src/operations/run/execute-plan.ts';
import { continueJournal, readJournal } from '../../src/operations/run/journals.ts';
import { fileExecutor } from '../../src/operations/run/snapshots/file-executor.ts';
import { addToCatalogue, readCatalogue } from '../../src/storage/node/snapshot-catalogue.ts';
import { readFavorites, toggleFavorite } from '../../src/vscode/kubernetes/favorites.ts';
import { notedExecutors, unlocked, yesHost } from '../support/plans.ts';
import { eventsFile, startApiServerDouble, stateDouble, type ApiServerDouble } from './doubles.ts';
import { quorum, unpack } from './release.ts';

const judging = { settings: { severity: {}, params: {} }, only: [] };

/** Each changes the first record of a file. */
const faults: readonly (readonly [string, (text: string) => string, RegExp])[] = [
	[
		'from a newer Quorum',
		text => text.replace(/\{(\s*"format": ?1,)?/, '{"format":2,'),
		/format 2 from a newer Quorum/,
	],
	['that is not JSON', text => text.replace('{', '{\xff'), /not valid JSON|lines? .* cannot be read/],
	[
		'without a field',
		text => text.replace(/"(takenAt|at|name)":/, '"other":'),
		/is missing|must have a name|lines? .* cannot be read/,
	],
];

describe('Stored data', function () {
	this.timeout(60_000);
	let server: ApiServerDouble;
	let home: string;
	let state: string;
	before(async () => {
		server = await startApiServerDouble();
	});
	beforeEach(() => {
		home = unpack('7a79f0e3', server);
		state = join(home, 'state', 'quorum');
	});
	after(() => server.close());

	const filesOf = (pattern: string): string[] => globSync(join(home, pattern)).sort();
	const bytesOf = (path: string): string => readFileSync(path, 'latin1');

	function change(pattern: string, edit: (text: string) => string): { path: string; bytes: string } {
		const [path = ''] = filesOf(pattern);
		const bytes = edit(bytesOf(path));
		assert.notEqual(bytes, bytesOf(path));
		writeFileSync(path, bytes, 'latin1');
		return { path, bytes };
	}

	for (const [fault, edit, message] of faults) {
		describe(`${fault} is reported and stays:`, () => {
			it('recording', async () => {
				const { path, bytes } = change('recording.json', edit);
				await assert.rejects(replayFile(path, judging), message);
				assert.equal(bytesOf(path), bytes);
			});

			it('run history', async () => {
				const { path, bytes } = change('state/quorum/runs/*/*', edit);
				const run = await replayFile(join(home, 'recording.json'), judging);
				// One run before the unreadable one, and one after it.
				for (const takenAt of [0, run.report.takenAt + 86_400_000]) {
					const history = await readRunHistory(run.collected.facts, state);
					const { report } = await addToHistory({ ...run, report: { ...run.report, takenAt } }, history, {
						keepRuns: 1,
						only: [],
					});
					assert.match(report.notes.find(note => note.includes(path)) ?? '', message);
					assert.equal(filesOf('state/quorum/runs/*/*').length, 2);
				}
				assert.equal(bytesOf(path), bytes);
			});

			it('connections', async () => {
				const { path, bytes } = change('config/quorum/*', edit);
				await assert.rejects(replaceConnection(path, 'new', { name: 'new', endpoints: [] }), message);
				await assert.rejects(replaceConnection(path, 'shop'), message);
				assert.equal(bytesOf(path), bytes);
			});

			it('journal', async () => {
				const { path, bytes } = change('state/quorum/plans/*member-add*', text => text.replace(/.*\n$/, edit));
				const runner = { folder: state, connection: unlocked, secrets: {}, executors: notedExecutors().executors };
				await assert.rejects(resumePlan(basename(path, '.jsonl'), runner, yesHost()), message);
				const { code, stdout, stderr } = await quorum(home, 'plan list');
				assert.deepEqual([code, stdout.match(/completed/g)?.length], [2, 2]);
				assert.match(stderr, /member-add\.jsonl:\d+ cannot be read/);
				assert.equal(bytesOf(path), bytes);
			});

			it('snapshot catalog', async () => {
				const [newest] = await readCatalogue(state);
				assert.ok(newest);
				const known = filesOf('state/quorum/catalogue/*');
				const older = { ...newest, path: `${newest.path}.older`, takenAt: 1, verifiedAt: Date.now() + 60_000 };
				writeFileSync(older.path, readFileSync(newest.path));
				await addToCatalogue(state, older);
				const added = filesOf('state/quorum/catalogue/*').find(each => !known.includes(each)) ?? '';
				const { path, bytes } = change(`state/quorum/catalogue/${basename(added)}`, edit);
				await assert.rejects(addToCatalogue(state, older), message);
				const { signal } = new AbortController();
				const pruned = await fileExecutor(state).act(
					{
						kind: 'file',
						operation: 'prune-snapshots',
						folder: dirname(older.path),
						clusterId: older.clusterId,
						keep: 1,
					},
					{ deadline: signal, cancelled: signal, timeoutMs: 60_000, tell: () => undefined },
				);
				assert.match(pruned ?? '', message);
				const { code, stdout, stderr } = await quorum(home, 'snapshot list');
				assert.deepEqual([code, stdout.match(/good/g)?.length, stderr.includes(path)], [2, 1, true]);
				assert.deepEqual([bytesOf(path), existsSync(older.path)], [bytes, true]);
			});

			it('event history', async () => {
				const { path, bytes } = change(eventsFile, edit);
				const { stdout } = await quorum(home, 'events --kubeconfig kubeconfig --history --format json');
				assert.match(stdout, message);
				assert.match(stdout, /billing-2/);
				assert.equal(bytesOf(path).replace('"format":1,', ''), bytes);
			});
		});
	}

	it('of a newer Quorum stays if it arrives between reading and writing', async () => {
		const run = await replayFile(join(home, 'recording.json'), judging);
		const history = await readRunHistory(run.collected.facts, state);
		const { events } = await readEventHistory(state, 'released');
		const changed = [eventsFile, 'state/quorum/runs/*/*'].map(pattern => change(pattern, () => '{"format":2}\n'));
		await writeEventHistory(state, 'released', events);
		await addToHistory({ ...run, report: { ...run.report, takenAt: run.report.takenAt + 86_400_000 } }, history, {
			keepRuns: 1,
			only: [],
		});
		changed.forEach(({ path, bytes }) => assert.equal(bytesOf(path), bytes));
	});

	it('in unreadable favorites is reported and stays', async () => {
		for (const [stored, message] of [
			[{ favoriteContexts: ['a'], favoriteContextsFormat: 2 }, /newer Quorum/],
			[{ favoriteContexts: { a: true } }, /damaged/],
		] as const) {
			const values = structuredClone(stored);
			assert.match(readFavorites(stateDouble(values)).problem ?? '', message);
			await assert.rejects(toggleFavorite(stateDouble(values), 'b'), message);
			assert.deepEqual(values, stored);
		}
	});

	for (const cut of [1, 5]) {
		it(`stays when a journal without its last ${cut} bytes continues`, async () => {
			const { path, bytes } = change('state/quorum/plans/*', text => text.slice(0, -cut));
			const id = basename(path, '.jsonl');
			const { entries } = await readJournal(state, id);
			const journal = await continueJournal(state, id);
			await journal.write({ kind: 'approved', at: 1 });
			await journal.close();
			assert.deepEqual((await readJournal(state, id)).entries, [...entries, { kind: 'approved', at: 1 }]);
			assert.deepEqual(
				filesOf('state/quorum/plans/*.truncated').map(bytesOf),
				cut === 1 ? [] : bytes.split('\n').slice(-1),
			);
		});
	}

	describe('keeps unknown fields when it is rewritten:', () => {
		it('connections', async () => {
			const { path } = change('config/quorum/*', text => text.replaceAll('{', '{"through":{"file":"a"},'));
			const [, shop] = JSON.parse(bytesOf(path)) as unknown[];
			await replaceConnection(path, 'lab', { name: 'renamed', endpoints: [] });
			assert.deepEqual(JSON.parse(bytesOf(path)), [
				shop,
				{ format: 1, name: 'renamed', endpoints: [], through: { file: 'a' } },
			]);
			assert.deepEqual((await loadConnections(path))[1], { name: 'renamed', endpoints: [] });
		});

		it('event history', async () => {
			const current = (await readEventHistory(state, 'released')).events;
			const { path } = change(eventsFile, text => text.replace('{', '{"later":[1],'));
			await writeEventHistory(
				state,
				'released',
				mergeHistory((await readEventHistory(state, 'released')).events, current),
			);
			assert.match(bytesOf(path), /^\{"format":1,"later":\[1\],/);
		});

		it('snapshot catalog', async () => {
			change('state/quorum/catalogue/*', text => text.replace('{', '{"later":1,'));
			const [record] = await readCatalogue(state);
			assert.ok(record);
			await addToCatalogue(join(home, 'copy'), record);
			assert.match(filesOf('copy/catalogue/*').map(bytesOf).join(), /"format": 1,\s+"later": 1/);
		});
	});
});
