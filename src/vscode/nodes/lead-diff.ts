import { posix } from 'node:path';
import type { Uri } from 'vscode';
import { isOnOneLine } from '../../app/leads/expected-text.ts';
import { t } from '../../base/localize.ts';
import { hostFilesOf } from '../../host/host-files.ts';
import type { LeadItem } from '../../model/shapes/lead-shape.ts';
import type { PageAction } from '../../report/page/links.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import { baselineFragment } from './host-document.ts';

/** Opens the file of a difference beside that of a peer, or beside what kubeadm sets. Both are masked, also on this machine. */
export function findDiffLink(run: SessionRun, item: LeadItem): PageAction | undefined {
	const files = hostFilesOf(run.collected.facts);
	const { location, peerFile } = item;
	const [own, peer] = [files.get(location?.file ?? ''), files.get(peerFile ?? '')];
	if (!location || !own || !(peer || isOnOneLine(item))) {
		return undefined;
	}
	const [name, other] = [posix.basename(own.path), peer?.host ?? 'kubeadm'];
	const toUri = (host: string, file: string): Uri =>
		documentUri('host', `${host} ${name}`, `${file}\n${run.source.key}`);
	const left =
		peer && peerFile ? toUri(other, peerFile) : toUri(other, location.file).with({ fragment: baselineFragment });
	const position = { line: location.line - 1, character: 0 };
	const options = { selection: { start: position, end: position } };
	const title = `${name}: ${other} ↔ ${own.host}`;
	return {
		label: t('Compare with {0}', other),
		href: commandLink(pageCommands.diff, left, toUri(own.host, location.file), title, options),
	};
}
