import type { App } from '../app.ts';
import { chooseRun, clusterKeyOf } from '../ui/choose.ts';
import { showClusterPage } from '../page/cluster-page.ts';
import { showReportOf } from '../documents/show.ts';

/** Also shows a cluster that was never diagnosed. */
export async function showReport(app: App, cluster?: unknown): Promise<unknown> {
	const key = clusterKeyOf(cluster);
	if (key !== undefined && (await app.clusters.find(key)) && !app.session.latest(key)) {
		await showClusterPage(app, key);
		return undefined;
	}
	const run = await chooseRun(app, cluster);
	return run && showReportOf(app, run);
}
