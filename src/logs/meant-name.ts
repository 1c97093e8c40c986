import { nearest } from '../base/nearest.ts';
import names from './setting-names.json' with { type: 'json' };

/** `value`: an item of a list, such as an admission plugin, or one of the few values that a flag allows. */
export type NameKind = 'flag' | 'gate' | 'value';

/** They pass flags to all components, and log their errors. */
const distribution = /^(?:k3s|rke2|K3s\/RKE2|kubelite)$/;

/**
 * The name that a program probably should have got in place of one that it refuses. A log does not show the version, so
 * a name that any release has is not misspelled. Without a program, the names of all components count.
 */
export function findMeantName(program: string | undefined, kind: NameKind, written: string): string | undefined {
	const isAny = program === undefined || distribution.test(program);
	const known = listNames(isAny ? undefined : program, kind);
	const [, dashes = '', name = ''] = /^(-*)([^=\s]*)/.exec(written) ?? [];
	const stable = name.replace(/^experimental-/, '');
	if (stable !== name && known.includes(stable)) {
		return dashes + stable;
	}
	if (known.includes(name)) {
		return undefined;
	}
	// Among the names of several programs, only a typing error is a match.
	const meant = isAny || kind === 'value' ? nearest(name, known, name.length < 8 ? 1 : 2) : nearest(name, known);
	return meant === undefined ? undefined : dashes + meant;
}

function listNames(program: string | undefined, kind: NameKind): string[] {
	return Object.entries(names.programs)
		.filter(([name]) => program === undefined || name === program)
		.map(([name, own]) => (kind === 'gate' ? names.gates[name === 'etcd' ? 'etcd' : 'kubernetes'] : own[kind]))
		.flatMap(words => words.split(' ').filter(Boolean));
}
