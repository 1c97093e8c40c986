import { t } from '../base/localize.ts';
import { decodeValue, type Reveal } from '../storage/format/decoded-value.ts';
import type { KeyTreeRow } from '../storage/format/key-tree.ts';
import { bytesOf } from '../storage/format/live-keys.ts';
import { printable } from '../storage/inspect/printable.ts';
import { fieldLines } from '../backup/changed-fields.ts';
import type { LiveChange, LiveLeases, LiveValue } from './live-keys.ts';

const maxCharacters = 200;

export function rowInWords(row: KeyTreeRow): string {
	const name = printable(bytesOf(row.name));
	return row.kind === 'key' ? name : t('{0}  {1} {1|key|keys}', name, row.keys);
}

/** Locks first: the label, then its description. */
export function leasesInWords({ count, leases, locks }: LiveLeases): (readonly [label: string, description: string])[] {
	return [
		...locks.map(
			({ name, leases: [holder, ...waiting] }) =>
				[printable(bytesOf(name)), t('locked by lease {0}, {1} waiting', holder ?? '–', waiting.length)] as const,
		),
		...leases.map(
			({ id, secondsLeft, grantedSeconds, keys }) =>
				[id, t('{0} s remaining of {1} s, {2} {2|key|keys}', secondsLeft, grantedSeconds, keys.length)] as const,
		),
		...(count > leases.length ? [[t('{0} more {0|lease|leases}', count - leases.length), ''] as const] : []),
	];
}

/** Where and when the value was written, then the decoded value. */
export function valueInWords(
	{ key, value, revision, version, lease }: LiveValue,
	reveal: Reveal = false,
): { readonly about: readonly string[]; readonly text: string; readonly isHidden: boolean } {
	const { what, notes, text, isHidden } = decodeValue(key, value, reveal);
	return {
		about: [
			t('{0}: revision {1}, version {2}, {3} {3|byte|bytes}', printable(key), revision, version, value.length),
			...(lease === undefined ? [] : [t('Deleted when lease {0} expires.', lease)]),
			what,
			...notes,
		],
		text,
		isHidden,
	};
}

/** The key, then one line for each changed field. */
export function changeInWords({ key, revision, what, changes }: LiveChange): string[] {
	const action = { created: t('created'), changed: t('changed'), deleted: t('deleted') }[what];
	return [t('revision {0}: {1} {2}', revision, printable(key), action), ...fieldLines(changes, maxCharacters)];
}
