import { t } from '../../base/localize.ts';
import { documentOf, literal } from '../../report/markdown-text.ts';
import type { SnapshotRecord } from '../../storage/analysis/snapshot-record.ts';
import type { Assessment } from './assessment.ts';
import { describeUnknown, isRecovery, type Decision } from './decide.ts';
import { factsOf, listWayFacts, rankLine, snapshotLine, wayInWords } from './survey-text.ts';

interface Surveyed {
	readonly assessments: readonly Assessment[];
	readonly decision: Decision;
	readonly snapshots: readonly SnapshotRecord[];
	readonly foreignSnapshots: readonly SnapshotRecord[];
}

/** Facts about each host and the recovery options, as Markdown. Only the section of a host says why it was not read. */
export function surveyPage({ assessments, decision, snapshots, foreignSnapshots }: Surveyed): string {
	const verdict = decision.ways.find(way => !isRecovery(way));
	const methods = decision.ways.filter(isRecovery);
	const voters = decision.unread.filter(({ name }) => !assessments.some(({ host }) => host.name === name));
	const unknown = describeUnknown(voters, decision.comparison);
	const reasons = verdict && verdict.kind !== 'read-hosts' ? listWayFacts(verdict) : [];
	return documentOf([
		[`# ${t('etcd data on the hosts')}`],
		verdict ? [`**${literal(wayInWords(verdict.kind))}**`] : [],
		...reasons.map(reason => [literal(reason)]),
		decision.withheld === undefined ? [] : [literal(decision.withheld)],
		...assessments.flatMap(each => section(each.host.name, factsOf(each, decision))),
		...section(t('Hosts, best files first'), decision.ranking.map(rankLine)),
		...section(t('Not known'), unknown),
		...section(t('Snapshots of this cluster on this machine'), snapshots.map(snapshotLine)),
		...section(t('Snapshots of another cluster with the same ID (not offered)'), foreignSnapshots.map(snapshotLine)),
		...methods.flatMap((way, index) => {
			const name = wayInWords(way.kind);
			return section(
				index === 0 && !verdict ? t('Recommended: {0}', name) : t('Alternative: {0}', name),
				listWayFacts(way),
			);
		}),
	]);
}

function section(title: string, lines: readonly string[]): string[][] {
	return lines.length === 0 ? [] : [[`## ${literal(title)}`], lines.map(line => `- ${literal(line)}`)];
}
