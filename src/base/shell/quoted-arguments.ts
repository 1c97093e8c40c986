/** Parameters of Kubernetes, etcd and registries. Each other one can be a key, whatever its name. */
const listedParameter =
	/^(?:timeout(?:Seconds)?|limit(?:Bytes)?|resourceVersion(?:Match)?|(?:field|label)Selector|watch|allowWatchBookmarks|sendInitialEvents|fieldManager|fieldValidation|force|dryRun|verbose|exclude|serializable|container|previous|follow|tailLines|sinceSeconds|timestamps|ports|scope|service|ns)(?:=|$)/;
/** After a path or a host. Repetitions are bounded to keep matching linear: servers choose these texts. */
const query = /\?(?<=\/[^\s"'<>?/]{0,500}\?)((?:[^\s"'<>\\]|\\{1,8}u00(?:26|3d))+)/g;

/** A variable or a header, as Go prints it: `{Name:A,Value:b,ValueFrom:nil,}` or `{Name:A Value:b}`. */
const goPair =
	/(\b(?:Name|KeyValue\{Key):[\w.-]{1,200}[, ]Value:)(.*?)(?=[, ]ValueFrom:|,\}|$|\}\](?:[,} ]|$)|\} \{Name:)/gm;
/** The same in JSON, which can be escaped several times. */
const jsonPair = /"name(\\{0,7})": ?\1"[\w.-]{1,200}\1", ?\1"value\1": ?\1"/g;

const commandStart = /(?:cmd|command)\\{0,7}"?(?:[=:] ?| )(?:\[\]string)?[[{](\\{0,7}")?/gi;
const argumentsStart = /\bargs\\{0,7}"?[=:] ?(?:\[\]string|\\{0,7}"(?=\[))?[[{](\\{0,7}")?/gi;
const variablesStart = /\benv\\{0,7}"?[=:] ?(?:\[\]string)?[[{](\\{0,7}")?(?=\w{1,200}=)/gi;
const quoteStart = /(?:\b(?:cmd|command)(?: timed out)?(?:=|(?:\\{0,7}")?: ?| )|\bexec: )(\\{0,7})"/gi;
/** The kubelet and the runtimes print these without escaping. */
const unescaped = [
	/(lifecycle hook \(\[)([^]{0,8000}?(?=\]\) for Container)|.*)/g,
	/(\bcommand ')([^]{0,8000}?(?=' exited with)|[^'\n]*)/g,
	/(\bExecSync \w{1,64} ')([^]{0,8000}?(?=' from runtime service)|.*)/g,
	// A command that was written as one word.
	/(\bexec: .{1,8000}?": stat )(.*?(?=: no such file)|.*)/g,
	// The output of a probe that repeats its command.
	/(\bprobe (?:failed|errored|warning): (?=[\w./-]{1,100} (?:[\w./-]{1,100} ){0,3}--?[a-z]))(.*)/g,
	// What a shell prints of a command: with `set -x`, if it is not found, and if a signal ends it.
	/(\b[Pp]robe (?:failed|errored|warning)\b.{0,2000}?\+ (?=[\w./]))(.*)/g,
	/((?:^|\t|[ :] |\\[nt])\+{1,8} (?=[\w./]))(.*?(?=\\n|(?<!\\)"(?:,"|\}| \w{1,40}=|$)|$))/gm,
	/(sh: (?:line )?\d{1,6}: )(.{1,2000}?(?=: (?:command )?not found))/g,
	/(sh: line \d{1,6}: {1,8}\d{1,8} [A-Z][a-z]{1,20}(?: [a-z]{1,20})? {2,40}(?! ))(.*)/g,
	// sudo, cron and systemd.
	/(; COMMAND=|\) CMD \(|\bProcess: \d{1,8} Exec[A-Za-z]{1,20}=)(.*?(?= \(code=|$))/gm,
];
const endOfGoList = /\](?=[, ][A-Z]\w{1,40}:|,?\}| and timeout| stderr: |, rbd error output: |\\{0,7}"(?:\s|$)|$)|$/gm;

/** The flags of these programs are known, and their secrets have names. */
const controlPlane =
	/^(?:[\w./-]*\/)?(?:etcd|kubelet|kube-(?:apiserver|controller-manager|scheduler|proxy))(?![\w./-])/;

/**
 * Replaces what a message quotes of a workload, where a secret can have any name: the arguments of commands, the values of
 * variables and headers, and the queries of URLs. Programs and the names of variables stay.
 */
export function withoutArguments(text: string, mask: string): string {
	const maskCommand = (command: string): string => {
		if (/^[\w./-]*$/.test(command) || controlPlane.test(command) || command.startsWith(mask)) {
			return command;
		}
		const program = /^[\w./-]{1,200}(?=[\s"\\])/.exec(command)?.[0];
		return `${program === undefined ? '' : `${program} `}${mask}${command.replace(/[^\n]+/g, '')}`;
	};
	let rest = withoutQueries(text, mask).replace(goPair, (all, start: string, value: string) =>
		value === '' ? all : start + mask,
	);
	for (const pattern of unescaped) {
		rest = rest.replace(pattern, (_, start: string, command: string) => start + maskCommand(command));
	}
	rest = replaceAfter(rest, jsonPair, endOfQuoted, value => value && mask);
	rest = replaceAfter(rest, variablesStart, endOfList, () => mask);
	rest = replaceAfter(rest, quoteStart, endOfQuoted, maskCommand);
	rest = replaceAfter(rest, commandStart, endOfList, maskCommand);
	return replaceAfter(rest, argumentsStart, endOfList, words =>
		words === '' || controlPlane.test(words) ? words : mask,
	);
}

export function withoutQueries(text: string, mask: string): string {
	return text.replace(query, (_, parameters: string) => `?${maskQuery(parameters, mask)}`);
}

function maskQuery(parameters: string, mask: string): string {
	// Punctuation after a URL belongs to the sentence.
	const end = parameters.endsWith(mask) ? '' : (/[:,.]$/.exec(parameters)?.[0] ?? '');
	const parts = parameters.slice(0, parameters.length - end.length).split(/(&|\\{1,8}u0026)/);
	const masked = parts.map((part, index) =>
		index % 2 === 1 || part === '' || listedParameter.test(part)
			? part
			: `${/^[\w.-]{1,40}(?:=|%3D|\\+u003d)(?=[^=])/.exec(part)?.[0] ?? ''}${mask}`,
	);
	return masked.join('') + end;
}

/** Replaces the text from the end of each match. The first group of the pattern tells `findEnd` how it is quoted. */
function replaceAfter(
	text: string,
	pattern: RegExp,
	findEnd: (text: string, start: number, quoting: string | undefined) => number,
	replace: (found: string) => string,
): string {
	let result = '';
	let done = 0;
	for (const match of text.matchAll(pattern)) {
		const start = match.index + match[0].length;
		if (match.index >= done) {
			const end = findEnd(text, start, match[1]);
			result += text.slice(done, start) + replace(text.slice(start, end));
			done = end;
		}
	}
	return result + text.slice(done);
}

/** Each level of escaping doubles the backslashes and adds one to a quote. A truncated text ends with its line. */
function endOfQuoted(text: string, start: number, escapes = ''): number {
	let backslashes = 0;
	let at = start;
	for (; at < text.length && text[at] !== '\n'; at++) {
		if (text[at] === '"' && backslashes % (2 * escapes.length + 2) <= escapes.length) {
			return at - Math.min(backslashes, escapes.length);
		}
		backslashes = text[at] === '\\' ? backslashes + 1 : 0;
	}
	return at;
}

/** For a list of quoted words, the end of the last word. */
function endOfList(text: string, start: number, quote: string | undefined): number {
	if (quote === undefined) {
		endOfGoList.lastIndex = start;
		return text[start - 1] === '{' || /^[\]"]/.test(text.charAt(start))
			? start
			: (endOfGoList.exec(text)?.index ?? start);
	}
	for (let from = start; ;) {
		const end = endOfQuoted(text, from, quote.slice(0, -1));
		const next = [',', ', ', ' '].map(gap => quote + gap + quote).find(each => text.startsWith(each, end));
		if (next === undefined) {
			return end;
		}
		from = end + next.length;
	}
}
