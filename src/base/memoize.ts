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

/** Calls `make` at most once, when its result is first needed. */
export function once<T>(make: () => T): () => T {
	let made: { readonly value: T } | undefined;
	return () => (made ??= { value: make() }).value;
}
