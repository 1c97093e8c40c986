import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { decideVerdict } from '../../engine/verdict.ts';
import { splitHeadline } from '../headline.ts';
import type { Health } from '../health.ts';
import { nothingFound } from '../nothing-found.ts';
import { findingsSection } from './findings-section.ts';
import { gapsLine, listHeadNotes } from './gaps-line.ts';
import { html } from './html.ts';
import type { PageLinks } from './links.ts';
import { membersSection } from './members-section.ts';
import { documentOf, headerOf } from './page.ts';
import { savedSections } from './saved-sections.ts';

/** The result of a copied text in one sentence: its cause, or else its most urgent finding. */
export function verdictOfText(report: Report): Pick<Health, 'level' | 'sentence' | 'detail'> {
	const { explained, firstLine, level } = decideVerdict(report, { source: 'files' });
	const finding = report.isUnexplained ? undefined : findingsOf(report)[0];
	const headline = firstLine.cause || report.saved ? splitHeadline(explained) : finding && { sentence: finding.title };
	return { level, ...(headline ?? { sentence: nothingFound(report) }) };
}

/** The same without a label, for a place that has its own. */
export function briefVerdictOfText(report: Report): string {
	const { cause } = decideVerdict(report, { source: 'files' }).firstLine;
	return cause && cause.effect === undefined ? cause.because : verdictOfText(report).sentence;
}

/** The page that explains a copied text. `name` says where it is from. */
export function textPageOf(report: Report, name: string, links: PageLinks): string {
	const title = t('Explanation of {0}', name);
	const findings = findingsOf(report).length > 0 ? findingsSection(report, explain(report), links) : undefined;
	const header = headerOf(verdictOfText(report), [title], findings ? listHeadNotes(report) : report.notes, links);
	return documentOf(
		title,
		html`${header}
			<main class="text">
				${findings}${savedSections(report)}${membersSection(report, {})}${findings && gapsLine(report)}
			</main>`,
	);
}
