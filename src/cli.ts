#!/usr/bin/env node
// In the terminals of VS Code, the command runs on the Node.js of the editor, which can be as old as 22.19.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (major < 22 || (major === 22 && minor < 19)) {
	process.stderr.write(`quorum: needs Node.js 26 or later; this is ${process.versions.node}.\n`);
	process.exitCode = 2;
} else {
	const args = process.argv.slice(2);
	// In the build, these are separate scripts that use cached compiled code.
	const { run } = args[0] === 'lint' ? await import('./cli/start-lint.ts') : await import('./cli/start.ts');
	process.exitCode = await run(args);
	// Skips freeing the heap after all work is done.
	process.once('beforeExit', () => process.exit());
}
