import { t } from '../../../base/localize.ts';
import { isMasked } from '../../../base/masks.ts';
import { changeBetween } from '../../../config/editor/line-change.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import { readFileSettings } from '../../../host/changes/settings/read-settings.ts';
import type { Facts } from '../../../model/facts.ts';
import type { StateItem } from '../../../model/states/kept-state.ts';
import {
	listFieldDifferences,
	toFieldChange,
	type DescribedField,
	type FieldDifference,
} from '../field-differences.ts';
import type { Described, Difference } from '../state-source.ts';
import { listUsers } from './host-items.ts';
import { describeMachineField } from './machine-words.ts';

function nameItem({ name }: StateItem): string {
	const names: Readonly<Record<string, string>> = {
		kernel: t('Kernel parameters'),
		routes: t('Routes'),
		network: t('Network'),
		firewall: t('Firewall'),
		units: t('systemd units'),
		memory: t('Memory'),
		mounts: t('Mounts'),
	};
	return name.startsWith('/') ? name : (names[name] ?? name);
}

function readSettings({ name, text = '', components = [] }: StateItem): Map<string, string> {
	const byKey = Map.groupBy(readFileSettings(name, text, components[0] ?? ''), ({ key }) => key);
	return new Map([...byKey].map(([key, same]) => [key, same.map(({ value }) => value).join(' ')]));
}

/** The settings that differ, or else the lines, as in a file that is no longer valid. */
export function listFileFields(before: StateItem, after: StateItem): DescribedField[] {
	if (before.text === undefined || after.text === undefined || before.text === after.text) {
		return [];
	}
	const components = after.components?.length ? after.components : (before.components ?? []);
	const [old, present] = [readSettings({ ...before, components }), readSettings({ ...after, components })];
	if (old.size > 0 && present.size > 0) {
		// A command line is there as a whole, and as its flags.
		const keys = [...new Set([...old.keys(), ...present.keys()])].filter(key => old.get(key) !== present.get(key));
		const own = keys.some(key => key.startsWith('--'))
			? keys.filter(key => !/^(?:ExecStart|Environment)$/.test(key))
			: keys;
		return own.map(key => toFieldChange({ label: key, before: old.get(key), after: present.get(key) }));
	}
	const { start, removed, added } = changeBetween(before.text.split('\n'), after.text.split('\n'));
	const [was, is] = [removed, added].map(lines => `${lines.join('\n')}\n`);
	const field = toFieldChange({ label: t('line {0}', start + 1), before: was, after: is });
	if (field.before === field.after) {
		return [];
	}
	return [after.text.trim() === '' ? { ...field, text: t('the file is now empty') } : field];
}

/** Two fields of an item are findings about its file, and no settings. */
function describeContent(difference: FieldDifference): DescribedField {
	const field = toFieldChange(difference);
	const texts: Readonly<Record<string, string>> = {
		'isEmpty true': t('the file is now empty'),
		'isEmpty undefined': t('the file is no longer empty'),
		'matchesKey true': t('the certificate now matches its key'),
		'matchesKey false': t('the certificate no longer matches its key'),
	};
	return { ...field, text: texts[`${field.field} ${field.after}`] ?? field.text };
}

export function describeOnHost(difference: Difference, { hosts = [] }: Partial<Facts>): Described | undefined {
	const { before, after, item, node } = difference;
	const subject = nameItem(item);
	const isNamedFile = item.text === undefined && (item.components ?? []).length > 0;
	if (!after) {
		// If a setting no longer names the file, that setting is the change.
		const state = machinesOf(hosts).find(({ name }) => name === node)?.state;
		const isUnused = isNamedFile && state !== undefined && listUsers(item.name, state).length === 0;
		return { subject, fields: [], isRoutine: isUnused };
	}
	if (!before) {
		const isOld = (after.writtenAt ?? Infinity) < difference.since;
		return isOld && item.text === undefined ? undefined : { subject, fields: [], isRoutine: isOld || isNamedFile };
	}
	const ofContent = listFieldDifferences(before.content, after.content).filter(
		// A folder, a unit or a mode that only one run has asked about.
		field =>
			(field.before !== undefined && field.after !== undefined) ||
			!(/^(?:mounts|units|kernel)$/.test(item.name) || field.label === 'mode'),
	);
	// Beside another difference of a certificate, its new date only distracts.
	const telling = ofContent.filter(({ label }) => label !== 'notAfter' || ofContent.length === 1);
	const fields = [...listFileFields(before, after), ...telling.map(describeContent)];
	if (fields.length > 0) {
		const isRenewal = ofContent.every(each => each.label === 'notAfter' && String(each.after) > String(each.before));
		const toClauses = (where: string): string[] =>
			telling.flatMap(each => describeMachineField(item.name, each, where));
		return { subject, fields, toClauses, isRoutine: isRenewal && item.text === undefined };
	}
	const isWritten = before.generation !== undefined && (after.generation ?? 0) > before.generation;
	// A new comment explains the write. Otherwise, a hidden value can have changed.
	if (!isWritten || before.text !== after.text || (after.text !== undefined && !isMasked(after.text))) {
		return undefined;
	}
	// A renewal also writes keys and kubeconfigs.
	return { subject, fields, isRoutine: /\.(?:key|pem|crt)$|^\/etc\/kubernetes\/[\w-]+\.conf$/.test(item.name) };
}
