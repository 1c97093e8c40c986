import * as v from 'valibot';
import { isObject } from './shapes.ts';

/** The type of the values that a schema accepts, read-only at every level. */
export type Infer<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

/** Leaves alone what is inside read-only lists and maps: it is written by hand, and can be recursive. */
type Frozen<T> = T extends (infer Item)[]
	? readonly Frozen<Item>[]
	: T extends string | number | boolean | undefined | readonly unknown[]
		? T
		: string extends keyof T
			? Readonly<T>
			: { readonly [K in keyof T]: Frozen<T[K]> };

/** A type without `readonly`, in which optional fields are required and marked with `symbol`, which JSON does not have. */
type Comparable<T> = T extends readonly (infer Item)[]
	? Comparable<Item>[]
	: T extends object
		? { [K in keyof T]-?: Comparable<T[K]> | (object extends Pick<T, K> ? symbol : never) }
		: T;

type Agreement<T, S extends v.GenericSchema> = [Comparable<T>] extends [Comparable<v.InferOutput<S>>]
	? [Comparable<v.InferOutput<S>>] extends [Comparable<T>]
		? unknown
		: { readonly schemaLacksFieldOrAllowsMoreThan: T }
	: { readonly schemaDiffersFrom: T };

/**
 * For a recursive type, which cannot be inferred: `schemaOf<T>()(schema)` compiles only if both have the same fields,
 * optional fields, and values.
 */
export function schemaOf<T>(): <S extends v.GenericSchema>(schema: S & NoInfer<Agreement<T, S>>) => v.GenericSchema<T> {
	// Safe because of `Agreement`.
	return schema => schema as v.GenericSchema as v.GenericSchema<T>;
}

export const text = v.string();
export const texts = v.array(text);
export const flag = v.boolean();
export const number = v.custom<number>(Number.isFinite);

/** Milliseconds since 1970, in the range of `Date`. */
export const moment = v.pipe(v.number(), v.minValue(-8.64e15), v.maxValue(8.64e15));

export const date = v.pipe(
	text,
	v.check(value => !Number.isNaN(Date.parse(value))),
);

/** `v.record` alone also accepts a list. */
export const textsByName = v.pipe(v.custom<Record<string, string>>(isObject), v.record(text, text));
