import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/diagnose.ts';
import { explain } from '../../engine/explain.ts';
import { newestOf } from '../../etcd/analysis/counters.ts';
import { histogramsOf, quantileOf } from '../../etcd/analysis/histogram.ts';
import type { Facts } from '../../model/facts.ts';
import { severities, type Finding } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { gradeFinding } from '../grade.ts';
import type { Lapse } from '../live-member.ts';
import { isAboutMember, memberLabel, shortMemberLabel } from '../member-label.ts';
import { quotaPercent, sizeOf } from '../report-words.ts';
import { bar } from './bar.ts';
import { chartTable } from './chart-table.ts';
import { html, type Html } from './html.ts';
import { memberDiagram, shortened, type DiagramMember } from './member-diagram.ts';

/** On a live page, a member that does not show its state now has a `lapse`. */
export type ShownMember = MemberSummary & { readonly lapse?: Lapse };

/** Members with their connections, and the size and lag of each database. */
export function membersSection(
	report: Report,
	facts: Partial<Facts>,
	members: readonly ShownMember[] = report.members,
): Html | undefined {
	if (members.length === 0) {
		return undefined;
	}
	const { causes, risks } = explain(report);
	// Possible improvements do not make a member unhealthy.
	const urgent = [...causes, ...risks]
		.flatMap(({ findings }) => findings)
		.filter(({ subject }) => subject.kind === 'member')
		.map(finding => ({ ...finding, severity: gradeFinding(report, finding) }));
	return html`<div id="members">
		${memberDiagram(members.map(summary => diagramMember(summary, members, urgent, facts)))}
		${databaseSection(members, facts)}
	</div>`;
}

function diagramMember(
	summary: ShownMember,
	members: readonly MemberSummary[],
	findings: readonly Finding[],
	{ metrics = [] }: Partial<Facts>,
): DiagramMember {
	const leader = members.find(({ role }) => role === 'leader');
	const reply = answersOf(metrics).find(({ endpoint }) => endpoint === leader?.endpoint);
	const histogram =
		reply &&
		histogramsOf(newestOf(reply), 'etcd_network_peer_round_trip_time_seconds').find(
			({ labels }) => labels['To'] === summary.id,
		);
	const median = histogram && quantileOf(histogram, 0.5)?.estimate;
	const own = findings.filter(finding => isAboutMember(finding, summary));
	const severity = severities.find(each => own.some(finding => finding.severity === each));
	const isFull = own.some(({ check }) => check === 'etcd/quota-near-limit' || check === 'etcd/alarm-nospace');
	const percent = quotaPercent(summary);
	return {
		summary,
		label: memberLabel(summary),
		shortLabel: shortMemberLabel(summary, members),
		silence: summary.lapse?.silence,
		...(severity && { severity }),
		...(isFull && percent !== undefined && { fact: t('{0} % of quota', percent) }),
		...(median !== undefined && Number.isFinite(median) && { roundTripMs: median * 1000 }),
	};
}

function databaseSection(members: readonly ShownMember[], { statuses = [] }: Partial<Facts>): Html | undefined {
	const known = members.filter(({ dbSizeBytes, lapse }) => dbSizeBytes !== undefined || lapse?.last !== undefined);
	if (known.length === 0) {
		return undefined;
	}
	const applied = new Map(answersOf(statuses).map(({ endpoint, answer }) => [endpoint, answer.raftAppliedIndex]));
	const ofLeader = applied.get(members.find(({ role }) => role === 'leader')?.endpoint ?? '');
	const lag = { title: t('Raft log entries that the member has not applied yet'), text: t('Behind') };
	return chartTable(
		t('Database size'),
		[t('Member'), t('Size'), t('Reclaimable'), lag],
		known.map(member => databaseRow(member, members, behind(ofLeader, applied.get(member.endpoint)))),
	);
}

/** The responses are not from the same moment, so a member can be ahead of its leader. */
function behind(ofLeader: number | undefined, own: number | undefined): string {
	return ofLeader === undefined || own === undefined ? '–' : String(Math.max(0, ofLeader - own));
}

function databaseRow(member: ShownMember, members: readonly MemberSummary[], entriesBehind: string): Html {
	const { dbSizeBytes = 0, dbSizeInUseBytes = dbSizeBytes, quotaBytes } = member;
	const free = dbSizeBytes - dbSizeInUseBytes;
	const name = html`<th scope="row" title="${memberLabel(member)}">
		${shortened(shortMemberLabel(member, members))}
	</th>`;
	if (member.dbSizeBytes === undefined) {
		return html`<tr>
			${name}
			<td class="dim last" colspan="4">${member.lapse?.last}</td>
		</tr>`;
	}
	return html`<tr>
		${name}
		<td class="chart">
			${
				!quotaBytes
					? undefined
					: bar(
							[
								['used', dbSizeInUseBytes],
								['free', free],
							],
							Math.max(dbSizeBytes, quotaBytes),
							quotaBytes,
						)
			}
		</td>
		<td>${sizeOf(member)}</td>
		<td>${formatBytes(free)}</td>
		<td>${entriesBehind}</td>
	</tr> `;
}
