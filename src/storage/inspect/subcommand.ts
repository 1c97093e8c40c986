import type { Reveal } from '../format/decoded-value.ts';
import type { Target } from './target.ts';

/** Options of all subcommands; each reads only those that it supports. */
export interface InspectOptions {
	/** The key of `get`, or the other path of `diff`. */
	readonly argument?: string;
	readonly bucket?: string;
	readonly prefix?: string;
	readonly revisions?: boolean;
	readonly decode?: boolean;
	readonly reveal?: Reveal;
	readonly reverse?: boolean;
	readonly limit?: number;
	readonly revision?: number;
	readonly kv?: boolean;
	readonly server?: boolean;
	readonly from?: number;
	readonly to?: number;
	readonly types?: readonly string[];
	readonly key?: string;
	readonly raw?: boolean;
	readonly format?: 'text' | 'json';
}

export type Cell = string | number | boolean | undefined | readonly string[] | Readonly<Record<string, unknown>>;

/** One result for JSON; undefined fields are unknown. */
export type Row = Readonly<Record<string, Cell>>;

export interface Subcommand {
	/** A card is a single row with one field per line; a table has any number of rows. */
	readonly layout: 'card' | 'table';
	columns(): Readonly<Record<string, string>>;
	rows(target: Target, options: InspectOptions, signal: AbortSignal): AsyncGenerator<Row>;
}
