import { listRequiredTexts } from './formats/required-text.ts';
import { startsReason } from './secret-forms/ordinary-words.ts';
import { withoutRandomWords } from './random-words.ts';
import { dataHeader, withoutQuotedData } from './secret-forms/secret-data.ts';
import { withoutPasswordOptions } from './shell/password-options.ts';
import { withoutArguments, withoutQueries } from './shell/quoted-arguments.ts';
import { withoutStatedSecrets } from './secret-forms/stated-secrets.ts';
import { endOf, replaceSpans, valueAt, withFurtherWords, type Span } from './secret-forms/value-span.ts';
import { withoutVendorTokens } from './vendor-tokens.ts';
import { withoutXmlSecrets } from './secret-forms/xml-secrets.ts';

export const removed = '(removed)';

const secretEnding =
	/(?:pass(?:word|wd|phrase|code)|pwd|(?<![a-z])pass|secret|token|credentials?|signature|authorization|cookie|(?:api|access|account|secret|certificate|priv(?:ate)?|encryption)[-_]?key|key[-_]?data|^sig)(?:[-_]?(?:data|value|b64|base64|\d{1,3}))?$/i;
/** Variables have the word at any place: `SECRET_KEY_BASE`. */
const secretInside = /[Pp]ass(?:word|wd|phrase)|PASS(?:WORD|WD|PHRASE)|(?:^|[._])(?:SECRET|TOKEN|CREDENTIALS?)_/;
const aboutSecret = /(?:file|path|dir|name|namespace|ref|ttl|type|policy|authentication|auth|prompts?|stdin)$/i;
/** The URL of etcd's discovery service ends with a token, and these users include a password. */
const secretOfEtcd = /(?:^|\.)(?:(?:etcd_)?discovery(?:[-_](?:user|url))?|etcdctl_user)$/i;

function hasSecretWord(name: string): boolean {
	return secretEnding.test(name) || secretOfEtcd.test(name) || (secretInside.test(name) && !aboutSecret.test(name));
}

/**
 * Whether a flag, variable, header or field (also as a path) contains a secret. One that refers to a secret does not
 * (`secretName`, `token-auth-file`), nor does etcd's `--auth-token`, which is a token type.
 */
export function isSecretName(name: string): boolean {
	if (harmlessNames.has(name)) {
		return false;
	}
	const isSecret = hasSecretWord(name) && !/(?:^|\.)(?:ETCD_AUTH_TOKEN|auth-token)$/.test(name);
	if (!isSecret && /^[a-zA-Z]{1,40}$/.test(name) && harmlessNames.size < maxHarmlessNames) {
		harmlessNames.add(name);
	}
	return isSecret;
}

/** Tens of thousands of objects have the same few hundred fields. */
const harmlessNames = new Set<string>();
const maxHarmlessNames = 2000;

/** Whether a key of etcd has a secret value. Applications choose their keys freely, so a part of a name is enough. */
export function isSecretPath(key: string): boolean {
	const steps = key.toLowerCase().split('/');
	return steps.some(step => isSecretName(step) || /^secrets$|passw|token|credential|private[-_.]?key/.test(step));
}

/** User information ends at the last @ before the next URL: a password can contain a comma or an unescaped slash. */
const loginOfUrl = /([a-z][a-z0-9+.-]{0,30}:\/\/)(?:(?!:\/\/)[^\s"'<>])*@/gi;

/** Secrets with a format of their own. Repetitions are bounded to keep matching linear: servers choose these texts. */
const formats: readonly (readonly [pattern: RegExp, replacement: string])[] = [
	[/-----BEGIN [^-]*-----[\s\S]*?(?:-----END [^-]*-----|$)/g, removed],
	// The same in base64, as in a kubeconfig.
	[/\bLS0tLS1CRUdJTi[\w+/=]*/g, removed],
	[loginOfUrl, '$1'],
	// Without a scheme. `oidc:name@example.com` is a user, and `etcd:3.6@sha256:…` an image.
	[
		/(?<![^\s"'=(,[])([\w.%-]{1,100}:)(?!\/\/)[^\s"']{1,256}@(?=(?:tcp|unix)\w?\(|(?!sha\d)[\w.[\]:-]{1,253}:\d{2,5}\b)/g,
		`$1${removed}@`,
	],
	// Also without a port. With a domain, it can be a user with the prefix of its provider.
	[
		/(?<![^\s"'=(,[])([a-z][\w.%-]{0,99}:)(?!\/\/)[^\s"']{1,256}@(?=(?!sha\d|v\d)(?:[\w-]{1,63}(?![\w.-]*[\w-]\.\w|[\w-]|\.\w)|[\d.]{7}|\[|[\w.-]{1,253}(?:\/|\.(?:svc|local|internal)\b)))/gi,
		`$1${removed}@`,
	],
	[
		/(?<![^\s"'=(,[])(?!oidc|mailto|sso|user:|group:|serviceaccount:|system:)(?<!(?:user|username|group)\W{1,6})([a-z][\w%-]{0,99}:)(?![a-z._+-]{1,64}@|\/\/)[^\s"']{1,256}@(?=(?!sha\d|v\d)[\w-]{1,63}\.\w)/gi,
		`$1${removed}@`,
	],
	// Oracle has a slash between the user and the password.
	[
		/(?:(?<=\boracle:\w{1,8}:)|(?<![^\s"'=(,[]))([a-z]\w{0,79}\/)[^\s"'/:]{1,256}@(?=(?!sha\d|v\d)(?:\/\/|[\w.-]{1,253}:\d{2,5}\b|[a-z]\w{0,62}(?![\w.:/-])))/gi,
		`$1${removed}@`,
	],
	[/(proxy(?:[-_]?url)?\\{0,7}["']?[=:] ?\\{0,7}["']?[\w.%-]{1,100}:)(?!\/\/)[^\s"']{1,256}@/gi, `$1${removed}@`],
	// `name:password` as an argument.
	[
		/((?:--(?:[a-z]{1,20}-)?(?:user|creds|auth)[= ]|\s-u ?|\buser add )\\{0,7}["']?[\w.@$+-]{1,100}:)(?:[^\s"'\\]|\\(?![\\"']))+/g,
		`$1${removed}`,
	],
	// `-p` is a password only for these commands.
	[/(\b(?:sshpass|login(?= -| [^\n]{1,200} -u)[^\n]{0,200}?) -p ?)(?:'[^'\n]*'|"[^"\n]*"|[^\s"'\\]+)/g, `$1${removed}`],
	// The token of K3s and RKE2 begins with the hash of the CA.
	[/(\bK10[0-9a-f]{0,64}::)[^\s"'\\]+/g, `$1${removed}`],
	// A bootstrap token. The name of an event has the same form, with a time in hexadecimal.
	[/(?<![\w.-])([a-z0-9]{6}\.)(?!1[0-9a-f]{15})(?=[a-z]{0,15}\d)[a-z0-9]{16}(?![\w-]|\.\w)/g, `$1${removed}`],
	// kubeadm prints the key on the next line, which can have the prefix of a journal.
	[/(certificate key:[^\n]{0,8}\n?[^\n]{0,200}?)(?:(?<=\\n)|\b)[0-9a-f]{32,}/gi, `$1${removed}`],
	// The login for a registry, in the configuration of Docker or containerd.
	[/((?:"auth\\{0,7}":|\bauth ?=) ?\\{0,7}["'])[\w+/=]{8,}/g, `$1${removed}`],
	// Each cookie of the header can be the session.
	[/(\bcookie: )[^\r\n"\\]+/gi, `$1${removed}`],
	[/(\bBearer\s+)[\w.~+/=-]{8,}/gi, `$1${removed}`],
	// JSON in base64: a JWT, or a pull secret.
	[/\beyJ(?:[\w-]{1,2048}\.[\w-]{1,2048}\.[\w-]*|[\w+/=-]{20,})/g, removed],
];

/** The patterns for logins are the slowest. */
const formatsWithoutAt = formats.filter(([pattern]) => !listRequiredTexts(pattern).every(text => text.includes('@')));

/** Fast test before the patterns: most texts contain none of these. */
export const suspicious =
	/-----BEGIN|LS0tLS1C|@|pass|pwd|pw\b|secret|token|key|auth|cred|sig|cookie|bearer|eyJ|discovery|user|\s-[up]|identified|data|\[\]|K10|\.[a-z0-9]{16}|\?\S|cmd|command|args|exec|probe|value|env|\+ |sh: /i;

/** For errors, events and logs, where a secret can have any form: also removes long random words and segments of URLs. */
export function withoutSecretsIn(text: string, known: Iterable<string> = []): string {
	return withoutRandomWords(withoutKnownSecrets(text, known), removed);
}

/** For a value that must stay whole or be left out, as in a fix. */
export function hasSecret(text: string): boolean {
	return withoutSecretsIn(text) !== text;
}

/**
 * Removes passwords, tokens, keys, the arguments of commands, and the logins and queries of URLs. Enough for a name or a
 * setting, where a random word is an ID. `known` are further secrets of this run.
 */
export function withoutKnownSecrets(text: string, known: Iterable<string> = []): string {
	let plain = text;
	for (const secret of known) {
		plain = secret === '' ? plain : plain.replaceAll(secret, removed);
	}
	if (!suspicious.test(plain)) {
		return withoutVendorTokens(withoutPasswordOptions(plain, removed), removed);
	}
	return withoutForms(plain, withoutArguments);
}

type Remover = (text: string, mask: string) => string;

function withoutForms(text: string, first: Remover): string {
	const possible = text.includes('@') ? formats : formatsWithoutAt;
	const rest = possible.reduce((each, [pattern, to]) => each.replace(pattern, to), text);
	return [first, ...removers].reduce((each, remove) => remove(each, removed), rest);
}

const removers: readonly Remover[] = [
	withoutPasswordOptions,
	withoutRejectedSecrets,
	withoutQuotedData,
	(text, mask) => withoutXmlSecrets(text, isSecretName, mask),
	withoutStatedSecrets,
	withoutNamedSecrets,
	withoutVendorTokens,
];

/** Validation in Kubernetes quotes the value after the path of its field. */
const rejectedValue = /: (?:Invalid|Unsupported|Duplicate) value: (\\{0,7})"(.{1,2000}?)(?=\1"(?::|$)|$)/gm;

function withoutRejectedSecrets(text: string): string {
	return text.replace(rejectedValue, (all: string, _: string, value: string, at: number) => {
		const path =
			text
				.slice(Math.max(0, at - 100), at)
				.split(/[^\w.[\]-]/)
				.at(-1) ?? '';
		const field = path.split(/[.[\]]/).findLast(step => step !== '') ?? '';
		const isSecret = isSecretName(field) || /\benv\[\d+\]\.value$|^(?:data|stringData)\[/.test(path);
		return isSecret && !/^(?:\\*"|REDACTED$)/.test(value) ? all.slice(0, -value.length) + removed : all;
	});
}

/** `withoutKnownSecrets` for a value that a user can copy and write back: a login also leaves a placeholder. */
export function withoutSecretsInValue(text: string): string {
	return markingLogins(text, withoutKnownSecrets);
}

/** For a file that a user edits: arguments and variables stay, unless their name or form shows a secret. */
export function withoutSecretsInFile(text: string): string {
	const rest = markingLogins(text, marked => withoutForms(marked, withoutQueries));
	return withoutRandomWords(rest, removed);
}

function markingLogins(text: string, clean: (text: string) => string): string {
	return clean(text.replace(loginOfUrl, `$1${removed}`)).replaceAll(`://${removed}`, `://${removed}@`);
}

/** A private key of 8192 bits has 100 lines. */
export const longestSecretLines = 120;

/** `withoutSecretsIn` for the lines of a stream, where a line can announce a secret in the next ones. */
export function lineCleaner(): (line: string) => string {
	let previous = '';
	let linesOfKey = 0;
	/** The field of YAML whose values are being read, and its first key. */
	let data: string[] = [];
	return line => {
		const isInKey = linesOfKey > 0;
		const isOpen = line.lastIndexOf('-----BEGIN ') > line.lastIndexOf('-----END ');
		linesOfKey = isOpen ? longestSecretLines : line.includes('-----END ') ? 0 : linesOfKey - 1;
		const isInData = data[0] !== undefined && line.search(/\S/) > data[0].search(/[^ -]/);
		const both = withoutSecretsIn([...(isInData ? data : []), previous, line].join('\n'));
		data = isInData
			? [data[0] ?? '', data[1] ?? line.slice(0, line.indexOf(':') + 1)]
			: dataHeader.test(line)
				? [line]
				: [];
		previous = isOpen || (!isInData && data.length > 0) ? '' : line;
		return isInKey ? removed : both.slice(both.lastIndexOf('\n') + 1);
	};
}

/** What can be between a name and its value. Quotes can be escaped several times. */
const separators = [
	// A pair in YAML, JSON, or a struct of Go: `name: DB_PASSWORD`, then `value: …`.
	/(?<=\w)\\{0,7}["']?,?\s{0,80}\\{0,7}"?[vV]alue\\{0,7}"?: {0,8}/y,
	/(?<=\w)\\{0,7}["']?[ \t]{0,40}(?:=>?|:)[ \t]{0,40}/y,
	// The equals sign in a URL, in JSON, and after a name in color.
	/%3D|\\{1,8}u003d|\p{Cc}\[0?m=/iuy,
];
/** A flag and its value can also be two words, two lines of a script, or two items of a list. */
const afterFlag = /\\{0,7}["'], ?\s{0,80}|["']?\r?\n {0,80}- | {1,8}\\\r?\n\s{0,80}| {1,8}/y;
/** Words that follow a flag in a sentence. */
const prose =
	/(?:-|\\{0,7}["']-|(?:is|are|was|and|or|to|must|may|can|cannot|flags?|options?|argument|with|without|for|in|of|on|at|as|not|has|does|needs|should|requires|required|value|set|when|if|from|the|instead|only|will|provided|specified)[.,:]?(?:\s|$))/y;
/** Names that also end a phrase in an error: "getting credentials: exec: …". */
const alsoProse = /^(?:credentials?|signature|sig|pass|discovery)$/i;
/** How the next link of an error begins: "failed to get secret: secrets "a" not found". */
const nextError =
	/(?:[Ss]ecrets?|Get|Post|Put|Patch) \\{0,7}"|(?:[Ff]ailed|[Uu]nable) to |(?:cannot|could not|couldn't) [a-z]|context (?:deadline|canceled)|rpc error: |(?:open|stat) \/|dial tcp|(?:x509|tls): |timed out |(?:Invalid|Required) value\b|not found\b|the server /y;
/** A name in quotes or at the end of a path, in a sentence: `transform key "/registry/secrets/a/web-secret": …`. */
const beforeReference = /(?:[a-z] \\{0,7}["'][\w./-]*|\/[\w.-]*)$/i;
const plainWords = /[A-Za-z][a-z\d]?[a-z]{0,20}(?::| [a-z]{1,20}\b(?!=))/y;
/** Only these can have spaces. Before a command, a variable has one word. */
const ofPhrase = /^(?!-).*(?:pass(?:word|wd|phrase)?|pwd|secret)$/i;
const command = / [\w./-]{1,100} -/y;

function withoutNamedSecrets(text: string): string {
	const find = (end: number, [name]: RegExpExecArray): Span | undefined => {
		const isSecret = hasSecretWord(name.replace(/^--?/, '')) || /(?:^|[_-])pw$/i.test(name);
		const value = isSecret ? valueAfter(text, name, end) : undefined;
		if (!value || value[0] === value[1] || !ofPhrase.test(name)) {
			return value;
		}
		return /^[A-Z_]+$/.test(name) && endOf(command, text, value[1]) !== undefined
			? value
			: withFurtherWords(text, value);
	};
	return replaceSpans(text, /[\w-]+/g, find, removed);
}

/** Whether the text after a name and its colon is the next link of an error, and not a value. */
function isReason(text: string, start: number, before: string): boolean {
	return startsReason(text, start) || (beforeReference.test(before) && endOf(plainWords, text, start) !== undefined);
}

function valueAfter(text: string, name: string, end: number): Span | undefined {
	const start = separators.map(each => endOf(each, text, end)).find(each => each !== undefined);
	if (start === undefined) {
		const next = name.startsWith('--') ? endOf(afterFlag, text, end) : undefined;
		return next === undefined || endOf(prose, text, next) !== undefined ? undefined : valueAt(text, next);
	}
	const before = text.slice(Math.max(0, end - name.length - 80), end - name.length);
	const indent = /^ *(?:- )?$/.exec(before.slice(before.lastIndexOf('\n') + 1))?.[0].length;
	if (indent === undefined && /^\\*["']? ?: +$/.test(text.slice(end, start)) && isReason(text, start, before)) {
		return undefined;
	}
	if (text[end] !== ':') {
		return valueAt(text, start);
	}
	if (!indent && (alsoProse.test(name) || endOf(nextError, text, start) !== undefined)) {
		return undefined;
	}
	const below = endOf(/(?:[|>][+-]?)?\r?\n/y, text, start);
	if (below !== undefined) {
		return linesAt(text, below, indent ?? 0, /[|>]/.test(text[start] ?? ''));
	}
	const value = valueAt(text, start);
	// A plain value in YAML can contain spaces.
	return indent && value?.[0] === start ? [start, endOf(/[^\r\n]*/y, text, start) ?? start] : value;
}

/** The value on the lines below its name: a block of YAML, or one word that is not the name of another field. */
function linesAt(text: string, start: number, indent: number, isBlock: boolean): Span | undefined {
	const first = endOf(/[ \t]*/y, text, start) ?? start;
	if (!isBlock) {
		const end = endOf(/\S*[^\s:](?=\r?\n|$)/y, text, first);
		return end === undefined ? undefined : [first, end];
	}
	let end = first;
	for (let line = start; ;) {
		const content = endOf(/[ \t]*/y, text, line) ?? line;
		if (content - line <= indent) {
			return [first, end];
		}
		end = endOf(/[^\r\n]*/y, text, content) ?? content;
		line = endOf(/[\r\n]+/y, text, end) ?? end;
	}
}
