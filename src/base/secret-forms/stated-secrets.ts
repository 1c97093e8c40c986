import { startsSentence } from './ordinary-words.ts';
import { isQuoted, replaceSpans, valueAt, withFurtherWords, type Span } from './value-span.ts';

/**
 * What is taken for the secret. `word`: any that does not continue the sentence. `phrase`: also the words after it.
 * `unusual`: only one in quotes, or one that is not made of letters alone. `generated`: nor one that can be the name of an object.
 */
type Taken = 'phrase' | 'word' | 'unusual' | 'generated';

/** Not the end of a path, or of the name of an object such as `db-password`. */
const password = String.raw`pass(?:word|wd|phrase|code)(?<!(?:\w-|/)\w{1,40})`;
/** A key without such a word is usually that of a map, or of etcd. */
const secretKey = String.raw`(?:api|access|secret|private|license|(?:en|de)cryption|cert(?:ificate)?s?|signing|master|shared|session|unseal|hmac|aes)[ _-]?key`;
const token = String.raw`(?:token|secret|credential|\bpwd|\bpass|${secretKey})(?<!/[\w-]{1,60})`;
const owner = String.raw`(?: (?:for|of)(?: [^\s,;:]{1,80}){1,4}?)?`;
const verb = String.raw` (?:(?:is|was|has been) )?(?:is|was|now|(?:set|reset|changed|updated) to)(?: now)?:? {1,8}`;

/** Each pattern ends where the secret begins. Repetitions are bounded to keep matching linear. */
const statements: readonly (readonly [start: RegExp, taken: Taken])[] = [
	// SQL.
	[/\bIDENTIFIED (?:WITH \S{1,60} )?(?:BY|AS) (?:PASSWORD |VALUES )?/g, 'word'],
	[
		/\bidentified (?<=\b(?:(?:create|alter) (?:user|role)|grant) .{1,200})(?:with \S{1,60} )?(?:by|as) (?:password |values )?/gi,
		'word',
	],
	[/\bREPLACE (?<=\bIDENTIFIED .{1,200})/gi, 'unusual'],
	[/\bset password for \S{1,200} ?= ?(?:password\()?/gi, 'word'],
	[/password ?\((?=\\{0,7}["'])/gi, 'word'],
	// Sentences.
	[new RegExp(`${password}${owner}${verb}`, 'gi'), 'phrase'],
	[new RegExp(`${token}${owner}${verb}`, 'gi'), 'unusual'],
	[new RegExp(String.raw`${password} (?:for|of)(?: [^\s,;:]{1,80}){1,3}: {1,8}`, 'gi'), 'unusual'],
	[new RegExp(String.raw`${secretKey}(?<=\w key)\\{0,7}["']? ?= ?`, 'gi'), 'unusual'],
	// Directives of Redis, keepalived, OpenLDAP, HAProxy, nginx, BIND, CoreDNS and netrc.
	[/\bsentinel auth-pass \S{1,80} /gi, 'word'],
	[
		/\b(?:requirepass|masterauth|(?:root|bind)pw|(?:auth|default)_pass|insecure-password|sentinel-pass|tls-key-file-pass)\\{0,7}["']?[ \t]{1,40}/gi,
		'word',
	],
	[/(?<=[a-z\d][_.])pass(?:word|wd|phrase)(?<!\/[\w.-]{1,60})[ \t]{1,40}/g, 'word'],
	[/(?:\b(?:with|using|and|login \S{1,80}) password|\s-[a-z]{0,20}password) {1,8}/gi, 'word'],
	[/^[ \t]{0,80}password[ \t]{1,40}(?=\S{1,200}[ \t]{0,40}$)/gim, 'word'],
	[/\b(?:stats auth [\w.-]{1,80}:|(?:acl setuser|^user) .{1,200}? >)/gim, 'word'],
	[/\bAUTH (?:[a-z][\w-]{0,40} (?=\S{1,200}$))?/gm, 'generated'],
	[/^[ \t]{0,80}(?:credentials|secret)[ \t]{1,40}[\w.-]{1,253}[ \t]{1,40}(?=\S{1,200}[ \t]{0,40}$)/gm, 'unusual'],
	[/\bsecret (?=\\{0,7}"[\w+/=]{8,200}\\{0,7}";)/g, 'word'],
	[/_header (?:Authorization|X-Api-Key) /gi, 'word'],
	[new RegExp(`${password} `, 'gi'), 'unusual'],
	[/(?:token|(?:api|access|secret)[ _-]?key|[_.]secret)(?<!(?:\w-|\/)token|unexpected token) /gi, 'generated'],
];

/** Elsewhere, such a word is an ID or a digest. */
const hexadecimal = String.raw`(?:(?<=\\[nt])|(?<![\w/.-]))(?:0x)?[\da-f]{32,}\b`;
const nameOfId = String.raw`sha-?\d|md5|hash|digest|checksum|fingerprint|serial|id\b|container|sandbox|snapshot`;
const hexadecimalAfterName = new RegExp(
	String.raw`((?:${secretKey}|${password}|token(?![\w-]))(?:(?!${nameOfId})[^\n]){0,80}?(?:\n[ \t]{0,40})?)${hexadecimal}`,
	'gi',
);
const hexadecimalBeforeName = new RegExp(
	String.raw`${hexadecimal}(?=\\{0,7}["']? (?:is|was|for|as)(?: (?:not|an?|the|valid|invalid|wrong)){0,3} (?:--)?(?:${secretKey}|password|token))`,
	'gi',
);

const anyStatement = /pass|pw\b|token|secret|credential|key|pwd|identified|auth|user/i;

/** Replaces a secret that follows its name after a space: in SQL, in a sentence, or as a directive of a file. */
export function withoutStatedSecrets(text: string, mask: string): string {
	if (!/[ \t(]/.test(text) || !anyStatement.test(text)) {
		return text;
	}
	return statements.reduce(
		(rest, [start, taken]) => replaceSpans(rest, start, at => findSecret(rest, at, taken, mask), mask),
		text.replace(hexadecimalAfterName, `$1${mask}`).replace(hexadecimalBeforeName, mask),
	);
}

/** A flag, a path, a pair, a remark, a count, a duration or a date. */
const otherValue =
	/^(?:--?[a-z]|\.?\/|[a-z]+:\/\/|[\w.-]+=(?:[^=]|$(?<=^[A-Za-z_]+=))|[(<[{=|]|%[a-z]$|(?:\d+(?:\.\d+)?[nµm]?[smhd])+$|[\d/.%]{1,3}$|\d{4}-\d\d-\d\d|[^\p{L}\d]*$)/u;
const plainWord = /^(?:\p{Lu}?\p{Ll}+(?:['/-]\p{Ll}+)?|\p{Lu}{1,5}s?|\p{Lo}+)$/u;
const objectName = /^[a-z\d]+(?:[-./:][a-z\d]+)+$|^.{0,7}$|^[A-Za-z_]+$/;

function findSecret(text: string, at: number, taken: Taken, mask: string): Span | undefined {
	const span = valueAt(text, at);
	if (!span) {
		return undefined;
	}
	const written = text.slice(...span);
	if (isQuoted(text, span)) {
		// That quote ends the text which has the name.
		const isClosing = /^(?:[\s,:}\]]|$)/.test(written);
		return isClosing || (taken === 'generated' && objectName.test(written)) ? undefined : span;
	}
	const value = written.endsWith(mask) ? written : written.replace(/[.:)\]}]{1,3}$/, '');
	const isTaken =
		!otherValue.test(value) &&
		!startsSentence(text, span[0]) &&
		(taken === 'phrase' || taken === 'word' || !plainWord.test(value)) &&
		(taken !== 'generated' || !objectName.test(value));
	if (!isTaken) {
		return undefined;
	}
	return taken === 'phrase' && value === written ? withFurtherWords(text, span) : [span[0], span[0] + value.length];
}
