import { programOf, splitWords } from '../../base/shell/shell-words.ts';
import { componentOfVariable } from '../../config/schema/read-processes.ts';
import { flagIn, flagValue, isTrivial, knownPrograms, maskArgument, masked } from './listed.ts';

const shellWord =
	/^(?:(?:\/usr)?(?:\/bin\/)?(?:ba|da|a)?sh|-[eux]*c|exec|then|do|else|nohup|server|agent|[{}()|&;]{1,2}|--?)$/;
const reference = /^\$(?:[A-Z_]+|\{[A-Z_]+\}|\([A-Z_]+\))$/;

/** Masks the words of a command one after the other. `program` applies until a word names another one. */
export function wordMasker(program: string): (word: string) => string {
	let current = program;
	let openFlag: string | undefined;
	return word => {
		const flag = openFlag;
		const found = flagIn(current, word);
		openFlag = found && found.value === undefined && word.startsWith('-') ? found.flag : undefined;
		const named = /^[-@+!]{0,3}[\w./-]+(?::v?\d[\w.-]*)?$/.test(word) ? programOf(word).split(':')[0] : undefined;
		if (flag !== undefined && !/^[-|&;]/.test(word) && flagValue(current, flag, word) !== masked) {
			return flagValue(current, flag, word);
		}
		if (named !== undefined && knownPrograms.includes(named)) {
			current = named;
			return word;
		}
		const [, name, value = ''] = /^(ETCD_\w+)=([^]*)$/.exec(word) ?? [];
		if (name !== undefined) {
			return `${name}=${variableValue(name, value)}`;
		}
		const kept = shellWord.test(word) || reference.test(word) ? word : maskArgument(current, word);
		// Another program can have a flag of the same name.
		if (/^[|&;]+$/.test(word) || (kept === masked && flag === undefined && !word.startsWith('-'))) {
			current = '';
		}
		return kept;
	};
}

/** A command line or a script as it is written, with its quotes and line breaks. */
export function maskCommand(text: string, program: string, maskWord = wordMasker(program)): string {
	return replaceWords(text, word => {
		if (word.startsWith('#')) {
			return word === '#' ? word : `#${masked}`;
		}
		const end = /;$/.exec(word)?.[0] ?? '';
		return (
			inQuotes(word.slice(0, word.length - end.length), inner => {
				if (/\s/.test(inner)) {
					return inner.startsWith('-') ? maskedFlag(inner) : maskScript(inner);
				}
				// Another command can follow without a space.
				return /[;`|\\]|&&/.test(inner) && !shellWord.test(inner) ? maskedFlag(inner) : maskWord(inner);
			}) + (end && maskWord(end))
		);
	});
}

/** Any text can be in quotes, so it is a command only if it starts a known program. */
function maskScript(text: string): string {
	const isScript = splitWords(text).some(word => knownPrograms.includes(programOf(word.text)));
	return isScript ? maskCommand(text, '') : maskedLines(text);
}

function maskedFlag(word: string): string {
	const start = /^--[a-z][a-z-]*=/.exec(word)?.[0] ?? '';
	return start + inQuotes(word.slice(start.length), maskedLines);
}

/** The value of an environment variable, without its quotes. */
export function variableValue(name: string, value: string): string {
	const program = /^(?:DAEMON_ARGS|ETCD_OPTS)$/.test(name) ? 'etcd' : componentOfVariable(name);
	if (program !== undefined) {
		return maskCommand(value, program);
	}
	const [, prefix, setting] = /^(etcd|k3s|rke2)[_-](.+)$/.exec(name.toLowerCase()) ?? [];
	const kept = prefix && setting ? flagValue(prefix, setting, value) : isTrivial(value) ? value : masked;
	return kept === masked ? maskedLines(value) : kept;
}

export function replaceWords(text: string, replace: (written: string) => string): string {
	let done = 0;
	const parts = splitWords(text).map(({ start, end }) => {
		const gap = text.slice(done, start);
		done = end;
		return gap + replace(text.slice(start, end));
	});
	return parts.join('') + text.slice(done);
}

/** Changes a text inside of its quotes, if it has any. */
export function inQuotes(written: string, change: (inner: string) => string): string {
	const isQuoted = /^(?:"(?:\\[^]|[^"\\])*"|'[^']*')$/.test(written);
	return isQuoted ? written.charAt(0) + change(written.slice(1, -1)) + written.charAt(0) : change(written);
}

/** Keeps the indentation, and the backslash that continues a line. */
export function maskedLines(text: string): string {
	return text.replace(/\S[^\r\n]*/g, (line: string, at: number) =>
		/(?<!\\)\\$/.test(line) && at + line.length < text.length ? `${masked} \\` : masked,
	);
}

/** Only a comment that suppresses findings stays, without its explanation. */
export function maskComment(comment: string): string {
	const suppression =
		/^[#;]\s*(?:quorum-ignore(?:-file)?:\s*[a-z-]+\/[a-z\d*-]+(?:\s*,\s*[a-z-]+\/[a-z\d*-]+)*|yaml-language-server-disable$)/;
	return suppression.exec(comment)?.[0] ?? comment.charAt(0);
}
