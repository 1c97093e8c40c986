import { Uri } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { toIncident } from '../../report/page/incident.ts';
import type { App } from '../app.ts';
import { chooseRun, clusterKeyOf } from '../ui/choose.ts';
import { writeUri } from '../write-uri.ts';
import { saveText } from './export-report.ts';

/** Writes the timeline of a cluster with its causes and changes as Markdown. Asks for the target if it is missing. */
export async function exportIncident(app: App, cluster?: unknown, target?: unknown): Promise<Uri | undefined> {
	const key = clusterKeyOf(cluster) ?? (await chooseRun(app, cluster))?.source.key;
	if (key === undefined) {
		return undefined;
	}
	const { shown, course } = app.clusters.stateOf(key);
	if (!shown) {
		throw new ExpectedError(t('Not diagnosed yet.'), { next: 'diagnose' });
	}
	const { name } = shown.source;
	const text = toIncident({ name, report: shown.report, course }, app.version);
	if (target instanceof Uri) {
		await writeUri(target, text);
		return target;
	}
	return saveText(text, `${name}-incident.md`, { Markdown: ['md'] });
}
