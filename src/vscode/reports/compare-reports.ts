import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { comparisonToMarkdown } from '../../report/compare.ts';
import type { App } from '../app.ts';
import { chooseRun } from '../ui/choose.ts';
import { comparisonUri, showPreview } from '../documents/show.ts';

/** `takenAt` selects an earlier run of the cluster; default: the one before. */
export async function compareReports(app: App, cluster?: unknown, takenAt?: unknown): Promise<unknown> {
	const run = await chooseRun(app, cluster);
	if (!run) {
		return undefined;
	}
	const isKept = run.earlier?.some(({ report }) => report.takenAt === takenAt);
	if (!isKept && !app.session.previous(run.source.key)) {
		throw new ExpectedError(t('{0} has only one report. Diagnose it again to compare.', run.source.name), {
			next: 'diagnose',
		});
	}
	return showPreview(app, comparisonUri(run, isKept ? Number(takenAt) : undefined));
}

/** `key` is that of the cluster, and after `@` the time of an earlier run. */
export function renderComparison({ session }: App, key: string): string | undefined {
	const [, earlierOf, takenAt] = /^(.*)@(\d+)$/.exec(key) ?? [];
	const now = session.latest(earlierOf ?? key);
	const before =
		takenAt === undefined
			? session.previous(key)
			: now?.earlier?.find(({ report }) => report.takenAt === Number(takenAt));
	return now && before && comparisonToMarkdown(before.report, now.report);
}
