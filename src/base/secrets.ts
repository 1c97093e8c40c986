export const removed = '(removed)';

const words = String.raw`(?:pass(?:word|wd|phrase)|pwd|secret|token|(?:api|access|secret|certificate)[-_]?key|authorization)`;
const quotedOrWord = String.raw`(?:"[^"]*"|'[^']*'|[^\s"',;&]+)`;

/** Repetitions are bounded to keep matching linear: servers choose these texts. */
const patterns: readonly (readonly [pattern: RegExp, replacement: string])[] = [
	[/-----BEGIN [^-]*-----[\s\S]*?(?:-----END [^-]*-----|$)/g, removed],
	// User information ends at the last @ before the next URL: a password can contain a comma or an unescaped slash.
	[/([a-z][a-z0-9+.-]{0,30}:\/\/)(?:(?!:\/\/)[^\s"'<>])*@/gi, '$1'],
	// Text of etcd after such a word is not a secret: "etcd wants a user and password: etcdserver: …".
	[
		new RegExp(
			String.raw`(${words}["']?\s*[=:]\s*)(?!etcdserver:|no such file|permission denied)(?:Bearer\s+|Basic\s+)?${quotedOrWord}`,
			'gi',
		),
		`$1${removed}`,
	],
	// The URL of etcd's discovery service ends with a token, and its user can include a password.
	[/((?:--|\bETCD_)discovery(?:[-_]user)?=["']?|"discovery-(?:url|user)": ?")[^\s"']+/gi, `$1${removed}`],
	// A value after a space. Messages also name flags, so a word of only lowercase letters is kept.
	[
		new RegExp(
			String.raw`((?<![\w-])--(?:[\w-]{0,40}${words}|discovery) )(?!-|[a-z]+[.,:]?(?:\s|$))${quotedOrWord}`,
			'g',
		),
		`$1${removed}`,
	],
	[/(--user[= ]["']?[\w.@-]{1,100}:)[^\s"']+/g, `$1${removed}`],
	[/\bBearer\s+[\w.~+/=-]{8,}/gi, `Bearer ${removed}`],
	[/\beyJ[\w-]{1,2048}\.[\w-]{1,2048}\.[\w-]*/g, removed],
];

/** Fast test before the patterns: most texts contain none of these. */
export const suspicious = /-----BEGIN|@|pass|pwd|secret|token|key|authorization|bearer|eyJ|discovery|--user/i;

/** Removes passwords, tokens, keys and the user information of URLs from a text. `known` are further secrets of this run. */
export function withoutSecretsIn(text: string, known: Iterable<string> = []): string {
	let plain = text;
	for (const secret of known) {
		plain = secret === '' ? plain : plain.replaceAll(secret, removed);
	}
	return suspicious.test(plain)
		? patterns.reduce((rest, [pattern, replacement]) => rest.replace(pattern, replacement), plain)
		: plain;
}

/** Whether a flag, variable or field (also as a path) contains a secret. `--discovery` does, `--auth-token` (a token type) does not. */
export function isSecretName(name: string): boolean {
	return (
		/pass(?:word|wd|phrase)|secret|token$|(?:api|access|certificate)[-_]?key$|(?:^|\.)(?:etcd_)?discovery(?:[-_]user)?$/i.test(
			name,
		) && !/^(?:etcd_)?auth[-_]token$|[-_](?:file|path|dir)$/i.test(name)
	);
}
