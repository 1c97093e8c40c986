import { stringify, type ScalarTag } from 'yaml';
import { needsYamlQuotes, yamlQuoted } from './yaml-quoting.ts';

/** A JSON value. Integers beyond 2^53 are `bigint`. */
export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject;

export interface JsonObject {
	readonly [name: string]: Json;
}

const quotedString: ScalarTag = {
	tag: 'tag:yaml.org,2002:str',
	default: true,
	identify: value => typeof value === 'string' && needsYamlQuotes(value),
	resolve: text => text,
	stringify: ({ value }) => yamlQuoted(String(value)),
};

/** Formats a value as YAML like kubectl: indented by two spaces, lists not indented, long texts as blocks. */
export function yamlText(value: Json | object): string {
	return stringify(value, {
		customTags: tags => [quotedString, ...tags],
		// A block that is the whole document has no indentation, which parsers disagree on.
		blockQuote: typeof value !== 'string',
		indentSeq: false,
		lineWidth: 0,
		doubleQuotedAsJSON: true,
		aliasDuplicateObjects: false,
	});
}
