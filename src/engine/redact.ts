import { atOnce } from '../base/at-once.ts';
import { memoizeText } from '../base/memoize.ts';
import { isSecretName, suspicious, withoutKnownSecrets, withoutSecretsIn } from '../base/secrets.ts';
import { isObject } from '../base/shapes.ts';
import type { Collected } from './collect.ts';
import type { Facts } from '../model/facts.ts';
import type { Listing } from '../model/kubernetes.ts';

/** These values are never secrets: a short password must not remove them. A document can be a URI with user information. */
const fixed = new Set([
	...['stage', 'cause', 'source', 'alarm', 'use', 'refusedBy', 'component', 'protocol', 'untrusted', 'contact'],
	...['version', 'server', 'cluster', 'storageVersion', 'downgradeTarget', 'notBefore', 'notAfter'],
	...['memberId', 'clusterId', 'leaderId', 'id', 'document'],
]);

/** Identifiers must stay equal everywhere, so only text in the format of a secret is removed from them. */
const identities = new Set(['endpoint', 'url', 'clientUrls', 'peerUrls', 'memberName', 'name', 'serverName']);

/** Removes secrets from facts, also in free text. Secret flags are numbered, so that different values stay different. */
export function withoutSecrets(collected: Collected, known: readonly string[] = []): Collected {
	return atOnce(removingSecrets(collected, known));
}

/** `withoutSecrets` in steps of one list item: lists can have tens of thousands of them. */
export function* removingSecrets(
	{ facts, gaps }: Collected,
	known: readonly string[] = [],
): Generator<void, Collected> {
	const flagValues = new Map<string, string>();
	const flagSecret = (value: unknown) => {
		const number = flagValues.size + 1;
		const stand = flagValues.get(String(value)) ?? `(removed ${number})`;
		flagValues.set(String(value), stand);
		return stand;
	};
	// Objects repeat most of their values.
	const cleanersFor = (secrets: readonly string[]) => ({
		quoted: memoizeText(text => withoutSecretsIn(text, secrets)),
		word: memoizeText(text => withoutKnownSecrets(text, secrets)),
	});
	const [ofIdentities, ofOthers] = [cleanersFor([]), cleanersFor(known)];
	const clean = (value: unknown, key: string): unknown => {
		if (typeof value === 'string') {
			const { quoted, word } = identities.has(key) ? ofIdentities : ofOthers;
			return fixed.has(key) ? value : (isQuoted(value, key) ? quoted : word)(value);
		}
		if (Array.isArray(value)) {
			const items = value.map((item, index) =>
				isSecretArgument(value[index - 1], item) ? flagSecret(item) : clean(item, key),
			);
			return items.every((item, index) => item === value[index]) ? value : items;
		}
		if (!isObject(value) || isPlainSample(value) || isHostFile(value, key)) {
			return value;
		}
		// Most values contain no secret and are not copied.
		let changed: [string, unknown][] | undefined;
		for (const name of Object.keys(value)) {
			const item = value[name];
			const isSecret = key === 'flags' ? isSecretName(name) : isSecretField(value, name, item);
			const result = isSecret ? flagSecret(item) : clean(item, name);
			if (!Object.is(result, item)) {
				(changed ??= []).push([name, result]);
			}
		}
		return changed ? { ...value, ...Object.fromEntries(changed) } : value;
	};
	const cleaned: [string, unknown][] = [];
	for (const [name, fact] of Object.entries(facts)) {
		cleaned.push([name, isListing(fact) ? { ...fact, objects: yield* each(fact.objects, clean) } : clean(fact, name)]);
		yield;
	}
	// Safe because only strings and free-form values are replaced, by strings.
	return { facts: Object.fromEntries(cleaned) as Partial<Facts>, gaps: clean(gaps, '') as Collected['gaps'] };
}

/** In other fields, a single word is a name, an ID or a setting. */
function isQuoted(value: string, key: string): boolean {
	return value.includes(' ') || value.includes('\n') || isKeyOfText(key);
}

const isKeyOfText = memoizeText(key => /message|note|line|error|reason|detail/i.test(key));

function isSecretArgument(before: unknown, word: unknown): boolean {
	return (
		typeof before === 'string' &&
		typeof word === 'string' &&
		!word.startsWith('-') &&
		/^--[\w-]+$/.test(before) &&
		isSecretName(before.slice(2))
	);
}

/** Fields with a secret itself. Checks need those that refer to one, such as `secretName`. */
function isSecretField(object: object, field: string, value: unknown): boolean {
	switch (field) {
		case 'value':
			// Arguments and variables.
			return 'name' in object && !('labels' in object) && isSecretName(String(object.name));
		case 'content':
			// Files that Cluster API writes to a machine.
			return 'path' in object;
		default:
			return typeof value === 'string' && isSecretName(field);
	}
}

function* each(items: readonly unknown[], clean: (item: unknown, key: string) => unknown): Generator<void, unknown[]> {
	const cleaned: unknown[] = [];
	for (const item of items) {
		cleaned.push(clean(item, 'objects'));
		yield;
	}
	return cleaned;
}

function isListing(fact: unknown): fact is Listing {
	return typeof fact === 'object' && fact !== null && 'objects' in fact && Array.isArray(fact.objects);
}

/** Samples with only known labels are not copied: there are thousands. */
function isPlainSample(value: object): boolean {
	return 'labels' in value && 'value' in value && !suspicious.test(Object.values(Object(value.labels)).join('\n'));
}

/** It has only listed values (`host/mask`). A replacement of text could move its lines or break its syntax. */
function isHostFile(value: object, key: string): boolean {
	return key === 'files' && 'use' in value && 'text' in value && 'modifiedAt' in value;
}
