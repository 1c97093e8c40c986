import type { Installation } from './installation.ts';

type Kind = Installation['kind'];

type Variants<Args extends readonly unknown[], Result> = {
	readonly [K in Kind]: (installation: Extract<Installation, { kind: K }>, ...args: Args) => Result;
};

/** One intent, such as a restart, with a variant for each installation. The compiler asks for all of them. */
export function procedure<Args extends readonly unknown[], Result>(
	variants: Variants<Args, Result>,
): (installation: Installation, ...args: Args) => Result {
	return (installation, ...args) => {
		// Safe because the variant is that of the same kind.
		const variant = variants[installation.kind] as (installation: Installation, ...args: Args) => Result;
		return variant(installation, ...args);
	};
}
