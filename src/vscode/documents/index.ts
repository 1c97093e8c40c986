import type { App } from '../app.ts';

/** Registers the providers of generated documents. Report formats are loaded on first use. */
export function registerDocuments(app: App): void {
	const { documents, session, version } = app;
	documents.register('object', async key => (await import('../kubernetes/object-document.ts')).renderObject(app, key));
	for (const kind of ['log', 'events']) {
		documents.register(kind, async (_, uri) => (await import('../objects/open-documents.ts')).renderContent(uri));
	}
	documents.register('deleted', async key => (await import('../backups/backup-node.ts')).renderDeleted(app, key));
	documents.register('history', async key => (await import('../backups/object-history.ts')).renderHistory(app, key));
	documents.register('host', async (_, uri) => (await import('../nodes/host-document.ts')).renderHostFile(app, uri));
	documents.register('key', async key => (await import('../keys/key-document.ts')).renderKey(app, key));
	documents.register('watch', async key => (await import('../keys/key-document.ts')).renderWatch(key));
	documents.register('control-plane', async key =>
		(await import('../kubeadm/control-plane-preview.ts')).startPreviews(app).render(key),
	);
	documents.register('report', async key => {
		const run = session.latest(key);
		return run && (await import('../../app/render.ts')).render(run, 'markdown', version);
	});
	documents.register('comparison', async key =>
		(await import('../reports/compare-reports.ts')).renderComparison(app, key),
	);
	documents.register('change', async (_, uri) => (await import('../changes/change-links.ts')).renderChange(app, uri));
	documents.register('status', async key => {
		await app.clusters.find(key);
		const run = app.clusters.stateOf(key).shown;
		return run && (await import('./status-document.ts')).statusDocumentOf(run).text;
	});
}
