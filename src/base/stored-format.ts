import * as v from 'valibot';
import { ExpectedError } from './errors.ts';
import { t } from './localize.ts';
import { isObject } from './shapes.ts';

export type StoredFields = Readonly<Record<string, unknown>>;

/** Why stored data cannot be used. Such data must not be overwritten or deleted. */
export interface Unreadable {
	/** A sentence that quotes no stored value. */
	readonly problem: string;
	readonly isNewer?: true;
}

export type Read<T> = { readonly value: T } | Unreadable;

/** A kind of record that outlives the process. See `docs/compatibility.md`. */
export interface StoredFormat<T> {
	/** Stored in the field `format`. A record without one has version 1. */
	readonly version: number;
	/** Only validates: its output is not used, so that unknown fields stay. */
	readonly schema: v.GenericSchema<T>;
	/** Converts the forms of earlier releases. Runs before the validation. */
	readonly upgrade?: (fields: StoredFields) => StoredFields;
}

/** The record as it is stored. */
export function withVersion<T>({ version }: StoredFormat<T>, value: NoInfer<T>): T & { readonly format: number } {
	return { format: version, ...value };
}

/** The record in its present form, with unknown fields and without its version. */
export function readStored<T>({ version, schema, upgrade }: StoredFormat<T>, stored: unknown): Read<T> {
	if (!isObject(stored)) {
		return { problem: t('It is damaged: it is not a JSON object.') };
	}
	const { format = 1, ...fields } = stored;
	if (typeof format !== 'number' || !Number.isInteger(format) || format < 1) {
		return damagedAt('format');
	}
	if (format > version) {
		const problem = t(
			'It has format {0} from a newer Quorum. This version reads format {1}. Upgrade Quorum.',
			format,
			version,
		);
		return { problem, isNewer: true };
	}
	const value = upgrade?.(fields) ?? fields;
	try {
		const { issues } = v.safeParse(schema, value, { abortEarly: true });
		// Safe because the schema accepted it.
		return issues ? damagedAt(pathOf(issues[0])) : { value: value as T };
	} catch (error) {
		if (error instanceof RangeError) {
			return { problem: t('It is damaged: it is nested too deeply.') };
		}
		throw error;
	}
}

/** `readStored` for JSON text. */
export function parseStored<T>(format: StoredFormat<T>, text: string): Read<T> {
	const stored = jsonIn(text);
	return stored === undefined
		? { problem: t('It is truncated or damaged: it is not valid JSON in UTF-8.') }
		: readStored(format, stored);
}

/** Undefined if the text is not JSON. Allows the byte order mark that some editors add. */
export function jsonIn(text: string): unknown {
	try {
		return JSON.parse(text.trimStart());
	} catch (error) {
		if (error instanceof SyntaxError) {
			return undefined;
		}
		throw error;
	}
}

export function unreadableInWords(where: string, { problem }: Unreadable): string {
	return t('{0} cannot be read and was left unchanged. {1}', where, problem);
}

/** Throws `ExpectedError` if the record is unreadable. */
export function demandReadable<T>(read: Read<T>, where: string): T {
	if ('problem' in read) {
		throw new ExpectedError(unreadableInWords(where, read));
	}
	return read.value;
}

/** Gets the message about a record that is left out of a list. */
export type OnUnreadable = (message: string) => void;

/** Waits for several records. Without `onUnreadable`, an unreadable one fails the whole list. */
export async function allReadable<T>(
	reads: readonly Promise<T | undefined>[],
	onUnreadable?: OnUnreadable,
): Promise<T[]> {
	const records: T[] = [];
	for (const result of await Promise.allSettled(reads)) {
		if (result.status === 'rejected') {
			if (!onUnreadable || !(result.reason instanceof ExpectedError)) {
				throw result.reason;
			}
			onUnreadable(result.reason.message);
		} else if (result.value !== undefined) {
			records.push(result.value);
		}
	}
	return records;
}

/** For `upgrade`: gives a field its present name. */
export function withRenamed(fields: StoredFields, from: string, to: string): StoredFields {
	const { [from]: value, ...others } = fields;
	return value === undefined ? fields : { [to]: value, ...others };
}

function damagedAt(path: string): Unreadable {
	return { problem: t('It is damaged: "{0}" is missing or has the wrong type.', path) };
}

function pathOf({ path }: v.BaseIssue<unknown>): string {
	const steps = (path ?? []).map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`));
	return steps.join('').slice(1);
}
