import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import type { Call, Step, Word } from '../model/action.ts';

/** Quotes words for a POSIX shell. */
export function commandOf(words: readonly Word[]): string {
	const quoted = (part = '') => (part === '' ? '' : shellCommand([part]));
	return words
		.map(word =>
			typeof word === 'string'
				? shellCommand([word])
				: `${quoted(word.before)}"\${${word.variable}:?}"${quoted(word.after)}`,
		)
		.join(' ');
}

/** Steps as the sentences of a remedy, with their commands and all their warnings. */
export function inWords(steps: readonly Step[]): string {
	const quote = ({ program, args }: Call) => `\`${commandOf(program === 'host' ? args : [program, ...args])}\``;
	return steps
		.flatMap(({ text, warning, host, calls = [] }) => {
			const commands = calls.map(quote).join(', ');
			const run = host === undefined ? t('Run {0}.', commands) : t('Run {0} on {1}.', commands, host);
			return [text, ...(warning === undefined ? [] : [warning]), ...(calls.length > 0 ? [run] : [])];
		})
		.join(' ');
}
