import { formatBytes } from '../../../../base/bytes.ts';
import { ExpectedError } from '../../../../base/errors.ts';
import { t } from '../../../../base/localize.ts';
import { applyFileChange } from '../../../../host/changes/apply-edits.ts';
import { restoreSecrets } from '../../../../host/mask/placeholders.ts';
import type { HostShell } from '../../../../host/node/shell.ts';
import type { FileChange } from '../../../../model/changes/file-change.ts';
import type { RealEdit } from '../../../changes/hosts/services.ts';
import type { TextChange } from '../../../changes/request.ts';
import { findRealFile, maxFileBytes, readRealFile } from '../node-file.ts';
import { changedMeanwhile } from './new-texts.ts';

type Edit = FileChange | TextChange;

/** Applies the changes of one host to its real files, in memory. Throws `ExpectedError`. */
export async function readEdits(shell: HostShell, changes: readonly Edit[]): Promise<RealEdit[]> {
	const byPath = [...Map.groupBy(changes, ({ path }) => path).values()];
	return Promise.all(byPath.flatMap(([first, ...rest]) => (first ? readEdit(shell, merge(first, rest)) : [])));
}

/** All edits name lines of the same old text, so they are applied at once. */
function merge(first: Edit, rest: readonly Edit[]): Edit {
	if (first.kind === 'write-file') {
		return first;
	}
	const more = rest.flatMap(change => (change.kind === 'edit-file' ? change.edits : []));
	const distinct = new Map([...first.edits, ...more].map(edit => [JSON.stringify(edit), edit]));
	return { ...first, edits: [...distinct.values()] };
}

async function readEdit(shell: HostShell, change: Edit): Promise<RealEdit> {
	const { host, path } = change;
	const newMode = change.kind === 'edit-file' ? change.newMode : undefined;
	const isNew = change.kind === 'write-file' ? change.original === undefined : newMode !== undefined;
	const real = await (isNew ? findRealFile : readRealFile)(shell, host, path);
	const { target = path, text: before = '' } = real ?? {};
	if (change.kind === 'write-file' ? real?.text !== change.original : isNew && real) {
		throw changedMeanwhile(path, host);
	}
	const after =
		change.kind === 'edit-file'
			? applyFileChange(change, before)
			: inFormOf(before, restoreSecrets(change, change.text, before));
	if (after === before && !isNew) {
		throw new ExpectedError(t('{0} on {1} already has this content.', path, host));
	}
	if (Buffer.byteLength(after) > maxFileBytes) {
		throw new ExpectedError(t('{0} on {1} is larger than {2}.', path, host, formatBytes(maxFileBytes)));
	}
	return { path, target, before, after, component: change.component, newMode, ...(isNew && { isNew }) };
}

const byteOrderMark = '\uFEFF';

/** An editor can drop the byte order mark, and can use the line ends of its own machine. */
export function inFormOf(original: string, edited: string): string {
	const body = edited.startsWith(byteOrderMark) ? edited.slice(1) : edited;
	const ends = new Set(original.match(/\r?\n/g));
	const [end = '\n'] = ends;
	const mark = original.startsWith(byteOrderMark) ? byteOrderMark : '';
	return mark + (ends.size > 1 ? body : body.replace(/\r?\n/g, end));
}
