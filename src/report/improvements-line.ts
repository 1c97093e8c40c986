import { t } from '../base/localize.ts';
import { widthOf } from '../base/text-table.ts';
import type { Explained, ProblemGroup } from '../engine/explain.ts';
import { severityWord } from './report-words.ts';

/** Advice that never explains an outage, such as plain HTTP. Other findings of the severity info can be leads. */
export function isImprovement({ findings: [first] }: ProblemGroup): boolean {
	return first.isHygiene === true;
}

/** As many titles as fit, the worst first. A severity above info is named, because it can decide the exit code. */
export function improvementsLine({ hygiene }: Explained, width: number): string | undefined {
	const titles = hygiene
		.filter(isImprovement)
		.map(({ title, severity }) => (severity === 'info' ? title : t('{0} ({1})', title, severityWord(severity))));
	const lines = titles.map((_, last) => {
		const [shown, more] = [titles.slice(0, last + 1).join('; '), titles.length - last - 1];
		return more === 0
			? t('To improve (see --details): {0}.', shown)
			: t('To improve (see --details): {0}, and {1} more.', shown, more);
	});
	return lines.findLast(line => widthOf(line) <= width) ?? lines[0];
}
