import { startsSentence } from '../secret-forms/ordinary-words.ts';
import { isQuoted, replaceSpans, valueAt } from '../secret-forms/value-span.ts';

/** Between two arguments: spaces, the end of a line of a script, or the punctuation of a list. */
const gap = String.raw`(?: {1,8}(?:\\\r?\n\s{0,80})?|\\{0,7}["'], ?(?=\\{0,7}["'])|\r?\n {0,80}- )`;
const argument = String.raw`[^\s-]\S{0,200} `;

/** For each program, what comes before its password. Source: the help of these programs. */
const options: readonly (readonly [programs: string, before: string])[] = [
	['(?:redis|valkey|keydb)-(?:cli|benchmark)', `-a${gap}`],
	['ldap(?:search|add|modify|delete|whoami|compare|modrdn)', `-w${gap}?`],
	['ldappasswd|slappasswd', `-[was]${gap}?`],
	['mysql[a-z]{0,10}|mariadb(?:-[a-z]{1,10})?|7za?', '-p'],
	['mongo(?:sh|dump|restore|export|import|stat|top)?|cqlsh|cypher-shell|rabbitmqadmin|useradd|usermod', `-p${gap}?`],
	['sqlcmd|bcp|isql|tsql|ipmitool|mosquitto_(?:pub|sub|rr)|zip|unzip', `-P${gap}?`],
	['snmp(?:bulk)?(?:get|walk|set)', `-[cAX]${gap}`],
	['smbclient|rpcclient', String.raw`(?:-U ?|--user[= ])["']?[\w.\\/@-]{1,100}%`],
	['keytool|jarsigner', `-(?:src|dest)?(?:store|key)pass${gap}`],
	['openssl', `(?:-[kK]${gap}|-pass(?:in|out|word)?${gap}pass:)`],
	['k3s|rke2', `-t${gap}`],
	['rabbitmqctl', `(?:add_user|change_password|authenticate_user) ${argument}`],
	[
		'htpasswd',
		`(?:-(?=[a-zA-Z]{0,5}n)[a-zA-Z]{0,5}b[a-zA-Z]{0,5} |-[a-zA-Z]{0,5}b[a-zA-Z]{0,5} ${argument})${argument}`,
	],
	['mysqladmin', 'password '],
	['vault', '(?:login|operator unseal) '],
	['mc', `(?:alias set|config host add) (?:${argument}){3}`],
	['sqlplus|rman|expdp|impdp|sqlldr', String.raw`(?:userid=)?[\w$#]{1,80}/`],
];

const commands = options.map(([programs, before]) => ({
	program: new RegExp(String.raw`(?<![\w.-])(?:${programs})(?=[\s"'\\])`),
	// The option belongs to the last command before it. The distance is bounded to keep matching linear.
	start: new RegExp(
		String.raw`(?<=[\s"'])(?=${before})(?<=(?<![\w.-])(?:${programs})(?=[\s"'\\])(?:[^\n|;]|(?<=\\\r?)\n|\n(?= {0,80}- )){1,300})${before}`,
		'g',
	),
}));

const anyProgram = new RegExp(String.raw`(?<![\w.-])(?:${options.map(([programs]) => programs).join('|')})[\s"'\\]`);

/** Commands that take a secret in the same way, whatever the program. */
const ofAnyProgram = [
	/(?<![^\s"'])--from-literal[= ]\\{0,7}["']?[\w.-]{1,253}=/g,
	/\b(?:echo|printf) (?:-n )?(?=[^|\n]{1,300}\| ?(?:sudo )?(?:chpasswd|passwd|kinit|[^|\n]{1,200}--password-stdin))/g,
];

/** Replaces the passwords in the arguments of common clients, whose options do not say that they are secret. */
export function withoutPasswordOptions(text: string, mask: string): string {
	if (!/[\s"'\\=]/.test(text)) {
		// One word is no command.
		return text;
	}
	const named = anyProgram.test(text) ? commands.filter(({ program }) => program.test(text)) : [];
	return [...ofAnyProgram, ...named.map(({ start }) => start)].reduce((rest, start) => {
		const find = (at: number) => {
			const span = valueAt(rest, at);
			const isOther = span && !isQuoted(rest, span) && (rest[at] === '-' || startsSentence(rest, at));
			// A quote directly after an option can also be the end of the command.
			return isOther || /^\\*["'](?:[\s,\]}]|$)/.test(rest.slice(at, at + 10)) ? undefined : span;
		};
		return replaceSpans(rest, start, find, mask);
	}, text);
}
