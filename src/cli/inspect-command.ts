import { existsSync } from 'node:fs';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { Inspection } from '../storage/inspect/inspect.ts';
import { formatBytes, MiB } from '../base/bytes.ts';
import { defaultSettings } from '../engine/check.ts';
import { ExpectedError } from '../base/errors.ts';
import type { Severity } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { stopGrowingYoungHeap } from '../base/node/young-heap.ts';
import { version } from './product.ts';
import { terminalHost } from './terminal.ts';
import { isReaderGone, notify, revealOf, showStatus, write } from './print.ts';

interface InspectFlags {
	readonly bucket?: string;
	readonly prefix?: string;
	readonly revisions?: boolean;
	readonly decode?: boolean;
	readonly reveal?: boolean;
	readonly reverse?: boolean;
	readonly limit?: number;
	readonly revision?: number;
	readonly kv?: boolean;
	readonly server?: boolean;
	readonly from?: number;
	readonly to?: number;
	readonly type?: readonly string[];
	readonly key?: string;
	readonly raw?: boolean;
	readonly walDir?: string;
	readonly etcdVersion?: string;
	readonly details?: boolean;
	readonly failOn: Severity | 'never';
	readonly format: 'text' | 'json' | 'brief';
}

/** Maximum number of lines about damage; the total is always shown. */
const maxDamageLines = 100;

export function inspectCommand(exit: (code: number) => void): Command {
	return new Command('inspect')
		.description(t('Diagnose offline: a support bundle, output of kubectl, logs, or the files of etcd'))
		.argument(
			'<path>',
			t(
				'support bundle, saved output, log, data directory, database, snapshot or WAL directory, also packed; - reads standard input',
			),
		)
		.argument(
			'[what...]',
			t(
				'summary (default), buckets, keys, get KEY, hash, check, pages, indexes, wal, stats or diff OTHER; or more paths to compare',
			),
		)
		.option('--bucket <name>', t('keys: show the raw entries of this bucket'))
		.option('--prefix <prefix>', t('keys, diff: show only keys with this prefix'))
		.option('--revisions', t('keys: show every stored revision in chronological order'))
		.option('--decode', t('keys: decode the values'))
		.option('--reveal', t('keys --decode, get: also show secret values'))
		.option('--reverse', t('keys: reverse the order'))
		.option('--limit <number>', t('keys, wal: maximum number of rows; stats: number of top keys'), number)
		.option('--revision <number>', t('keys, get, hash --kv, diff: read the data at this revision'), number)
		.option('--kv', t('hash: compute the HashKV hash that members compare'))
		.option(
			'--server',
			t('hash: compute the hash of the Hash call of a server, which excludes data that can differ between members'),
		)
		.option('--from <index>', t('wal: start at this entry index'), number)
		.option('--to <index>', t('wal: stop at this entry index'), number)
		.option('--type <types>', t('wal: show only these types, comma-separated'), (text: string) => text.split(','))
		.option('--key <prefix>', t('wal: show only entries for keys with this prefix'))
		.option('--raw', t('wal: show all records, not only entries'))
		.option('--wal-dir <folder>', t('WAL directory, if it is separate from the data directory'))
		.option('--etcd-version <version>', t('summary: etcd version that you plan to start with these files'))
		.option('--details', t('summary: list every finding, also those that follow from a cause'))
		.addOption(
			new Option(
				'--fail-on <severity>',
				t('summary: exit with code 1 if there are problems of this severity or higher'),
			)
				.choices(['error', 'warning', 'never'])
				.default('error'),
		)
		.addOption(
			new Option('--format <format>', t('output format; json prints one object per line'))
				.choices(['text', 'json', 'brief'])
				.default('text'),
		)
		.action(async (path: string, words: readonly string[], flags: InspectFlags) => {
			const { isSubcommand } = await import('../storage/inspect/inspect.ts');
			const { packedPathOf } = await import('../base/node/archive/unpacked-files.ts');
			const [what = 'summary', argument, ...more] = words;
			const isSeveral = !isSubcommand(what) && (what === '-' || existsSync(what) || packedPathOf(what) !== undefined);
			if (what === 'summary' || isSeveral) {
				exit(await judgeFromTerminal([path, ...(isSeveral ? words : [])], flags));
			} else if (flags.format === 'brief') {
				throw new ExpectedError(t('Only the summary has the format brief.'));
			} else if (more.length > 0) {
				throw new ExpectedError(t('Too many arguments: {0}.', more.join(' ')));
			} else {
				exit(await inspectFromTerminal(path, what, argument, flags));
			}
		});
}

/** Shows the content and problems of member files. Exit code 1 if there are findings, like `diagnose`. */
async function judgeFromTerminal(paths: readonly string[], flags: InspectFlags): Promise<number> {
	const { judgedText, judgedJson } = await import('./inspect/judged-files.ts');
	const { targetVersion } = await import('../config/lint/target-version.ts');
	const { explainFiles } = await import('../app/explain-text.ts');
	const { toBrief } = await import('../report/assistant/brief.ts');
	const { decideVerdict } = await import('../engine/verdict.ts');
	const host = terminalHost();
	using _signals = { [Symbol.dispose]: () => host.done() };
	let bytes = 0;
	const etcd = targetVersion(flags.etcdVersion);
	const options = {
		settings: defaultSettings,
		targets: etcd === undefined ? {} : { etcd },
		now: Date.now(),
		...(flags.walDir !== undefined && { walDir: flags.walDir }),
		onRead: (read: number) => {
			if (bytes <= longInputBytes && bytes + read > longInputBytes) {
				stopGrowingYoungHeap();
			}
			bytes += read;
		},
	};
	const endProgress = showProgress(() => bytes);
	try {
		const judged = await explainFiles(paths, options, host.signal);
		endProgress();
		const formats = {
			text: () => judgedText(judged, flags.details),
			json: () => judgedJson(judged, version),
			brief: () => toBrief(judged.report),
		};
		await add(formats[flags.format]());
		await flush();
		return decideVerdict(judged.report, { source: 'files', failOn: flags.failOn }).exitCode;
	} catch (error) {
		if (isReaderGone(error)) {
			return 0;
		}
		throw host.signal.aborted ? new ExpectedError(t('Stopped.')) : error;
	} finally {
		endProgress();
	}
}

const longInputBytes = 8 * MiB;

/** 0 if the files are valid, 1 if they are damaged. */
async function inspectFromTerminal(
	path: string,
	what: string,
	argument: string | undefined,
	{ type, ...flags }: InspectFlags,
): Promise<number> {
	const { inspect } = await import('../storage/inspect/inspect.ts');
	const host = terminalHost();
	using _signals = { [Symbol.dispose]: () => host.done() };
	const options = {
		...flags,
		format: flags.format === 'json' ? flags.format : ('text' as const),
		reveal: revealOf(flags),
		...(argument !== undefined && { argument }),
		...(type && { types: type }),
	};
	const { openEtcdPath } = await import('../storage/node/open-packed.ts');
	let unpacked = 0;
	const endUnpacking = showProgress(() => unpacked);
	using opened = await openEtcdPath(path, host.signal, bytes => (unpacked += bytes)).finally(endUnpacking);
	using wal = flags.walDir === undefined ? undefined : await openEtcdPath(flags.walDir, host.signal);
	const inspection = inspect(opened.path, what, { ...options, ...(wal && { walDir: wal.path }) }, host.signal);
	const isCovered = process.stdout.isTTY && inspection.layout === 'table';
	const endProgress = isCovered ? () => undefined : showProgress(() => inspection.bytesRead());
	try {
		await printRows(inspection, flags.format);
		endProgress();
		inspection.notes().forEach(note => notify(note));
		return printDamages(inspection);
	} catch (error) {
		if (isReaderGone(error)) {
			return 0;
		}
		throw host.signal.aborted ? new ExpectedError(t('Stopped.')) : error;
	} finally {
		endProgress();
		inspection.close();
	}
}

const progressMs = 200;

/** Shows how much has been read, if stderr is a terminal. */
function showProgress(bytesRead: () => number): () => void {
	if (!process.stderr.isTTY) {
		return () => undefined;
	}
	const timer = setInterval(() => showStatus(t('{0} read', formatBytes(bytesRead()))), progressMs);
	return () => {
		if (timer.hasRef()) {
			clearInterval(timer.unref());
			showStatus('');
		}
	};
}

async function printRows({ layout, columns, rows }: Inspection, format: InspectFlags['format']): Promise<void> {
	const { cardText, headText, jsonLine, rowText } = await import('../storage/inspect/inspect-text.ts');
	const textOf = layout === 'card' ? cardText : rowText;
	if (format === 'text' && layout === 'table') {
		await add(headText(columns));
	}
	for await (const row of rows) {
		await add(format === 'json' ? jsonLine(row) : textOf(columns, row));
	}
	await flush();
}

let waiting = '';
const chunkCharacters = 64 * 1024;

/** Writes in chunks, at the speed of the reader: a list can be larger than the memory. */
async function add(text: string): Promise<void> {
	waiting += text;
	if (waiting.length > chunkCharacters) {
		await flush();
	}
}

async function flush(): Promise<void> {
	const text = waiting;
	waiting = '';
	await write(text);
}

function printDamages(inspection: Inspection): number {
	const { count, kept } = inspection.damages();
	for (const { file, page, offset, message } of kept.slice(0, maxDamageLines)) {
		const place =
			page === undefined ? t('{0}, offset {1}', file, offset) : t('{0}, page {1}, offset {2}', file, page, offset);
		notify(`${place}: ${message}`);
	}
	if (count > maxDamageLines) {
		notify(t('{0} problems in total.', count));
	}
	if (inspection.isMixed()) {
		notify(t('The database was written while it was read. The output may be inconsistent.'));
	}
	return count > 0 ? 1 : 0;
}

function number(text: string): number {
	const value = Number(text);
	if (!Number.isSafeInteger(value) || value < 0) {
		throw new InvalidArgumentError(t('The value must be 0 or a positive integer.'));
	}
	return value;
}
