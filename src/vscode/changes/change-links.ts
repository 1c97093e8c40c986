import { posix } from 'node:path';
import type { Uri } from 'vscode';
import { t } from '../../base/localize.ts';
import { showMasksAsHidden } from '../../base/masks.ts';
import { yamlText } from '../../base/yaml-text.ts';
import { changeBetween } from '../../config/editor/line-change.ts';
import type { LeadItem } from '../../model/shapes/lead-shape.ts';
import type { StateItem } from '../../model/states/kept-state.ts';
import type { SuspectChange } from '../../model/states/suspect-change.ts';
import type { PageAction } from '../../report/page/links.ts';
import type { App } from '../app.ts';
import { isBackupKey } from '../backups/backups.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { earlierValues } from '../findings/fix-action.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import { canChange } from './can-change.ts';

/** The diff of a change, and what takes it back. */
export function listChangeLinks(run: SessionRun, item: LeadItem): PageAction[] {
	const change = run.changes?.find(each => each.item.text === item.text);
	if (!change) {
		return [];
	}
	const { key } = run.source;
	const { entry, putBack } = change;
	const diff = { before: showItem(change.before), after: showItem(change.after) };
	const { name: path = '', text } = change.after ?? change.before ?? {};
	const name = posix.basename(text === undefined ? `${path}.yaml` : path);
	const toUri = (side: 'before' | 'after'): string =>
		documentUri('change', name, JSON.stringify([key, entry.id, side])).toString();
	const { start: line } = changeBetween(diff.before.split('\n'), diff.after.split('\n'));
	const target = { original: toUri('before'), modified: toUri('after'), title: t('{0}: before ↔ now', name), line };
	const fix = commandLink(pageCommands.fix, key, earlierValues, entry.id);
	return [
		...(diff.before === diff.after ? [] : [{ label: t('Show Diff'), href: commandLink(pageCommands.show, target) }]),
		...(putBack && canChange(run, putBack.changes) ? [{ label: t('Put Back…'), href: fix }] : []),
		...listRestoreLinks(run, change),
	];
}

function showItem(item: StateItem | undefined): string {
	const text = item === undefined ? '' : (item.text ?? `# ${item.name}\n${yamlText(item.content ?? {})}`);
	return showMasksAsHidden(text);
}

/** Only a snapshot has all fields of a deleted object. */
function listRestoreLinks({ source: { kind: source, key } }: SessionRun, { entry, item }: SuspectChange): PageAction[] {
	const [kind, ...name] = item.subjects?.[0]?.split('/') ?? [];
	return entry.deleted !== undefined && source === 'kubernetes' && !isBackupKey(key)
		? [{ label: t('Restore This Object…'), href: commandLink(pageCommands.restoreObject, key, kind, name.join('/')) }]
		: [];
}

/** An open diff is drawn again after each diagnosis, and stays as it was when its change has left the report. */
const shownDiffs = new Map<string, SuspectChange>();
const maxShownDiffs = 20;

export function renderChange({ clusters }: App, { query }: Uri): string | undefined {
	const [key = '', id, side]: readonly (string | undefined)[] = JSON.parse(query);
	const name = `${key} ${id}`;
	const diff = clusters.stateOf(key).shown?.changes?.find(({ entry }) => entry.id === id) ?? shownDiffs.get(name);
	if (diff) {
		shownDiffs.set(name, diff);
		[...shownDiffs.keys()].slice(0, -maxShownDiffs).forEach(old => shownDiffs.delete(old));
	}
	return diff && showItem(side === 'before' ? diff.before : diff.after);
}
