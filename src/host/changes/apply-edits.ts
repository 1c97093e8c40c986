import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isMasked } from '../../base/masks.ts';
import { applyEdits } from '../../config/parse/index.ts';
import type { FileChange, SettingEdit } from '../../model/changes/file-change.ts';
import { toLineEdits } from './old-lines.ts';
import type { Edits } from './settings/file-setting.ts';
import { readFileSettings } from './settings/read-settings.ts';
import { insertField } from './settings/yaml-settings.ts';

type FileEdits = Pick<FileChange, 'path' | 'component' | 'edits'>;

/** The text with the edits, in its own style. Throws `ExpectedError` if it no longer has what they refer to. */
export function applyFileChange(change: FileEdits, text: string): string {
	const result = tryFileChange(change, text);
	if (result === undefined) {
		const names = change.edits.map(edit => (edit.kind === 'lines' ? t('line {0}', edit.line) : edit.name)).join(', ');
		throw new ExpectedError(
			t('Cannot change {0} in {1}: the file is not as it was in the diagnosis. Diagnose again.', names, change.path),
		);
	}
	return result;
}

/** `applyFileChange`, but undefined if the text does not fit. */
export function tryFileChange(change: FileEdits, text: string): string | undefined {
	// From the end, so that no edit moves the line of a later one.
	const rank = (edit: FileChange['edits'][number]): number =>
		'line' in edit ? 2 * edit.line + Number(edit.kind === 'add') : 0;
	let result = text;
	for (const edit of change.edits.toSorted((a, b) => rank(b) - rank(a))) {
		const found = edit.kind === 'lines' ? toLineEdits(edit, result) : toTextEdits(edit, change, result);
		const edits = found?.toSorted((a, b) => a.start - b.start);
		if (!edits) {
			return undefined;
		}
		result = applyEdits(result, edits);
	}
	return result;
}

function toTextEdits(edit: SettingEdit, { path, component }: FileEdits, text: string): Edits {
	const written = [edit.name, 'to' in edit ? edit.to : '', 'value' in edit ? edit.value : ''];
	if (written.some(each => isMasked(each) || /\p{Cc}/u.test(each))) {
		return undefined;
	}
	const settings = readFileSettings(path, text, component);
	if (edit.kind === 'insert') {
		const isThere = settings.some(({ name, within }) => name === edit.name && within?.join() === edit.within.join());
		return isThere ? undefined : insertField(path, text, edit.within, edit.name, edit.value);
	}
	const inLine = settings.filter(({ line }) => line === edit.line);
	if (edit.kind === 'add') {
		const isThere = settings.some(({ name, value }) => name === edit.name && value === edit.value);
		const isWord = edit.name.startsWith('-');
		const command = inLine.find(({ key }) => key === 'ExecStart');
		const beside = inLine.findLast(({ form }) => (form === 'word') === isWord) ?? command;
		return isThere ? undefined : beside?.addAfter(edit.name, edit.value);
	}
	const was = 'was' in edit ? edit.was : undefined;
	const own = inLine.findLast(({ name, value }) => name === edit.name && (was ?? value) === value);
	switch (edit.kind) {
		case 'rename':
			return own?.rename(edit.to);
		case 'set':
			return own?.set(edit.value);
		case 'remove':
			return own?.remove();
	}
}
