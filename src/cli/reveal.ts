import type { Reveal } from '../storage/format/decoded-value.ts';

/** A script that reads a pipe or a file must not get a value with a part missing. */
export function revealOf({ reveal = false }: { readonly reveal?: boolean }): Reveal {
	return reveal || (process.stdout.isTTY ? false : 'inside-values');
}
