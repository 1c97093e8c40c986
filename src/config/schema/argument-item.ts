import { t } from '../../base/localize.ts';
import type { Fix } from '../../model/fix.ts';
import { entriesOf, scalarOf, type Site } from '../analysis/config-tree.ts';

/** Explains an item of a list of arguments that is written as `flag: value` or `--flag=value`; undefined for others. */
export function explainArgumentItem(item: Site): { readonly message: string; readonly fix: Fix } | undefined {
	const { document, path } = item;
	if (typeof path.at(-1) !== 'number' || !/[eE]xtraArgs$/.test(String(path.at(-2)))) {
		return undefined;
	}
	const [entry, ...others] = entriesOf(item);
	const own = others.length === 0 ? scalarOf(entry ?? item)?.text : undefined;
	const text = own === undefined || !entry ? own : `${entry.key}=${own}`;
	const [, name, value] = /^-{0,2}(\w[\w.-]*)=(.*)$/.exec(text ?? '') ?? [];
	if (name === undefined || value === undefined) {
		return undefined;
	}
	return {
		message: t('An argument needs the fields "name" and "value".'),
		fix: {
			title: t('Convert to name and value'),
			edits: [{ document: document.id, kind: 'replace', path, value: { name, value } }],
		},
	};
}
