import type { FixEdit, PlainScalar } from '../../../model/fix.ts';
import { etcdFlag } from '../etcd/etcd-flags.ts';
import { flagFix } from './setting-fix.ts';
import type { Component, Setting } from '../settings.ts';

/** Gives a setting another value, in the form that its file uses. A placeholder is not replaced. */
export function setEdits(component: Component, own: Setting, value: string): readonly FixEdit[] | undefined {
	const document = component.root.document.id;
	if (own.text === undefined || own.isInScript) {
		return undefined;
	}
	if (own.isWord && !own.isApart) {
		return own.isVariable
			? [{ document, kind: 'set', path: own.site.path, value: `${own.written}=${value}` }]
			: flagFix('', component, own, own.flag, value)?.edits;
	}
	return own.isField || own.isApart
		? [{ document, kind: 'set', path: lastPathOf(own), value: typed(component, own.flag, value) }]
		: flagFix('', component, own, own.flag, value)?.edits;
}

/** The path of the value, which can be the word after the flag. */
export function lastPathOf({ site: { path }, isApart }: Setting): Setting['site']['path'] {
	return isApart ? [...path.slice(0, -1), Number(path.at(-1)) + 1] : path;
}

/** etcd's configuration file has numbers and booleans without quotes. */
export function typed({ origin }: Component, flag: string, value: string): PlainScalar {
	const type = origin === 'etcd-config' ? (etcdFlag(flag)?.type ?? '') : '';
	return type === 'bool' ? value === 'true' : /^u?int/.test(type) ? Number(value) : value;
}
