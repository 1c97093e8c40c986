import { posix } from 'node:path';
import type { Failure } from '../../engine/failures.ts';
import type { FieldChange } from '../../model/shapes/lead-shape.ts';
import type { FoundChange } from './change-words.ts';
import { mentions } from './state-source.ts';

/** Any error can have these. */
const commonWord = /^(?:.{0,3}|true|false|name|value|path|ports?|spec|line|type|effect|hidden|https?|etcd|kubelet)$/i;

/** The name of the setting, and the words that only one of its values has. */
function listWords({ field, before = '', after = '' }: FieldChange): string[] {
	const split = (value: string): string[] =>
		value
			.replaceAll('://', ' ')
			.match(/[\w./:@-]+/g)
			?.map(word => word.replace(/^--?/, '').replace(/[.:]$/, '')) ?? [];
	const [old, present] = [split(before), split(after)];
	const own = [...old, ...present].filter(word => old.includes(word) !== present.includes(word));
	const setting = field.replace(/^--/, '').split('.').at(-1) ?? '';
	// The field of a route is its destination.
	return [field, setting, ...own].filter(word => !commonWord.test(word));
}

/** Whether the reason of a failure names what was changed, or its evidence names a setting or a value of the change. */
export function isNamedBy({ texts }: Pick<Failure, 'texts'>, { subject, difference, fields }: FoundChange): boolean {
	const { item, before, after } = difference;
	const [because = ''] = texts;
	const text = texts.join('\n').replaceAll('--', ' ');
	// The name of an object alone is often that of several kinds.
	const shortName = item.object ? (before && after ? '' : item.object.name) : posix.basename(item.name);
	// The cause of a missing manifest names its component.
	const owners = !after && item.name.includes('/manifests/') ? (item.components ?? []) : [];
	return (
		owners.some(name => mentions(because, name)) ||
		[subject, shortName].some(name => !commonWord.test(name) && mentions(because, name)) ||
		fields.flatMap(listWords).some(word => mentions(text, word))
	);
}
