import { isTrivial, listedValue } from './listed.ts';
import {
	inQuotes,
	maskCommand,
	maskComment,
	maskedLines,
	replaceWords,
	variableValue,
	wordMasker,
} from './mask-command.ts';

const listedDirective =
	/^(?:Type|User|Group|After|Before|Wants|Requires|Conflicts|PartOf|BindsTo|WantedBy|RequiredBy|Alias|EnvironmentFile|UnsetEnvironment|Delegate|Nice|Slice|TasksMax|OOMScoreAdjust|NotifyAccess|Standard(?:Output|Error)|(?:Restart|StartLimit|Timeout|Kill|Limit|Memory|CPU|IO|Protect|Private|ConditionPath)[A-Za-z]*|[A-Za-z]+(?:Directory|Paths))$/;

/** A line with its continuations. */
const logicalLine = /^([ \t]*)((?:\\\r?\n(?:[ \t]*[#;].*\r?\n)*|.)+)/gm;
/** In an environment file, a value in quotes can also have several lines. */
const assignment =
	/^([ \t]*)((?:export[ \t]+)?[\w-]+[ \t]*=[ \t]*(?:"(?:\\[^]|[^"\\])*"|'[^']*').*|[#;].*|(?:\\\r?\n|.)+)/gm;

/** A systemd unit or drop-in of `program`. */
export function maskUnit(text: string, program: string): string {
	return withoutComments(text).replace(logicalLine, (all, indent: string, line: string) => {
		if (/^(?:[#;]|\[(?:Unit|Service|Install)\]\s*$|\s*$)/.test(line)) {
			return all;
		}
		const [start = '', name = ''] = /^([A-Z][A-Za-z]{1,39})[ \t]*=(?!=)[ \t]*/.exec(line) ?? [];
		return indent + start + directiveValue(name, line.slice(start.length), program);
	});
}

function directiveValue(name: string, value: string, program: string): string {
	if (name === 'Environment') {
		return replaceWords(value, word => inQuotes(word, maskAssignment));
	}
	// A line without a name has lost the backslash before it.
	if (name === '' || name.startsWith('Exec')) {
		const path = name === '' ? '' : (/^[-@:+!|]*\/[\w./-]+(?!\S)/.exec(value)?.[0] ?? '');
		const maskWord = wordMasker(name === '' ? program : '');
		maskWord(path);
		// A backslash too many makes the next directive a part of the command.
		const [command = '', swallowed] = value
			.slice(path.length)
			.split(/(?=[A-Z])(?<=\\\r?\n[ \t]{0,80})(?=[A-Z][a-z]+[A-Za-z]*=)([^]*)/);
		return path + maskCommand(command, program, maskWord) + (swallowed ? maskUnit(swallowed, program) : '');
	}
	return isTrivial(value) || (listedDirective.test(name) && listedValue(value) === value) ? value : maskedLines(value);
}

/** A file of variables for `program`. */
export function maskEnvironment(text: string, program: string): string {
	return withoutComments(text).replace(assignment, (all, indent: string, line: string) => {
		if (/^(?:[#;]|\s*$)/.test(line)) {
			return all;
		}
		const start = /^export[ \t]+/.exec(line)?.[0] ?? '';
		return (
			indent + (line.startsWith('-') ? maskCommand(line, program) : start + maskAssignment(line.slice(start.length)))
		);
	});
}

function maskAssignment(text: string): string {
	const [start, name] = /^([A-Z_][A-Z\d_]*|(?:etcd|ETCD)[\w-]+|[a-z]+_proxy)[ \t]*=(?!=)[ \t]*/.exec(text) ?? [];
	if (start === undefined || name === undefined) {
		return maskedLines(text);
	}
	const [, value = '', comment = ''] = /^([^]*?)([ \t]#[^"'\n]*)?$/.exec(text.slice(start.length).trimEnd()) ?? [];
	return (
		start + inQuotes(value, inner => variableValue(name, inner)) + (comment && ` ${maskComment(comment.slice(1))}`)
	);
}

function withoutComments(text: string): string {
	return text.replace(/^([ \t]*)([#;].*)/gm, (_, indent: string, comment: string) => indent + maskComment(comment));
}
