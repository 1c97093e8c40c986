import { globSync, readFileSync } from 'node:fs';
import { splitWords } from '../../src/base/shell/shell-words.ts';
import { programs, type SourceText, type SourceTexts } from './source-texts.ts';

export interface PrintedCommand {
	readonly place: string;
	/** From the program on. */
	readonly words: readonly string[];
	/** The text only names the command, so its arguments can be missing. */
	readonly isMention: boolean;
}

const program = `(?:${programs.join('|')})`;
/** In backticks or quotes, or as the rest of a clause that asks to run it. */
const inSentence = new RegExp(
	`\`(${program} [^\`]+)\`|"(${program} [^"]+)"|(?<=\\b[Rr]un |: |\\()(${program} .+?)(?=[.,](?: |$)|\\)| (?:or|for|to|with) |$)`,
	'g',
);
/** Where a shell starts a command, up to where it ends. */
const inScript = new RegExp(
	`(?<=^\\s*(?:[#$] )?|(?:&&|\\||;|exec|then|sudo) |\\$\\()${program} (?:'[^']*'|"[^"]*"|(?! [12]?[<>#])[^|&;)\\n])+`,
	'gm',
);

export function commandsOf({ texts, lists }: SourceTexts): PrintedCommand[] {
	return [
		...texts.filter(({ isSentence }) => isSentence).flatMap(commandsInSentence),
		...texts
			.filter(({ isSentence }) => !isSentence)
			// A string that has only the name of a command is a label.
			.flatMap(each => commandsInScript(each).map(found => ({ ...found, isMention: /^\w+ \w+$/.test(each.text) }))),
		...lists.map(list => ({ ...list, isMention: false })),
	];
}

export function commandsInSentence({ place, text }: Pick<SourceText, 'place' | 'text'>): PrintedCommand[] {
	return [...text.matchAll(inSentence)].flatMap(match => {
		const isMention = /\b(?:whether|since|by|of|not run) $/.test(text.slice(0, match.index));
		const [, code, quoted, bare] = match;
		// "kubeadm" also starts clauses: "Remove the limits (kubeadm sets none)".
		if (bare !== undefined && !/\b[Rr]un:? $/.test(text.slice(0, match.index)) && !/^quorum | -/.test(bare)) {
			return [];
		}
		return commandsInScript({ place, text: code ?? quoted ?? bare ?? '' }).map(each => ({ ...each, isMention }));
	});
}

function commandsInScript({ place, text }: Pick<SourceText, 'place' | 'text'>): PrintedCommand[] {
	return [...text.replaceAll('\\\n', ' ').matchAll(inScript)].flatMap(([command]) => {
		const words = splitWords(command).map(word => word.text);
		const inPod = words.slice(words.indexOf('--') + 1);
		const all = words.includes('--') && programs.includes(inPod[0] ?? '') ? [words, inPod] : [words];
		return all.map(each => ({ place, words: each, isMention: false }));
	});
}

/** Shell blocks are commands to run, and code in a sentence is a mention. */
export function readCommandsOfDocs(): PrintedCommand[] {
	return globSync(['README.md', 'docs/*.md', 'agent-plugin/**/*.md', 'media/**/*.md']).flatMap(place => {
		const page = readFileSync(place, 'utf8');
		const blocks = [...page.matchAll(/^ *```(?:sh|bash|console)\n([^]*?)```/gm)];
		const spans = [...page.replace(/```[^]*?```/g, '').matchAll(/`([^`]+)`/g)];
		return [
			...blocks.flatMap(([, text = '']) => commandsInScript({ place, text })),
			...spans
				.flatMap(([, text = '']) => commandsInScript({ place, text: text.replaceAll('\n', ' ') }))
				.map(each => ({ ...each, isMention: true })),
		];
	});
}
