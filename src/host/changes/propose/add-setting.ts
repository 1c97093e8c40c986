import type { SettingEdit } from '../../../model/changes/file-change.ts';
import type { Correction } from './correction.ts';
import { spellLike } from './misspelled-names.ts';
import type { KnownValue, OwnSetting, Subject } from './subject.ts';

interface Placed {
	readonly path: string;
	readonly edit: SettingEdit;
}

/** Undefined if the files have no place for it. */
export function addSetting(known: KnownValue, subject: Subject): Correction | undefined {
	const { key, value, origin, model } = known;
	const isInLine = model ? model.form !== 'field' : key.startsWith('--') || key === 'ExecStart';
	const placed = (isInLine ? placeInLine(known, subject) : undefined) ?? placeInMap(known, subject);
	return placed && { key, value, origin, sign: 'missing', ...placed };
}

/** After a setting of the same form, in the file that has it on other nodes. */
function placeInLine({ key, value, model }: KnownValue, subject: Subject): Placed | undefined {
	const { settings } = subject;
	const isFlag = key.startsWith('--');
	const fits = (each: OwnSetting): boolean =>
		isFlag ? each.key.startsWith('--') && each.form !== 'field' : each.form === (model?.form ?? 'directive');
	const alike = settings.filter(each => fits(each) && isInEffect(each, subject));
	const inFile = alike.filter(({ path }) => path === model?.path);
	const choice = inFile.length > 0 ? inFile : alike;
	const beside =
		choice.findLast(({ line }) => line < (model?.line ?? 0)) ?? choice.findLast(each => each.key < key) ?? choice[0];
	if (beside) {
		return { path: beside.path, edit: { kind: 'add', line: beside.line, name: spellLike(beside, key), value } };
	}
	const command = model?.form === 'word' ? settings.findLast(each => each.key === 'ExecStart') : undefined;
	return command && { path: command.path, edit: { kind: 'add', line: command.line, name: key, value } };
}

/** The kubelet gets the flags in a file of variables only through its unit. */
function isInEffect({ path }: OwnSetting, { settings, machine }: Subject): boolean {
	const isOfVariables = machine.state.files.some(file => file.path === path && file.use === 'kubelet-flags');
	return !isOfVariables || settings.some(({ key, value }) => key === 'EnvironmentFile' && value.endsWith(path));
}

/** In the map of a sibling, or else where the key says. An item of a list is not created. */
function placeInMap({ key, value, model }: KnownValue, subject: Subject): Placed | undefined {
	const { settings, machine, one } = subject;
	const fields = settings.filter(({ form }) => form === 'field');
	if (key.startsWith('--')) {
		const section = /cert|key-file|ca-file/.test(key)
			? `${key.startsWith('--peer-') ? 'peer' : 'client'}-transport-security`
			: '';
		const file = one.component === 'etcd' && one.supervisor === 'service' ? fields[0] : undefined;
		const within = section === '' ? [] : [section];
		return (
			file && { path: file.path, edit: { kind: 'insert', within, name: spellLike({ ...file, within }, key), value } }
		);
	}
	const name = key.replace(/^.*\./, '');
	const parent = key.slice(0, -name.length);
	const sibling = fields.find(each => each.key === parent + each.name);
	if (one.supervisor === 'static-pod' && parent === '') {
		const within = name === 'image' ? ['spec', 'containers', 0] : (model?.within ?? ['spec']);
		return fields[0] && { path: fields[0].path, edit: { kind: 'insert', within, name, value } };
	}
	if (sibling) {
		const { path, within, line } = sibling;
		return { path, edit: within ? { kind: 'insert', within, name, value } : { kind: 'add', line, name, value } };
	}
	const config = fields.find(({ path }) =>
		machine.state.files.some(file => file.path === path && file.use === 'kubelet-config'),
	);
	const isPlain = one.component === 'kubelet' && !key.includes('[') && (model?.form ?? 'field') === 'field';
	return config && isPlain
		? { path: config.path, edit: { kind: 'insert', within: key.split('.').slice(0, -1), name, value } }
		: undefined;
}
