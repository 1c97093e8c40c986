import { severityWord } from '../../report/report-words.ts';
import type { EventLink } from '../events/correlation.ts';
import type { EventGroup } from '../events/groups.ts';
import type { EventReport } from '../events/report.ts';
import { objectLabel } from '../../model/kubernetes.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { shortAge } from '../../base/short-age.ts';
import { t } from '../../base/localize.ts';

export function eventsToText({ takenAt, cluster, groups, links, notes }: EventReport): string {
	const lines = groups.flatMap(group => [
		rowLine(group, takenAt),
		`    ${wholeMessage(group.message.trim())}`,
		...(links.get(group.key) ?? []).map(link => `    ↳ ${linkWords(link)}`),
	]);
	const sections = [
		[t('Events of {0}, {1}', cluster === '' ? '?' : cluster, new Date(takenAt).toISOString())],
		notes.map(note => `! ${note}`),
		groups.length === 0 ? [t('No matching events.')] : lines,
		[
			t(
				'{0} {0|row|rows}, {1} {1|event|events}',
				groups.length,
				groups.reduce((sum, { count }) => sum + count, 0),
			),
		],
	];
	return `${sections
		.filter(section => section.length > 0)
		.map(section => section.join('\n'))
		.join('\n\n')}\n`;
}

export function rowWords({ count, isLowerBound, object, objects, namespace }: EventGroup): {
	readonly count: string;
	readonly about: string;
} {
	const kinds = [...new Set(objects.map(({ kind }) => kind))].join(', ');
	const about = object ? objectLabel(object) : [kinds, namespace].filter(each => each !== undefined).join(' ');
	return { count: `${isLowerBound ? '≥' : '×'}${count}`, about };
}

function rowLine(group: EventGroup, now: number): string {
	const { severity, first, last, objects, reason, nodes } = group;
	const { count, about } = rowWords(group);
	const where = nodes.length === 0 ? '' : nodes.length > 3 ? t('{0} {0|node|nodes}', nodes.length) : nodes.join(', ');
	const span = first === last ? shortAge(now - last) : `${shortAge(now - last)}…${shortAge(now - first)}`;
	const many = objects.length > 1 ? t('{0} {0|object|objects}', objects.length) : '';
	return [severityWord(severity), count, span, about, reason, many, where].filter(part => part !== '').join('  ');
}

export function linkWords({ words, finding, cause }: EventLink): string {
	return finding
		? `${words}: ${finding.message}  [${finding.check}]`
		: `${words}: ${cause?.reason ?? ''} ${cause?.label ?? ''}`;
}
