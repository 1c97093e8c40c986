import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { utcTime } from '../../base/utc-time.ts';
import type { FirstLineInput } from '../../engine/first-line.ts';
import type { Report, SavedSummary } from '../../engine/report-shape.ts';
import type { ClusterState } from '../../model/cause.ts';
import { detail, fault, type Sentence } from '../sentence.ts';

/** What worked at the time of collection, as far as the saved output shows it. */
export function describeSavedState({ nodes, pods }: SavedSummary, { state, causes }: FirstLineInput): Sentence[] {
	const sentences = [...describeObjects(nodes, pods), ...(state ? describeEtcd(state) : [])];
	return sentences.length + causes.length > 0
		? sentences
		: [detail(t('The saved output does not show whether the cluster worked.'))];
}

function describeObjects(nodes: SavedSummary['nodes'], pods: SavedSummary['pods']): Sentence[] {
	const unready = [
		...(nodes && nodes.ready < nodes.all ? [t('{0} of {1} {1|node|nodes}', nodes.all - nodes.ready, nodes.all)] : []),
		...(pods && pods.ready < pods.all ? [t('{0} of {1} {1|pod|pods}', pods.all - pods.ready, pods.all)] : []),
	];
	if (unready.length > 0) {
		return [fault(t('Not ready when collected: {0}.', allNamesOf(unready)))];
	}
	if (nodes && pods) {
		return [
			detail(t('Ready when collected: {0}/{1} nodes, {2}/{3} pods.', nodes.ready, nodes.all, pods.ready, pods.all)),
		];
	}
	if (nodes) {
		return [detail(t('Ready when collected: {0}/{1} nodes.', nodes.ready, nodes.all))];
	}
	return pods ? [detail(t('Ready when collected: {0}/{1} pods.', pods.ready, pods.all))] : [];
}

function describeEtcd({ reads, writes, healthy, members, notQueried = 0 }: ClusterState): Sentence[] {
	if (reads === 'fail') {
		return [fault(t('Reads and writes failed in etcd.'))];
	}
	if (writes === 'fail') {
		return [fault(t('Writes failed in etcd.'))];
	}
	return reads === 'work'
		? [detail(t('etcd was up, with {0}/{1} {1|member|members} healthy.', healthy, members - notQueried))]
		: [];
}

export interface SavedSection {
	readonly title: string;
	readonly items: readonly string[];
}

/** What follows the causes in the report of saved output. */
export function listSavedSections({ saved }: Pick<Report, 'saved'>): SavedSection[] {
	const sections = [
		{
			title: t('Earlier incidents:'),
			items: (saved?.incidents ?? []).map(({ first, last, text }) =>
				utcTime(first) === utcTime(last)
					? t('{0}: {1}', utcTime(first), text)
					: t('{0} to {1}: {2}', utcTime(first), utcTime(last), text),
			),
		},
		{
			title: t('Not collected, so not checked:'),
			items: (saved?.lacks ?? []).map(({ what, command }) => t('{0}: {1}', what, command)),
		},
	];
	return sections.filter(({ items }) => items.length > 0);
}
