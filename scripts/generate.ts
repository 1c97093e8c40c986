import { writeFile } from 'node:fs/promises';
import { checkLists, writeCheckLists } from './check-files.ts';
import { vscodePage, vscodePagePath } from './vscode-page.ts';

/** Writes the generated files. With `--check` it fails if one is outdated, or if a sentence cannot be translated. */
const isCheck = process.argv.includes('--check');
if (!isCheck) {
	writeCheckLists();
}
// Imported later, because it imports the checks and needs the lists.
const { generatedFiles, staleFiles } = await import('./generated-files.ts');
if (isCheck) {
	const { problemsOfWords } = await import('./words.ts');
	const others = new Map([...checkLists(), [vscodePagePath, await vscodePage()]]);
	const stale = (await staleFiles(others)).map(path => `Out of date: ${path}. Run: npm run generate`);
	const problems = [...problemsOfWords(), ...stale];
	process.stderr.write(problems.map(problem => `${problem}\n`).join(''));
	process.exitCode = problems.length === 0 ? 0 : 1;
} else {
	for (const [path, text] of await generatedFiles()) {
		await writeFile(path, text);
	}
	// Last, because it reads the generated parts of package.json.
	await writeFile(vscodePagePath, await vscodePage());
}
