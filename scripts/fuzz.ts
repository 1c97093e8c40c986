import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** Runs the property tests with damaged input and new seeds; a failure prints its seed. */
const mocha = join('node_modules', 'mocha', 'bin', 'mocha.js');
const flags = [
	'--no-config',
	'--require',
	'./test/support/fail-on-bugs.ts',
	'--extension',
	'ts',
	'--timeout',
	'3600000',
];
const files = [
	'test/fuzz/**/*.test.ts',
	'test/unit/config/parse/mutations.test.ts',
	'test/unit/app/runs/recording.test.ts',
];
const { status } = spawnSync(process.execPath, [mocha, ...flags, ...files], {
	stdio: 'inherit',
	env: { ...process.env, QUORUM_FUZZ: 'all' },
});
process.exitCode = status ?? 1;
