import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { findingsOf } from '../../engine/report.ts';
import type { Course } from '../../model/course.ts';
import type { Trends } from '../../model/trends.ts';
import type { Health } from '../health.ts';
import { keptRunOf } from '../kept-run.ts';
import type { ReportedRun } from '../run.ts';
import type { FormatTime } from './chart-text.ts';
import { chartsSection } from './charts-section.ts';
import { controlPlaneSection } from './control-plane-section.ts';
import { recoveredLine, resolvedCards, timelineSection } from './course-section.ts';
import { findingsSection } from './findings-section.ts';
import { earlierRuns, historySection } from './history-section.ts';
import { html, type Html } from './html.ts';
import { latencySection } from './latency-section.ts';
import type { PageLinks } from './links.ts';
import { membersSection, type ShownMember } from './members-section.ts';
import { countChecks, headerOf, mainOf, type StateParts } from './page.ts';

/** What the editor adds to the page of a cluster. */
export interface LiveView {
	readonly key: string;
	readonly name: string;
	readonly health: Health;
	/** Greys out what would be green. */
	readonly isOld: boolean;
	/** The last diagnosis. Without one, the run has only the findings of the live state. */
	readonly diagnosis: Pick<ReportedRun, 'report' | 'earlier'> | undefined;
	readonly members: readonly ShownMember[];
	readonly course: Course | undefined;
	readonly trends: Trends | undefined;
	readonly formatTime: FormatTime;
	/** How current the page is. */
	readonly status: string;
	readonly notes: readonly string[];
	/** Shown below the headline. */
	readonly parts: readonly Html[];
	/** How Quorum reaches etcd, and how it could see more. */
	readonly access: Html | undefined;
}

/** The content of a cluster's page in the editor. Without a run, nothing is known of the cluster yet. */
export function liveBodyOf(run: ReportedRun | undefined, links: PageLinks, live: LiveView): Html {
	const { level, alertLevel } = live.health;
	const health = { ...live.health, level: alertLevel };
	const about = [live.name, live.status, run && live.diagnosis ? countChecks(run.report) : ''];
	const findings =
		run && (live.diagnosis || findingsOf(run.report).length > 0)
			? findingsSection(run.report, explain(run.report), { ...links, canCopy: true }, live.course)
			: html`<p>
						${level === 'healthy' ? t('No problems found in the live state of {0}.', live.name) : t('Not diagnosed yet.')}
					</p>
					${resolvedCards(live.course)}`;
	const story = html`${findings}${timelineSection(live.course)}`;
	return html`<div data-key="${live.key}" class="${live.isOld ? 'old' : 'live'}">
		${headerOf(health, about, live.notes, links, recoveredLine(live.course))}
		<section aria-label="${t('Plans and files')}">${live.parts.map(part => html`<div>${part}</div>`)}</section>
		${run ? mainOf(run.report, story, statePart(run, links, live)) : html`<main>${findings}</main>`}
	</div>`;
}

/** A cluster that was not watched, such as an opened report, has the figures of its diagnoses instead of charts. */
function statePart({ report, facts, controlPlane }: ReportedRun, links: PageLinks, live: LiveView): StateParts {
	const { diagnosis, trends } = live;
	const hasCharts = trends !== undefined && trends.members.length > 0;
	const history =
		diagnosis &&
		(hasCharts
			? earlierRuns(diagnosis.report, diagnosis.earlier, links)
			: historySection(keptRunOf(diagnosis.report, facts), diagnosis.earlier, links));
	return {
		members: membersSection(report, facts, live.members),
		controlPlane: controlPlane && controlPlaneSection(controlPlane, report),
		figures: html`${hasCharts ? chartsSection(trends, live.formatTime) : latencySection(facts)}${history}`,
		rest: live.access,
	};
}
