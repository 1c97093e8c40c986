import { decodeFile } from '../../base/file-text.ts';
import { readHead } from '../../base/node/read-file.ts';
import { holdsConfiguration } from '../analysis/config-signs.ts';
import { isEtcdTemplate } from '../analysis/etcd-templates.ts';

/** Of a longer script or manual, only the start is searched. */
const maxSearchedBytes = 1024 * 1024;
const headBytes = 16 * 1024;

/** A copy that someone keeps as it was. No fix may reach it. */
const backup = /(?:~|[._-](?:bak|backup|orig|old|save|rej|swp|rpmsave|dpkg-old)\b[^/\\.]*|\.ya?ml\.\d[^/\\]*)$/i;

/** Those of some regular files that contain a supported configuration, whatever their name is. Pauses after each one. */
export function* selectByContent(paths: readonly string[]): Generator<void, string[]> {
	const selected: string[] = [];
	for (const path of paths) {
		const text = backup.test(path) ? '' : readStart(path);
		if (holdsConfiguration(text) || isEtcdTemplate(path, text)) {
			selected.push(path);
		}
		yield;
	}
	return selected;
}

/** Empty for a binary file, and for one that cannot be read: nothing suggests that it matters. */
export function readStart(path: string): string {
	const head = readHead(path, headBytes) ?? new Uint8Array();
	const { text } = decodeFile(head);
	if (text.includes('\0')) {
		return '';
	}
	return head.length < headBytes ? text : decodeFile(readHead(path, maxSearchedBytes) ?? head).text;
}
