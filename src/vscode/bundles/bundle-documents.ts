import { readBundleFile } from '../../app/objects/saved-texts.ts';
import { messageOf } from '../../base/errors.ts';
import { findingsOf } from '../../engine/report.ts';
import type { App } from '../app.ts';
import { findContent } from '../objects/open-documents.ts';

const timeoutMs = 60_000;

/** Until the first bundle is opened, a restored tab of one says that it is no longer available. */
export function registerBundleDocuments(app: App): void {
	app.documents.register('bundle', query => renderBundleFile(app, query));
	app.documents.register('saved-log', async (_, uri) => findContent(uri));
}

/** A redacted copy of a file of an open bundle. */
async function renderBundleFile({ bundles, clusters, log }: App, query: string): Promise<string | undefined> {
	// Written by `fileUriOf`.
	const [key, file] = JSON.parse(query) as [string, string];
	const open = bundles.find(key)?.open;
	if (!open?.files.has(file)) {
		return undefined;
	}
	const report = clusters.stateOf(key).run?.report;
	const places = report ? [...(report.causes ?? []), ...findingsOf(report)] : [];
	const marked = places.flatMap(({ location }) => (location?.file === file ? location.line : []));
	return readBundleFile(open, file, marked, AbortSignal.timeout(timeoutMs)).catch((error: unknown) => {
		log.failure(error);
		return messageOf(error);
	});
}
