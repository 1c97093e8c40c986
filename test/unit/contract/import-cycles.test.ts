import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeTempDir } from '../../support/temp-dir.ts';

describe('The rule against import cycles @ci', () => {
	it('reports cycles through static, dynamic and type imports, and no file outside them', () => {
		const cwd = makeTempDir('cycles');
		mkdirSync(join(cwd, 'src'));
		const files = {
			hub: "import './static.ts'; import './dynamic.ts'; import './types.ts'; export type Hub = 1;",
			static: "import './hub.ts';",
			dynamic: "export const load = () => import('./hub.ts');",
			types: "import type { Hub } from './hub.ts';",
			outside: "import './hub.ts';",
		};
		for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, 'src', `${name}.ts`), text);
		const program = resolve('node_modules/dependency-cruiser/bin/dependency-cruiser.mjs');
		const args = [program, '--config', resolve('.dependency-cruiser.cjs'), 'src'];
		const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
		assert.notEqual(status, 0);
		const reported = Object.keys(files).filter(name => stdout.includes(`src/${name}.ts`));
		assert.deepEqual(reported, ['hub', 'static', 'dynamic', 'types'], stdout + stderr);
	});
});
