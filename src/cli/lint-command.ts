import { Command, Option } from 'commander';
import { mayBePatch } from '../config/analysis/patch-names.ts';
import { isHostsFile } from '../config/analysis/relevance.ts';
import { findPatternMistake } from '../config/node/pattern-mistake.ts';
import { defaultSettings } from '../engine/check.ts';
import { isNothingKnown } from '../engine/diagnose.ts';
import { ExpectedError } from '../base/errors.ts';
import { decodeFile } from '../base/file-text.ts';
import type { WatchedFiles } from '../host/node/watched-manifests.ts';
import type { Severity } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { readStandardInput, readWithLimits, textOfBytes } from '../base/node/read-file.ts';
import { replaceFile } from '../base/node/write-file.ts';
import { failsOn } from './exit-code.ts';
import { version } from './product.ts';
import { terminalHost, uninterrupted } from './terminal.ts';
import { notify, print, showStatus } from './print.ts';

interface LintFlags {
	readonly kubernetesVersion?: string;
	readonly etcdVersion?: string;
	readonly exclude?: readonly string[];
	readonly allowUnrelated?: boolean;
	readonly fix?: boolean;
	readonly migrate?: boolean;
	readonly render?: boolean;
	readonly format: 'text' | 'json' | 'sarif';
	readonly failOn: Severity | 'never';
}

export function lintCommand(exit: (code: number) => void): Command {
	return new Command('lint')
		.description(t('Check control plane configuration files offline'))
		.argument('<path...>', t('files or folders; - reads from standard input'))
		.option('--kubernetes-version <version>', t('version to assume for files that do not specify one'))
		.option('--etcd-version <version>', t('version to assume for files that do not specify one'))
		.option(
			'--exclude <pattern>',
			t('files or folders to leave out, by name or path, with *, ** and ?; can be repeated'),
			(pattern, earlier: readonly string[] = []) => [...earlier, pattern],
		)
		.addOption(
			// pre-commit sets this variable, and passes all changed files.
			new Option('--allow-unrelated', t('do not fail for files of other programs, or if no file is checked')).env(
				'PRE_COMMIT',
			),
		)
		.option('--fix', t('fix problems automatically, preserving comments and formatting'))
		.option('--migrate', t('migrate kubeadm files to the latest API version, preserving comments and formatting'))
		.option('--render', t('print the commands and volumes of the control plane that kubeadm makes of one file'))
		.addOption(new Option('--format <format>', t('report format')).choices(['text', 'json', 'sarif']).default('text'))
		.addOption(
			new Option('--fail-on <severity>', t('exit with code 1 if there are problems of this severity or higher'))
				.choices(['error', 'warning', 'never'])
				.default('error'),
		)
		.action(async (paths: readonly string[], flags: LintFlags) =>
			exit(await (flags.render ? renderFromTerminal : lintFromTerminal)(paths, flags)),
		);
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
	const read = await readFiles(paths, flags.exclude);
	const { hasUnreadFile, listBrokenJson } = await import('../config/lint/named-files.ts');
	const named = new Set(flags.allowUnrelated ? paths.filter(isHostsFile) : [...paths, stdin]);
	const files = await withScripts(read.files, paths, flags);
	const packed = flags.fix || flags.migrate ? files.filter(({ isPacked }) => isPacked) : [];
	packed.forEach(({ path }) => notify(t('{0} is packed and is not changed.', path)));
	const plain = files.filter(file => !packed.includes(file));
	const migrated = flags.migrate ? await migrateAll(plain, options) : { files: plain, isRefused: false };
	const fixed = flags.fix ? await fixAll(migrated.files, options) : migrated;
	// Without a handler, Ctrl-C ends the process at once, also while a large file is parsed.
	const run = await lintFiles(
		[...fixed.files, ...packed],
		paths,
		options,
		[...read.skipped, ...listBrokenJson(fixed.files, named)],
		new AbortController().signal,
		({ path }) => showStatus(t('Checking {0}', path)),
	);
	showStatus('');
	await print(renderLint(run, flags.format, version));
	const mayFail = flags.failOn !== 'never';
	if (isNothingKnown(run.report) || (mayFail && hasUnreadFile(run.set, named))) {
		return 2;
	}
	if (mayFail && run.isNothing && !flags.allowUnrelated) {
		notify(t('No file was checked. If that is expected, as in a hook, add --allow-unrelated.'));
		return 2;
	}
	const isIncomplete = migrated.isRefused || fixed.isRefused || (run.isUnreadable && mayFail);
	return failsOn(run.report, flags.failOn) || (isIncomplete ? 2 : 0);
}

async function withScripts(files: Files, paths: readonly string[], flags: LintFlags): Promise<Files> {
	if (!flags.fix && !flags.migrate) {
		return files;
	}
	const { withEditingScripts } = await import('../config/node/editing-scripts.ts');
	return withEditingScripts(files, paths, flags.exclude ?? []);
}

async function renderFromTerminal(paths: readonly string[], flags: LintFlags): Promise<number> {
	if (flags.fix || flags.migrate) {
		throw new ExpectedError(t('--render changes no file. Run --fix or --migrate separately.'));
	}
	if (flags.format === 'sarif') {
		throw new ExpectedError(t('--render has the formats text and json.'));
	}
	const { renderFile } = await import('../config/lint/render-file.ts');
	const { files, skipped } = await readFiles(paths, flags.exclude);
	const patches = files.filter(
		({ path, text }) => files.length > 1 && mayBePatch(path) && !text.includes('kubeadm.k8s.io/'),
	);
	const [file, ...others] = files.filter(each => !patches.includes(each));
	if (!file || others.length + skipped.length > 0) {
		throw new ExpectedError((!file && skipped[0]) || t('--render needs exactly one kubeadm file.'));
	}
	await print(renderFile(file, flags.kubernetesVersion, flags.format, patches));
	return 0;
}

type Lint = typeof import('../config/lint/lint.ts');
type Files = Parameters<Lint['lint']>[0];
type Options = Parameters<Lint['lint']>[1];

async function readFiles(
	paths: readonly string[],
	excluded: LintFlags['exclude'],
): Promise<{ files: Files; skipped: readonly string[] }> {
	for (const pattern of excluded ?? []) {
		const mistake = findPatternMistake(pattern);
		if (mistake !== undefined) {
			throw new ExpectedError(t('Invalid pattern for --exclude: {0}. {1}', pattern.slice(0, 200), mistake));
		}
	}
	const { readLintFiles, withinMemory } = await import('../config/lint/lint-files.ts');
	const named = paths.filter(path => path !== '-');
	const host = terminalHost();
	const read = await uninterrupted(host, () => readLintFiles(named, host.signal, excluded));
	const piped = paths.includes('-') ? [{ path: stdin, text: await textOfBytes(await readStandardInput(), stdin) }] : [];
	return { files: withinMemory([...read.files, ...piped]), skipped: read.skipped };
}

/** The files as they are on the disk afterward. */
interface Changed {
	readonly files: Files;
	/** A change that the user asked for was not made. */
	readonly isRefused: boolean;
}

async function fixAll(sources: Files, options: Options): Promise<Changed> {
	const { fixFiles } = await import('../config/lint/fix-files.ts');
	const results = fixFiles(sources, options);
	const watched = await readWatchedFiles();
	const files = [...sources];
	let isRefused = false;
	for (const [index, { file, fixed }] of results.entries()) {
		const before = sources[index];
		if (!before || fixed === 0) {
			continue;
		}
		if (await replaceText(before, file.source.text, ['--fix', ...listVersionFlags(options)], watched)) {
			files[index] = file.source;
			notify(t('{0}: {1} fixed.', before.path, fixed));
		} else {
			isRefused = true;
		}
	}
	for (const { file } of results.filter(each => each.left > 0)) {
		if (file.source.editedBy !== undefined) {
			notify(t('{0}: its settings were not changed, because {1} edits it.', file.source.path, file.source.editedBy));
		}
	}
	const left = results.reduce((sum, result) => sum + result.left, 0);
	if (left > 0) {
		notify(t('Fixes left for you to review: {0}. Use the quick fixes in VS Code, or edit the files.', left));
	}
	return { files, isRefused };
}

async function migrateAll(sources: Files, options: Options): Promise<Changed> {
	const { migrateFiles } = await import('../config/lint/migrate.ts');
	const watched = await readWatchedFiles();
	const files: Files[number][] = [];
	let isRefused = false;
	for (const { source, text, to, refusals, ...result } of migrateFiles(sources, options)) {
		const isChanged = text !== source.text;
		const isWritten =
			isChanged && (await replaceText(source, text, ['--migrate', ...listVersionFlags(options)], watched));
		files.push(isWritten ? { ...source, text } : source);
		isRefused ||= result.isRefused === true || isChanged !== isWritten;
		if (isWritten) {
			notify(t('{0}: migrated to {1}.', source.path, to));
		}
		notify(...refusals.map(refusal => t('{0}: not migrated: {1}', source.path, refusal)));
	}
	return { files, isRefused };
}

async function readWatchedFiles(): Promise<WatchedFiles> {
	return (await import('../host/node/watched-manifests.ts')).findWatchedFiles();
}

function listVersionFlags({ targets: { kubernetes, etcd } }: Options): string[] {
	return [...(kubernetes ? [`--kubernetes-version=${kubernetes}`] : []), ...(etcd ? [`--etcd-version=${etcd}`] : [])];
}

/** False for a file that a running kubelet watches: its change is printed instead. `option` made the change. */
async function replaceText(
	source: Files[number],
	after: string,
	option: readonly string[],
	watched: WatchedFiles,
): Promise<boolean> {
	const { path } = source;
	if (await watched.has(path)) {
		const { describeWithheldChange } = await import('./node/withheld-change.ts');
		notify(...describeWithheldChange(source, after, option));
		return false;
	}
	const now = decodeFile((await readWithLimits(path)).bytes);
	if (now.text !== source.text) {
		throw new ExpectedError(t('{0} was changed by another process and was not overwritten.', path));
	}
	// Ctrl-C must not leave the temporary file behind.
	await uninterrupted(terminalHost(), () => replaceFile(path, now.encode(after)));
	return true;
}
