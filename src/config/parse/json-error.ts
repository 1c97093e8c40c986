import { parse, type ParseError } from 'jsonc-parser';
import { t } from '../../base/localize.ts';
import { isJson } from './yaml/as-kubernetes.ts';
import { errorAt, type SyntaxError } from './yaml/go-yaml-errors.ts';
import type { SourceFile } from './source.ts';
import type { YamlValue } from './yaml/yaml-value.ts';

/** The kubelet and etcd-recovery read JSON with a parser that, unlike kubectl, does not accept it as YAML. */
export function strictJsonError(root: YamlValue, { path, text }: SourceFile): SyntaxError | undefined {
	const isStaticPod = root.get('kind')?.text() === 'Pod' && root.at('spec', 'hostNetwork') !== undefined;
	return (root.isList || isStaticPod) && /\.json$/i.test(path) ? jsonErrorIn(text) : undefined;
}

/** The first error of a text that starts like JSON and has no placeholders. `JSON.parse` does not always give a position. */
function jsonErrorIn(text: string): SyntaxError | undefined {
	if (!/^\s*[[{]/.test(text) || isJson(text) || /\$\{|\{\{/.test(text)) {
		return undefined;
	}
	const errors: ParseError[] = [];
	parse(text, errors, { disallowComments: true });
	const [first] = errors;
	const before = text.slice(0, first?.offset).trimEnd();
	if (first && before.endsWith(',') && /[\]}]/.test(text.charAt(first.offset))) {
		return errorAt(before.length - 1, t('this file is read as JSON, which has no comma after the last entry.'));
	}
	return (
		first &&
		errorAt(first.offset, t('this file is read as JSON, which has no comments, and text only in double quotes.'))
	);
}
