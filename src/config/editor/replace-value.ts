import { needsYamlQuotes, yamlQuoted } from '../../base/yaml-quoting.ts';
import type { Replacement } from '../../model/shapes/place-shape.ts';

/** The new text for a marked value of YAML or JSON. Undefined if the file has another value than the cluster, or a template. */
export function replaceValue(marked: string, { from, to }: Replacement): string | undefined {
	const plain = /^(["'])(.*)\1$/.exec(marked)?.[2];
	if ((plain ?? marked) !== String(from)) {
		return undefined;
	}
	return typeof to === 'string' && (plain !== undefined || needsYamlQuotes(to)) ? yamlQuoted(to) : String(to);
}
