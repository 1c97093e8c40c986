import type { Fix } from '../../../model/fix.ts';
import type { Site } from '../../analysis/config-tree.ts';
import type { Setting } from '../settings.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';

/** Removes a setting, unless the component can be less secure without it. */
export function removeSetting(title: string, setting: Setting): Fix | undefined {
	return isSecuritySetting(setting.flag) ? undefined : removeRedundant(title, setting);
}

/** Removes a setting that another one stands for, unless its value is a separate word, it is in a script, or kubeadm sets it. */
export function removeRedundant(title: string, { whole, isApart, isInScript, source }: Setting): Fix | undefined {
	if (isApart || isInScript || source) {
		return undefined;
	}
	const own = whole.occurrence === undefined ? {} : { occurrence: whole.occurrence };
	return { title, edits: [{ document: whole.document.id, kind: 'delete', path: whole.path, ...own }] };
}

/** Adds a setting after another one in the same form, with the same exceptions. */
export function addSetting(title: string, beside: Setting, flag: string, value: string): Fix | undefined {
	if (beside.source) {
		return undefined;
	}
	const { whole, written, namePart } = beside;
	const document = whole.document.id;
	// In a separate section, a key can omit the prefix of its flag.
	const prefix = beside.flag.slice(0, beside.flag.length - written.length);
	if (beside.isVariable && !beside.isWord) {
		return namePart === 'key'
			? { title, edits: [{ document, kind: 'insert', path: whole.path.slice(0, -1), key: variableOf(flag), value }] }
			: {
					title,
					edits: [{ document, kind: 'insertItem', path: whole.path, value: { name: variableOf(flag), value } }],
				};
	}
	if (beside.isWord) {
		const word = `${/^-*/.exec(written)?.[0] ?? ''}${beside.isVariable ? variableOf(flag) : flag}=${value}`;
		return beside.isApart || beside.isInScript
			? undefined
			: { title, edits: [{ document, kind: 'insertItem', path: whole.path, value: word }] };
	}
	return namePart === 'value'
		? { title, edits: [{ document, kind: 'insertItem', path: whole.path, value: { name: flag, value } }] }
		: flag.startsWith(prefix)
			? {
					title,
					edits: [{ document, kind: 'insert', path: whole.path.slice(0, -1), key: flag.slice(prefix.length), value }],
				}
			: undefined;
}

/** Replaces a flag, and optionally its value. */
export function flagFix(
	title: string,
	process: { readonly root: Site },
	setting: Setting,
	flag: string,
	value?: string,
): Fix | undefined {
	if (setting.source) {
		return undefined;
	}
	const document = process.root.document.id;
	const { nameSite, namePart, site } = setting;
	const own = nameSite.occurrence === undefined ? {} : { occurrence: nameSite.occurrence };
	const written = setting.isVariable ? variableOf(flag) : flag;
	if (setting.isWord) {
		const word = rewriteWord(setting, written, value);
		return word === undefined ? undefined : { title, edits: [{ document, kind: 'set', path: site.path, value: word }] };
	}
	const name =
		namePart === 'key'
			? ({ kind: 'rename', path: nameSite.path, ...own, to: written } as const)
			: ({ kind: 'set', path: nameSite.path, value: written } as const);
	const isSame = written === setting.written;
	const hasValue = site.path !== nameSite.path || namePart === 'key';
	return {
		title,
		edits: [
			...(isSame ? [] : [{ document, ...name }]),
			...(value === undefined || !hasValue ? [] : [{ document, kind: 'set' as const, path: site.path, value }]),
		],
	};
}

/** The new item of a list of arguments; undefined if the change does not fit into this one item. */
function rewriteWord(setting: Setting, flag: string, value: string | undefined): string | undefined {
	const { text } = setting;
	const dashes = /^-*/.exec(setting.written)?.[0] ?? '--';
	if (setting.isInScript || text === undefined || (setting.isApart && value !== undefined)) {
		return undefined;
	}
	const adding = setting.flag.at(-1) === setting.written.at(-1) ? '' : (/[+-]$/.exec(setting.written)?.[0] ?? '');
	return setting.isApart ? `${dashes}${flag}` : `${dashes}${flag}${adding}=${value ?? text}`;
}

/** `ETCD_QUOTA_BACKEND_BYTES` for `quota-backend-bytes`. */
export function variableOf(flag: string): string {
	return `ETCD_${flag.toUpperCase().replaceAll('-', '_')}`;
}
