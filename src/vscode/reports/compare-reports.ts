import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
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
