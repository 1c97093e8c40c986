import { posix } from 'node:path';
import { window } from 'vscode';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { listOwnNames } from '../../../host/analysis/machine.ts';
import type { App } from '../../app.ts';
import { canChangeHosts } from '../../changes/can-change.ts';
import { findTarget } from '../../objects/find-target.ts';
import { listHostNames } from '../../objects/host-logs.ts';
import { nameTarget } from '../../objects/target.ts';
import type { SessionRun } from '../../session.ts';
import { listEditableFiles, type EditableFile } from './editable-files.ts';
import { findRunOfNodes } from './read-real-file.ts';

/** Asks for a file of the node or the member of a row. Undefined if the user cancels. */
export async function chooseNodeFile(app: App, row: unknown): Promise<EditableFile | undefined> {
	const target = await findTarget(app, row);
	if (!target) {
		return undefined;
	}
	const { shown } = app.clusters.stateOf(target.cluster);
	if (shown && !canChangeHosts(shown)) {
		throw new ExpectedError(t('Quorum cannot edit files on the nodes of this cluster.'));
	}
	// Every machine has a loopback address.
	const names = listHostNames(app, target).filter(name => !/^(?:localhost$|127\.|::1$)/.test(name));
	const listFiles = (run: SessionRun): EditableFile[] =>
		listEditableFiles(run).filter(({ machine }) => listOwnNames(machine).some(name => names.includes(name)));
	const run = await findRunOfNodes(app, target.cluster, each => listFiles(each).length > 0);
	if (!run) {
		return undefined;
	}
	const items = listFiles(run).map(found => ({
		label: posix.basename(found.file.path),
		description: `${found.machine.name}:${posix.dirname(found.file.path)}`,
		found,
	}));
	if (items.length === 0) {
		const message = t(
			'Quorum has read no file of {0} that it can edit. Check the nodes with this host.',
			nameTarget(target),
		);
		throw new ExpectedError(message, { next: 'check-nodes' });
	}
	const placeHolder = t('Select the file to edit');
	return (await window.showQuickPick(items, { placeHolder, matchOnDescription: true, ignoreFocusOut: true }))?.found;
}
