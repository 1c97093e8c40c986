export type FrontEnd = 'commandLine' | 'editor';

let frontEnd: FrontEnd = 'commandLine';

/** Set once at startup. */
export function setFrontEnd(name: FrontEnd): void {
	frontEnd = name;
}

/**
 * For a sentence of shared code that names a flag or a command of Quorum. The editor has neither: its sentence gives the
 * reason, and the `next` step of the error becomes a button.
 */
export function forFrontEnd<T>(choices: Readonly<Record<FrontEnd, T>>): T {
	return choices[frontEnd];
}
