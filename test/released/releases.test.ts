import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readFavorites } from '../../src/vscode/kubernetes/favorites.ts';
import { startApiServerDouble, stateDouble, type ApiServerDouble } from './doubles.ts';
import { promisesOf, quorum, releases, releasesFolder, typedFieldsOf, unpack } from './release.ts';
import { storedFields } from './stored-fields.ts';
import { settings, surface, type Names } from './surface.ts';

const present = surface();

function assertKept(released: readonly string[] = [], now: readonly string[] = [], hint = ''): void {
	const kept = new Set(now);
	const missing = released.filter(name => !kept.has(name));
	assert.ok(missing.length === 0, `Released, but missing now: ${missing.slice(0, 20).join('; ')}\n${hint}`);
}

for (const release of releases) {
	const pathOf = (name: string): string => join(releasesFolder, release, name);
	const jsonOf = (name: string): Names => JSON.parse(readFileSync(pathOf(name), 'utf8')) as Names;

	describe(`The names of release ${release}`, () => {
		const released = jsonOf('surface.json');
		for (const [group, names] of Object.entries(released).filter(([, each]) => each.length > 0)) {
			it(`stay: ${group}`, () => assertKept(names, present[group]));
		}

		it('stay: check IDs in quorum.severity', () => {
			assertKept(released['checks'], Object.keys(settings.get('quorum.severity')?.properties ?? {}));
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
					storedFields(),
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
		});
		after(() => server.close());

		for (const [command, expected] of Object.entries(jsonOf('expected.json'))) {
			it(`work with quorum ${command}`, async () => {
				const printed = await quorum(home, command);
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
