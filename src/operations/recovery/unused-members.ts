import { t } from '../../base/localize.ts';
import { compareContent } from '../../storage/analysis/copy-conflicts.ts';
import { dataStateOf, isAssessed, type Assessed, type Assessment } from './assessment.ts';
import type { Decision, Way } from './decide.ts';

/** What a copy can show if etcd wrote while it was made. */
const ofTornCopy = ['being-written', 'no-database', 'members-unknown'];

/** A sentence for each member whose data a plan does not use. */
export function unusedMembers(
	{ kind, from }: Way,
	{ ranking }: Decision,
	assessments: readonly Assessment[],
): string[] {
	return assessments.flatMap(each => {
		const { name } = each.host;
		if (!isAssessed(each)) {
			return [t('{0} is not used: {1}', name, each.unreachable)];
		}
		const rank = ranking.find(({ host }) => host === name)?.rank;
		if (!rank) {
			const data = dataStateOf(each);
			return [t('{0} is not used: {1}', name, data.kind === 'unknown' ? data.reason : t('it has no etcd data.'))];
		}
		const obstacles = [...rank.obstacles, ...(kind === 'start' ? (rank.onlyAlone ?? []) : [])];
		const isTorn = each.hasLeader === true && obstacles.every(({ kind }) => ofTornCopy.includes(kind));
		if (obstacles.length > 0 && isTorn && kind === 'restore-snapshot') {
			return [t('{0} runs and has a leader. The snapshot replaces its data.', name)];
		}
		if (obstacles.length > 0) {
			return [t('{0} is not used: {1}', name, obstacles.map(({ message }) => message).join(' '))];
		}
		if (kind === 'restore-snapshot') {
			return [t('{0} has usable data (revision {1}). The snapshot replaces it.', name, rank.revision ?? '?')];
		}
		const source = assessments.filter(isAssessed).find(({ host }) => host.name === from);
		return kind === 'force-new-cluster' && source && source !== each ? [whyNotSource(each, source)] : [];
	});
}

function whyNotSource({ host: { name }, disk }: Assessed, source: Assessed): string {
	const from = source.host.name;
	if (source.host.isSource) {
		return t('{0} is not used: you have named {1} as the source.', name, from);
	}
	const verdict = disk && source.disk && compareContent(disk, source.disk);
	const revision = source.disk?.database?.revision ?? '?';
	return verdict?.isSame && !verdict.isPartial
		? t('{0} is not used: {1} has the same or later data (revision {2}).', name, from, revision)
		: t('{0} is not used: {1} is as far or further in the log. Not all of their keys could be compared.', name, from);
}
