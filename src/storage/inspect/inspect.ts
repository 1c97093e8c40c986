import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { buckets } from './buckets.ts';
import { check } from './check.ts';
import { diff } from './diff.ts';
import { hash } from './hash.ts';
import { indexes } from './indexes.ts';
import { get, keys } from './keys.ts';
import { pages } from './pages.ts';
import { stats } from './stats.ts';
import type { InspectOptions, Row, Subcommand } from './subcommand.ts';
import { summary } from './summary.ts';
import { Target, type FileDamage } from './target.ts';
import { wal } from './wal.ts';

export type { InspectOptions } from './subcommand.ts';

const subcommands: Readonly<Record<string, Subcommand>> = {
	summary,
	buckets,
	keys,
	get,
	hash,
	check,
	pages,
	indexes,
	wal,
	stats,
	diff,
};

/** Rows are produced while the files are read. */
export interface Inspection {
	readonly layout: Subcommand['layout'];
	readonly columns: Readonly<Record<string, string>>;
	readonly rows: AsyncIterable<Row>;
	/** Damages in the files; complete after the last row. */
	damages(): { readonly count: number; readonly kept: readonly FileDamage[] };
	/** Whether etcd wrote during the read, so that rows may be inconsistent. */
	isMixed(): boolean;
	/** What the rows leave out; complete after the last row. */
	notes(): readonly string[];
	bytesRead(): number;
	close(): void;
}

export function isSubcommand(word: string): boolean {
	return Object.hasOwn(subcommands, word);
}

/** Reads etcd's own files without locking or writing to them. */
export function inspect(
	path: string,
	what: string,
	options: InspectOptions & { readonly walDir?: string },
	signal: AbortSignal,
): Inspection {
	const subcommand = isSubcommand(what) ? subcommands[what] : undefined;
	if (!subcommand) {
		const known = Object.keys(subcommands).join(', ');
		throw new ExpectedError(t('Unknown subcommand "{0}". Available subcommands: {1}.', what, known));
	}
	const target = new Target(path, options.walDir);
	return {
		layout: subcommand.layout,
		columns: subcommand.columns(),
		rows: subcommand.rows(target, options, signal),
		damages: () => ({ count: target.damageCount, kept: target.damages }),
		isMixed: () => target.isMixed,
		notes: () => target.notes,
		bytesRead: () => target.bytesRead,
		close: () => target.close(),
	};
}
