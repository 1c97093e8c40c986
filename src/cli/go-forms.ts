import { InvalidArgumentError, type Command } from 'commander';
import { t } from '../base/localize.ts';
import { goBoolean } from '../base/formats/go-values.ts';

/** The spellings of Go's `strconv.ParseBool`. */
export function booleanArgument(text: string): boolean {
	const value = goBoolean(text);
	if (value === undefined) {
		throw new InvalidArgumentError(t('Use true or false.'));
	}
	return value;
}

/**
 * Rewrites what Go programs accept and Commander does not: `-w=json`, and `--flag=false` for a switch that has a
 * `--no-flag`. A switch with an optional value would take the next argument instead.
 */
export function withoutGoForms(args: readonly string[], program: Command): string[] {
	const words: string[] = [];
	const rest = [...args];
	let command = program;
	const optionOf = (name: string) => command.options.find(({ long, short }) => name === long || name === short);
	for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
		if (word === '--') {
			return [...words, word, ...rest];
		}
		const [, name = '', value = ''] = /^(-[\w-]+)=(.*)$/s.exec(word) ?? [];
		const negation = name.replace(/^--/, '--no-');
		if (optionOf(name)?.short === name && optionOf(name)?.required) {
			words.push(name, value);
		} else if (optionOf(name)?.isBoolean() && optionOf(negation)?.negate) {
			words.push(switchOf(command, word, value) ? name : negation);
		} else {
			words.push(word, ...rest.splice(0, optionOf(word)?.required ? 1 : 0));
			command = command.commands.find(each => each.name() === word) ?? command;
		}
	}
	return words;
}

function switchOf(command: Command, word: string, value: string): boolean {
	try {
		return booleanArgument(value);
	} catch (error) {
		if (error instanceof InvalidArgumentError) {
			command.error(`error: option '${word}' is invalid. ${error.message}`);
		}
		throw error;
	}
}
