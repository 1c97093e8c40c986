/**
 * Caches the results of a pure function for as long as its first argument exists. That argument must not change, and must
 * determine the result: other arguments are used only in the first call.
 */
export function memoize<Key extends object, Rest extends unknown[], Value>(
	compute: (key: Key, ...rest: Rest) => Value,
): (key: Key, ...rest: Rest) => Value {
	const known = new WeakMap<Key, { readonly value: Value }>();
	return (key, ...rest) => {
		let entry = known.get(key);
		if (entry === undefined) {
			entry = { value: compute(key, ...rest) };
			known.set(key, entry);
		}
		return entry.value;
	};
}

/**
 * Like `memoize`, for a function of an object that is copied between the calls: the result holds while the fields `names`
 * are the same. It is kept for as long as the first of them that is a list with items.
 */
export function memoizeByFields<Input extends object, Value>(
	names: readonly (keyof Input)[],
	compute: (input: Input) => Value,
): (input: Input) => Value {
	const known = new WeakMap<object, { readonly fields: readonly unknown[]; readonly value: Value }>();
	const isEmpty = (field: unknown): boolean => Array.isArray(field) && field.length === 0;
	return input => {
		const fields: readonly unknown[] = names.map(name => input[name]);
		const key = fields.find((field): field is unknown[] => Array.isArray(field) && field.length > 0) ?? fields;
		let entry = known.get(key);
		if (!entry?.fields.every((field, index) => field === fields[index] || (isEmpty(field) && isEmpty(fields[index])))) {
			entry = { fields, value: compute(input) };
			known.set(key, entry);
		}
		return entry.value;
	};
}

/** Calls `make` at most once, when its result is first needed. */
export function once<T>(make: () => T): () => T {
	let made: { readonly value: T } | undefined;
	return () => (made ??= { value: make() }).value;
}

/** Like `memoize`, for a function of a text. It forgets all results when it has `limit` of them. */
export function memoizeText<Value extends string | boolean>(
	compute: (text: string) => Value,
	limit = 10_000,
): (text: string) => Value {
	const known = new Map<string, Value>();
	return text => {
		let value = known.get(text);
		if (value === undefined) {
			if (known.size >= limit) {
				known.clear();
			}
			value = compute(text);
			known.set(text, value);
		}
		return value;
	};
}
