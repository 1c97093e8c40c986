import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Administrator, inThisProcess, printedCommands } from './administrator.ts';
import { divergedClusters, orders, type Diverged } from './diverged-clusters.ts';
import { keysAt } from './plain-keys.ts';

/** The keys of each member that runs and has not been removed, by its name. */
async function readCopies({ cluster }: Administrator, removed: string): Promise<Map<string, string[]>> {
	const members = cluster.members.filter(({ name, running }) => running && name !== removed);
	return new Map(await Promise.all(members.map(async each => [each.name, await keysAt(each)])));
}

/** Tries each plan on these of the `divergedClusters`. Several files share them, so that they run side by side. */
export function describePlansOn(isWanted: (title: string) => boolean): void {
	describe('Plans on a cluster whose members differ', function () {
		this.timeout(300_000);

		for (const [title, build] of Object.entries(divergedClusters).filter(([each]) => isWanted(each))) {
			describe(title, () => {
				let diverged: Diverged;
				let admin: Administrator | undefined;
				const prepare = async (): Promise<Administrator> => {
					if (!admin) {
						diverged = await build();
						admin = await Administrator.of(diverged.cluster, inThisProcess);
					}
					return admin;
				};
				const discard = async (): Promise<void> => {
					await admin?.close();
					admin = undefined;
				};
				after(discard);

				it('keeps the older snapshot, and calls none verified that lacks keys', async () => {
					const user = await prepare();
					const folder = join(user.folder, 'backups');
					const ran = await user.run(['snapshot', 'save', join(folder, 'new.db'), '--keep', '1']);
					assert.notEqual(ran.code, 0, ran.stderr);
					assert.doesNotMatch(ran.stdout + ran.stderr, /snapshots deleted|delete older ones/);
					if (/Verified:/.test(ran.stderr)) {
						const saved = await user.keysIn(join(folder, 'new.db'));
						assert.deepEqual(
							diverged.acknowledged.filter(key => !saved.includes(key)),
							[],
						);
					}
					const saved = [];
					for (const [index, words] of printedCommands(ran).entries()) {
						const file = join(folder, `side-${index}.db`);
						const side = await user.run([...words, file]);
						assert.equal(side.code, 0, side.stderr);
						assert.match(side.stderr, /its data is in doubt/);
						saved.push(await user.keysIn(file));
					}
					assert.ok(readdirSync(folder).length > 0, ran.stderr);
					assert.ok(saved.length === 0 || diverged.acknowledged.every(key => saved.join().includes(key)));
				});

				it('loses no key that the plan has not named, also with the command of each refusal', async () => {
					const { cluster } = await prepare();
					const waiting = [
						['compact'],
						['keys', 'delete', '/ord', '--prefix'],
						['keys', 'put', orders[0], 'other'],
						['alarm', 'disarm', '--alarm', 'CORRUPT'],
						['member', 'add', 'm1', 'PEER_URL'],
						['member', 'update', 'm1', 'PEER_URL'],
						...['replace', 'remove'].flatMap(verb => cluster.members.map(({ name }) => ['member', verb, name])),
					];
					const tried = new Set(waiting.map(words => words.join(' ')));
					let completed = 0;
					for (const words of waiting) {
						const user = await prepare();
						const before = await readCopies(user, '');
						const ran = await user.run(words.map(word => word.replace('PEER_URL', user.cluster.member(1).peerUrl)));
						const story = `quorum ${words.join(' ')}\n${ran.stdout}\n${ran.stderr}`;
						if (ran.code === 2) {
							assert.deepEqual(await readCopies(user, ''), before, story);
							for (const printed of printedCommands(ran).filter(([command]) => command !== 'snapshot')) {
								const next = printed
									.slice(0, printed.indexOf('--endpoints'))
									.join(' ')
									.replace(/http:\S+/, 'PEER_URL');
								if (!tried.has(next)) waiting.push(next.split(' '));
								tried.add(next);
							}
							assert.ok(!words.includes('--from'), `A printed command was refused: ${story}`);
							continue;
						}
						assert.equal(ran.code, 0, story);
						completed++;
						const [, verb, name] = words;
						const copies = await readCopies(user, verb === 'remove' ? name : '');
						const isNamed = (key: string) =>
							user.losses().includes(key) || /has the data of a former member/.test(user.losses());
						const wasThere = (key: string) => [...before.values()].flat().includes(key) || verb === 'add';
						const isKept = (key: string) => [...copies.values()].flat().includes(key);
						assert.deepEqual(
							diverged.acknowledged.filter(key => wasThere(key) && !isKept(key) && !isNamed(key)),
							[],
							story,
						);
						if (verb === 'replace') {
							const source = words.includes('--from') ? words.at(-1) : diverged.intact;
							assert.deepEqual(copies.get(name), before.get(source), `The new member has other data: ${story}`);
						}
						await discard();
					}
					assert.ok(completed > 0 || title.startsWith('an empty first member'), 'No plan led out of this state.');
				});
			});
		}
	});
}
