import { programOf, splitWords } from '../../base/shell-words.ts';
import { textEntriesOf } from '../../config/parse/text-document.ts';
import { dropInPrefix } from './systemd-scripts.ts';

/**
 * The command line of the unit from `systemctl cat`, including drop-ins except those of earlier recoveries. `undefined` if
 * it starts another program, such as a shell.
 */
export function etcdStartOf(unit: string): string | undefined {
	const own = unit
		.split(/^(?=# \/)/m)
		.filter(part => !part.startsWith('# /') || !part.split('\n', 1)[0]?.includes(`/${dropInPrefix}`))
		.join('');
	const start = textEntriesOf(own).findLast(({ section, key, value }) => {
		return section === 'Service' && key === 'ExecStart' && value !== '';
	});
	const line = start?.value.replace(/(?<!\s)\s*\\\r?\n\s*/g, ' ').trim();
	const marks = /^[-:+!|]*/.exec(line ?? '')?.[0].length ?? 0;
	return programOf(splitWords(line?.slice(marks) ?? '')[0]?.text) === 'etcd' ? line : undefined;
}
