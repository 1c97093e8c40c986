import { posix } from 'node:path';
import { commands, Range, Uri } from 'vscode';
import { canApplyBaseline } from '../../app/leads/expected-text.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';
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
	if (!location || !own || !(peer || canApplyBaseline(item))) {
		return undefined;
	}
	const [name, other] = [posix.basename(own.path), peer?.host ?? 'kubeadm'];
	const toUri = (host: string, file: string): Uri =>
		documentUri('host', `${host} ${name}`, `${file}\n${run.source.key}`);
	const left =
		peer && peerFile ? toUri(other, peerFile) : toUri(other, location.file).with({ fragment: baselineFragment });
	const target: DiffTarget = {
		original: left.toString(),
		modified: toUri(own.host, location.file).toString(),
		title: `${name}: ${other} ↔ ${own.host}`,
		line: location.line - 1,
	};
	return { label: t('Compare with {0}', other), href: commandLink(pageCommands.show, target) };
}

interface DiffTarget {
	readonly original: string;
	readonly modified: string;
	readonly title: string;
	/** In `modified`, from 0. */
	readonly line: number;
}

export function isDiffTarget(value: unknown): value is DiffTarget {
	return (
		isObject(value) &&
		['original', 'modified', 'title'].every(key => typeof value[key] === 'string') &&
		typeof value['line'] === 'number'
	);
}

/** The first difference of two nodes is usually their address, so the diff opens on a line. */
export async function showDiff({ original, modified, title, line }: DiffTarget): Promise<Uri> {
	const uri = Uri.parse(modified);
	await commands.executeCommand('vscode.diff', Uri.parse(original), uri, title, {
		selection: new Range(line, 0, line, 0),
	});
	return uri;
}
