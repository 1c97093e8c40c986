import { t } from '../../../base/localize.ts';
import { nearest } from '../../../base/nearest.ts';
import type { Severity } from '../../../model/finding.ts';
import type { ScalarSite } from '../../analysis/config-tree.ts';
import { typeProblem } from '../flags/value-types.ts';

/** Why a text is not a valid value. */
export interface Fault {
	readonly message: string;
	/** The valid value that was probably meant. */
	readonly meant?: string | undefined;
	/** Missing if the program refuses the value, or the cluster does not come up. */
	readonly severity?: Severity;
}

/** Judges the text of a field. `minor` is the release of Kubernetes 1.x, if it is known. */
export type Grammar = (site: ScalarSite, minor: number | undefined) => Fault | undefined;

/** A grammar, the ID of the rule that has one for the field, or `freeText` if the program takes any text. */
export type StringRule = Grammar | `config/${string}` | typeof freeText;

export const freeText = 'free text';

export function oneOf(...values: readonly string[]): Grammar {
	return ({ text }) =>
		values.includes(text)
			? undefined
			: {
					message: t('"{0}" is not one of: {1}.', text, values.join(', ')),
					meant: nearest(text, values) ?? findShortest(values, text),
				};
}

/** `Dir` for `Directory`. */
function findShortest(values: readonly string[], start: string): string | undefined {
	const found = values.filter(value => start.length > 2 && value.toLowerCase().startsWith(start.toLowerCase()));
	return found.toSorted((a, b) => a.length - b.length)[0];
}

/** `repair` proposes a value, which is used only if it is valid. */
export function like(
	example: string,
	form: RegExp | ((text: string) => boolean),
	repair?: (text: string) => string,
): Grammar {
	const isValid = (text: string): boolean => (form instanceof RegExp ? form.test(text) : form(text));
	return ({ text }) => {
		if (isValid(text)) {
			return undefined;
		}
		const meant = repair?.(text);
		return {
			message: t('"{0}" is not valid here. Example: {1}.', text, example),
			meant: meant !== undefined && isValid(meant) ? meant : undefined,
		};
	};
}

/** The grammar of flags of this type. */
export function flagType(type: string): Grammar {
	return ({ text }) => {
		const message = typeProblem(type, text);
		return message === undefined ? undefined : { message };
	};
}

/** For a value with which the program starts, unless `isFatal` says otherwise. */
export function asWarning(grammar: Grammar, isFatal?: (site: ScalarSite) => boolean): Grammar {
	return (site, minor) => {
		const fault = grammar(site, minor);
		return fault && !isFatal?.(site) ? { ...fault, severity: 'warning' } : fault;
	};
}
