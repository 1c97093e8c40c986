import { minorOf } from '../../base/version.ts';
import type { Surroundings } from '../analysis/config-check.ts';
import { fieldAt, rootOf, type Site } from '../analysis/config-tree.ts';
import { isListShape, shapeAt } from '../schema/config-fields.ts';
import { shapeOfDocument } from '../schema/document-shape.ts';
import { factsOfFlag } from '../schema/setting-facts.ts';
import { argumentsAt } from '../schema/settings.ts';
import { availableFlags, completionOf, hasValues, versionFor } from './complete-flags.ts';
import { tabStop, withTabStops, type Completions } from './completion-item.ts';
import type { Cursor } from './cursor.ts';

/** Arguments in kubeadm documents: keys of a map, or items with `name` and `value`. */
export function completeArguments(cursor: Cursor, component: string, around: Surroundings): Completions {
	const { site, role } = cursor;
	const isMap = role === 'key' && typeof site.path.at(-1) !== 'number';
	const list = isMap ? site : fieldAt(rootOf(site.document), ...site.path.slice(0, role === 'key' ? -1 : -2));
	const present = new Set(argumentsAt(list).map(({ flag }) => flag));
	const version = versionFor(component, site, around);
	const { range, write } = formAt(cursor, isMap);
	const items = availableFlags(component, version)
		.filter(({ name }) => !present.has(name))
		.map(flag => {
			const usual = numberIn(factsOfFlag(component, flag.name, minorOf(version)).default);
			const snippet = write(flag.name, `"${tabStop(1, usual)}"`);
			const asksForMore = snippet !== flag.name && usual === '' && hasValues(component, flag.name);
			return { ...completionOf(component, flag, flag.name, version), ...withTabStops(snippet), asksForMore };
		});
	return { range, items, present: [...present] };
}

/** Only a number or a duration is proposed. Other defaults undo what kubeadm sets, such as `AlwaysAllow` and `false`. */
function numberIn(text = ''): string {
	return /^\d[\dhms]*$/.test(text) ? text : '';
}

interface Form {
	readonly range: Cursor['range'];
	write(flag: string, value: string): string;
}

/** What is missing of the argument at the cursor. */
function formAt({ site, role, range, column = 0, file, hasColon }: Cursor, isMap: boolean): Form {
	const { text } = file.source;
	const lead = text.slice(text.lastIndexOf('\n', range.start - 1) + 1, range.start);
	const quote = /["']$/.exec(lead)?.[0] ?? '';
	const below = (indent: number, value: string): string => `\n${' '.repeat(indent)}value: ${value}`;
	if (role === 'key') {
		if (hasColon || quote !== '') {
			return { range, write: flag => flag };
		}
		if (!isMap) {
			return { range, write: (flag, value) => `name: ${flag}${below(column, value)}` };
		}
		return isListed(site)
			? { range, write: (flag, value) => `- name: ${flag}${below(column + 2, value)}` }
			: { range, write: (flag, value) => `${flag}: ${value}` };
	}
	if (fieldAt(rootOf(site.document), ...site.path.slice(0, -1), 'value')) {
		return { range, write: flag => flag };
	}
	const whole = { start: range.start, end: range.end + quote.length };
	const indent = /^([\s-]*)name:/.exec(lead)?.[1]?.length;
	const key = /"name"\s*:/.test(lead) ? '"value"' : 'value';
	return {
		range: whole,
		write: (flag, value) => flag + quote + (indent === undefined ? `, ${key}: ${value}` : below(indent, value)),
	};
}

/** Since v1beta4 arguments are a list. */
function isListed({ document, path }: Site): boolean {
	const shape = shapeAt(shapeOfDocument(document), path);
	return shape !== undefined && typeof shape !== 'string' && isListShape(shape);
}
