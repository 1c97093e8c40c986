/** No cycle of imports in src, also not through `import()` or types. The layers are in eslint.config.mjs. */
module.exports = {
	forbidden: [{ name: 'no-import-cycle', severity: 'error', from: {}, to: { circular: true } }],
	options: { includeOnly: '^src/', tsPreCompilationDeps: true, skipAnalysisNotInRules: true },
};
