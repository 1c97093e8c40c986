import { Uri, workspace } from 'vscode';
import type { Report } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { readTexts } from '../files/manifest-files.ts';
import { parseManifests } from '../files/manifests.ts';
import { openRun } from './open-run.ts';
import { readRecordingText } from './replay-recording.ts';

/** Opens the recorded report of a cluster with problems, and its manifests. Works without a cluster. */
export async function openSample(app: App): Promise<Report> {
	const folder = Uri.joinPath(app.extensionUri, 'media', 'sample');
	const files = await workspace.fs.readDirectory(folder);
	const names = files.map(([name]) => name).filter(name => name.endsWith('.yaml'));
	const [text, manifests] = await Promise.all([
		readRecordingText(Uri.joinPath(folder, 'recording.json')),
		readTexts(
			names.map(name => Uri.joinPath(folder, name)),
			true,
		),
	]);
	const about = { key: 'recording:sample', name: t('sample'), kind: 'recording', isCharted: true } as const;
	return openRun(app, about, { kind: 'recording', text }, await parseManifests(manifests));
}
