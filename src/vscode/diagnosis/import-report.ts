import { Uri, window } from 'vscode';
import type { Report } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { openRun } from './open-run.ts';

/** Diagnoses a cluster from output files of etcd-diagnosis or etcdctl; prompts for the files if they are missing. */
export async function importReport(app: App, files?: unknown): Promise<Report | undefined> {
	const uris = Array.isArray(files) ? files.filter(file => file instanceof Uri) : await askFiles();
	const paths = uris.map(({ fsPath }) => fsPath);
	if (paths.length === 0) {
		return undefined;
	}
	const name = paths.map(path => path.split(/[/\\]/).pop()).join(', ');
	const about = { key: `import:${paths.join('|')}`, name, kind: 'import' } as const;
	return openRun(app, about, { kind: 'import', paths });
}

async function askFiles(): Promise<Uri[]> {
	const title = t('Select etcd-diagnosis reports or output of etcdctl -w json');
	return (await window.showOpenDialog({ title, canSelectMany: true })) ?? [];
}
