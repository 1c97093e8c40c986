import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readFavorites } from '../../src/vscode/kubernetes/favorites.ts';
import { startApiServerDouble, stateDouble, type ApiServerDouble } from './doubles.ts';
import { promisesOf, quorum, releases, releasesFolder, typedFieldsOf, unpack, type Printed } from './release.ts';
import { movedFindings, removals, renamedChecks, withNewIds, withoutRemoved } from './removals.ts';
import { storedFields } from './stored-fields.ts';
import { settings, surface, type Names } from './surface.ts';

const present = surface();
const presentFields = storedFields();

function assertKept(released: readonly string[] = [], now: readonly string[] = [], hint = ''): void {
	const kept = new Set(now);
	const missing = released.filter(name => !kept.has(name));
	assert.ok(missing.length === 0, `Released, but missing now: ${missing.slice(0, 20).join('; ')}\n${hint}`);
}

const linted = new Map<string, Promise<Printed>>();

/** Lint reads only its file, which most releases have in common. */
function runOnce(home: string, command: string): Promise<Printed> {
	const [verb, file] = command.split(' ');
	if (verb !== 'lint') {
		return quorum(home, command);
	}
	const key = `${command}\n${readFileSync(join(home, file), 'utf8')}`;
	const printed = linted.get(key) ?? quorum(home, command);
	linted.set(key, printed);
	return printed;
}

describe('A removal', () => {
	const sections = readFileSync('CHANGELOG.md', 'utf8').split(/^#+ /m);
	const upgradeSteps = sections.filter(section => section.startsWith('Needs attention')).join('');
	const surfaces = releases.map(name => JSON.parse(readFileSync(join(releasesFolder, name, 'surface.json'), 'utf8')));

	for (const { group, names, mention } of removals) {
		it(`of ${mention} was released, is gone, and has an upgrade step`, () => {
			const released = surfaces.flatMap(each => each[group] ?? []);
			assert.deepEqual(
				names.filter(name => !released.includes(name) || present[group].includes(name)),
				[],
			);
			assert.ok(upgradeSteps.includes(`\`${mention}\``));
		});
	}

	for (const [old, id] of [...renamedChecks, ...movedFindings]) {
		it(`of ${old} leads to ${id} in the table of the changelog`, () => {
			assert.ok(present['checks'].includes(id));
			assert.match(upgradeSteps, new RegExp(`^\\| \`${old}\` +\\| \`${id}\` `, 'm'));
		});
	}
});

for (const release of releases) {
	const pathOf = (name: string): string => join(releasesFolder, release, name);
	const jsonOf = (name: string): Names => JSON.parse(readFileSync(pathOf(name), 'utf8')) as Names;

	describe(`The names of release ${release}`, () => {
		const released = jsonOf('surface.json');
		for (const [group, names] of Object.entries(released).filter(([, each]) => each.length > 0)) {
			it(`stay: ${group}`, () => assertKept(withoutRemoved(group, names), present[group]));
		}

		it('stay: check IDs in quorum.severity', () => {
			assertKept(
				withoutRemoved('checks', released['checks']),
				Object.keys(settings.get('quorum.severity')?.properties ?? {}),
			);
		});

		it('stay: the fields of its report', () => {
			const fields = typedFieldsOf(jsonOf('report.json')).map(field => field.replace(/(\[\])?: \w+$/, ''));
			assertKept(fields, present['reportFields']);
		});

		// Its fields are those of 7a79f0e3, except for the ones in earlier-forms.test.ts.
		if (release !== '6f5de89c') {
			it('stay: stored fields', () => {
				assertKept(
					gunzipSync(readFileSync(pathOf('stored-fields.txt.gz')))
						.toString()
						.split('\n'),
					presentFields,
				);
			});
		}
	});

	describe(`The files of release ${release}`, function () {
		this.timeout(60_000);
		let server: ApiServerDouble;
		let home: string;
		before(async () => {
			server = await startApiServerDouble();
			home = unpack(release, server);
			for (const path of globSync(join(home, 'suppressed', '*'))) {
				writeFileSync(path, withNewIds(readFileSync(path, 'utf8')));
			}
		});
		after(() => server.close());

		for (const [command, expected] of Object.entries(jsonOf('expected.json'))) {
			it(`work with quorum ${command}`, async () => {
				const printed = await runOnce(home, command);
				assertKept(expected, promisesOf(command, printed), printed.stderr);
				assert.doesNotMatch(printed.stdout + printed.stderr, /cannot be read/);
			});
		}

		if (existsSync(pathOf('editor-state.json'))) {
			it('have their favorites', () => {
				assert.deepEqual(readFavorites(stateDouble(jsonOf('editor-state.json'))), { keys: ['lab'] });
			});
		}
	});
}
