import { t } from '../../base/localize.ts';
import { hasUnreadFiles, type Report } from '../../engine/report.ts';
import { html, type Html } from './html.ts';

/** The notes that matter before the findings are read, such as TLS that was not verified. */
export function listHeadNotes(report: Report): string[] {
	const atEnd = new Set(listEndNotes(report));
	return report.notes.filter(note => !atEnd.has(note));
}

function listEndNotes(report: Report): readonly string[] {
	// The name of the setting is the same in every language.
	const disabled = report.notes.filter(note => note.includes('quorum.severity'));
	return [...((hasUnreadFiles(report) && report.uncheckedFiles) || []), ...disabled];
}

/** One line for the end of a page, which unfolds to the files that were not read and the checks that could not run. */
export function gapsLine(report: Report): Html | undefined {
	const notes = listEndNotes(report);
	const unknown = report.verdicts.flatMap(({ check, verdict }) =>
		verdict.kind === 'unknown' ? [{ check, reason: verdict.reason }] : [],
	);
	const counts = [
		...(unknown.length > 0 ? [t('{0} {0|check|checks} could not run', unknown.length)] : []),
		...(notes.length > 0 ? [t('{0} {0|note|notes} about unread files or disabled checks', notes.length)] : []),
	];
	const reasons = [...Map.groupBy(unknown, ({ reason }) => reason)].map(
		([reason, each]) =>
			html`<dt>${reason}</dt>
				<dd>${each.map(({ check }) => check).join(', ')}</dd>`,
	);
	return counts.length === 0
		? undefined
		: html`<details id="unknown-checks" class="gaps">
				<summary>${counts.join(' · ')}</summary>
				${notes.map(note => html`<p>${note}</p>`)}
				<dl>${reasons}</dl>
			</details>`;
}
