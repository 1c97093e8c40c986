import { applyEdits, editsOf, parseFile } from '../../../config/parse/index.ts';
import type { FileError } from '../../../model/derived-facts.ts';
import { hostFileName } from '../../../model/host.ts';
import { findErrorsOf } from '../../reasons/explain-file.ts';
import { readFileSettings } from '../settings/read-settings.ts';
import { removeSetting, renameSetting, setValue, type Correction } from './correction.ts';
import type { OwnSetting, Subject } from './subject.ts';

/** Whether lint knows that the program does not start with this line. */
export function isRefused({ path, line }: OwnSetting, { one, machine, lint }: Subject): boolean {
	return findErrorsOf(one, machine, lint?.errors ?? []).some(
		error => error.refusedBy === 'program' && error.path === path && error.finding.location?.line === line,
	);
}

/** The fixes of lint that change one setting. A warning only counts for a name that the program ignores. */
export function listLintCorrections(subject: Subject): Correction[] {
	const { one, machine, lint } = subject;
	const read = (errors: readonly FileError[] = []): Correction[] =>
		findErrorsOf(one, machine, errors).flatMap(error => toCorrection(error, subject) ?? []);
	const isOfUnknownName = ({ finding }: FileError): boolean => finding.check.includes('unknown');
	const renames = read(lint?.warnings?.filter(isOfUnknownName)).filter(({ edit }) => edit.kind === 'rename');
	return [...read(lint?.errors), ...renames];
}

/** The text of a fix can have a masked value, so only what it changes is kept. */
function toCorrection({ fix, path = '' }: FileError, { one, machine, settings }: Subject): Correction | undefined {
	const text = machine.state.files.find(file => file.path === path)?.text ?? '';
	const edits = fix && editsOf(fix, parseFile({ path: hostFileName(machine, path), text }));
	if (!edits) {
		return undefined;
	}
	const before = settings.filter(each => each.path === path);
	const after = readFileSettings(path, applyEdits(text, edits), one.component);
	const isAmong = (list: readonly Pick<OwnSetting, 'key' | 'value'>[]) => (setting: (typeof list)[number]) =>
		list.some(({ key, value }) => key === setting.key && value === setting.value);
	const [own, ...otherOld] = before.filter(each => !isAmong(after)(each));
	const [changed, ...otherNew] = after.filter(each => !isAmong(before)(each));
	if (!own || otherOld.length + otherNew.length > 0) {
		return undefined;
	}
	if (!changed) {
		return removeSetting(own, 'extra');
	}
	if (changed.key === own.key) {
		return setValue(own, changed.value, 'spelling', 'mistake');
	}
	const isRenamed = changed.value === own.value && changed.line === own.line;
	return isRenamed ? renameSetting(own, changed.key, changed.name) : undefined;
}
