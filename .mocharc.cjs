/** Mocha runs all unit tests, or only the files that the command line names: `npm run unit -- FILE`. */
const named = process.argv.some(argument => /\.test\.ts$/.test(argument));

module.exports = {
	extension: ['ts'],
	...(named ? {} : { spec: 'test/unit/**/*.test.ts' }),
	require: ['./test/support/compile-cache.ts', './test/support/fail-on-bugs.ts', './test/support/own-state.ts'],
	reporter: 'dot',
	timeout: 30_000,
};
