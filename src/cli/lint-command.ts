import { Command, Option } from 'commander';
import { defaultSettings } from '../engine/check.ts';
import { isNothingKnown } from '../engine/diagnose.ts';
import { ExpectedError } from '../base/errors.ts';
import type { Severity } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { readStandardInput, readText } from '../base/node/read-file.ts';
import { replaceFile } from '../base/node/write-file.ts';
import { failsOn } from './exit-code.ts';
import { version } from './product.ts';
import { terminalHost } from './terminal.ts';
import { notify, print } from './print.ts';

interface LintFlags {
	readonly kubernetesVersion?: string;
	readonly etcdVersion?: string;
	readonly fix?: boolean;
	readonly migrate?: boolean;
	readonly format: 'text' | 'json' | 'sarif';
	readonly failOn: Severity | 'never';
}

export function lintCommand(exit: (code: number) => void): Command {
	return new Command('lint')
		.description(t('Check control plane configuration files offline'))
		.argument('<path...>', t('files or folders; - reads from standard input'))
		.option('--kubernetes-version <version>', t('version to assume for files that do not specify one'))
		.option('--etcd-version <version>', t('version to assume for files that do not specify one'))
		.option('--fix', t('fix problems automatically, preserving comments and formatting'))
		.option('--migrate', t('migrate kubeadm files to the latest API version, preserving comments and formatting'))
		.addOption(new Option('--format <format>', t('report format')).choices(['text', 'json', 'sarif']).default('text'))
		.addOption(
			new Option('--fail-on <severity>', t('exit with code 1 if there are problems of this severity or higher'))
				.choices(['error', 'warning', 'never'])
				.default('error'),
		)
		.action(async (paths: readonly string[], flags: LintFlags) => exit(await lintFromTerminal(paths, flags)));
}

/** File name for standard input. */
const stdin = '<stdin>';

async function lintFromTerminal(paths: readonly string[], flags: LintFlags): Promise<number> {
	// Imported here because only this command needs the YAML library and the tables.
	const { lintFiles, renderLint, targetVersion } = await import('../config/lint/lint-files.ts');
	const kubernetes = targetVersion(flags.kubernetesVersion);
	const etcd = targetVersion(flags.etcdVersion);
	const targets = { ...(kubernetes !== undefined && { kubernetes }), ...(etcd !== undefined && { etcd }) };
	const options = { settings: defaultSettings, targets, now: Date.now() };
	if ((flags.fix || flags.migrate) && paths.includes('-')) {
		throw new ExpectedError(t('--fix and --migrate cannot change standard input. Specify a file.'));
	}
	const { files, skipped } = await readFiles(paths);
	const migrated = flags.migrate ? await migrateAll(files) : files;
	const fixedFiles = flags.fix ? await fixAll(migrated, options) : migrated;
	const run = await lintFiles(fixedFiles, paths, options, skipped, terminalHost().signal);
	await print(renderLint(run, flags.format, version));
	return isNothingKnown(run.report) ? 2 : failsOn(run.report, flags.failOn);
}

type Lint = typeof import('../config/lint/lint.ts');
type Files = Parameters<Lint['lint']>[0];

async function readFiles(paths: readonly string[]): Promise<{ files: Files; skipped: readonly string[] }> {
	const { readLintFiles } = await import('../config/lint/lint-files.ts');
	const named = paths.filter(path => path !== '-');
	const read = named.length > 0 ? await readLintFiles(named, terminalHost().signal) : { files: [], skipped: [] };
	const piped = paths.includes('-') ? [{ path: stdin, text: new TextDecoder().decode(await readStandardInput()) }] : [];
	return { files: [...read.files, ...piped], skipped: read.skipped };
}

async function fixAll(files: Files, options: Parameters<Lint['lint']>[1]): Promise<Files> {
	const { fixFile } = await import('../config/lint/lint.ts');
	const results: Files[number][] = [];
	for (const file of files) {
		const { text, fixed } = fixFile(file, options);
		results.push({ ...file, text });
		if (text !== file.text) {
			await replaceText(file.path, file.text, text);
			notify(t('{0}: {1} fixed.', file.path, fixed));
		}
	}
	return results;
}

async function migrateAll(files: Files): Promise<Files> {
	const { migrateFile, newestKubeadmApi } = await import('../config/lint/migrate.ts');
	const migrated: Files[number][] = [];
	for (const file of files) {
		const { text, refusals } = migrateFile(file);
		migrated.push({ ...file, text });
		notify(...refusals.map(refusal => t('{0}: not migrated: {1}', file.path, refusal)));
		if (text !== file.text) {
			await replaceText(file.path, file.text, text);
			notify(t('{0}: migrated to {1}.', file.path, newestKubeadmApi));
		}
	}
	return migrated;
}

/** The byte order mark is not part of the linted text, but must stay in the file. */
async function replaceText(path: string, before: string, after: string): Promise<void> {
	const now = await readText(path);
	const mark = now.startsWith('\uFEFF') && !before.startsWith('\uFEFF') ? '\uFEFF' : '';
	if (now !== mark + before) {
		throw new ExpectedError(t('{0} was changed by another process and was not overwritten.', path));
	}
	await replaceFile(path, mark + after);
}
