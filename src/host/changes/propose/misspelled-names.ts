import { typeOfFlag } from '../../../config/schema/flags/kubernetes-flags.ts';
import { findMeantName } from '../../../logs/meant-name.ts';
import { variableOfFlag } from '../../../model/flags.ts';
import { renameSetting, type Correction } from './correction.ts';
import { findMisspelled, type KnownValue, type OwnSetting, type Subject } from './subject.ts';

/** Those without which a component does not work. Lint has no schema of units and pods. */
const directives = 'Type User Group ExecStart Environment EnvironmentFile WorkingDirectory LimitNOFILE'.split(' ');
const podFields = 'name image mountPath path type host port scheme hostNetwork containerPort'.split(' ');

/** The names that differ by a typing error from one that the program knows, and that the file lacks. */
export function listRenames(subject: Subject, known: readonly KnownValue[]): Correction[] {
	const { settings, one } = subject;
	return settings.flatMap(own => {
		const key = own.key.startsWith('--') ? findMeantFlag(own, one.component, known) : findMeantKey(own, subject, known);
		// A unit can repeat these.
		const isTaken = !/^(?:Environment|ExecStart)/.test(key ?? '') && settings.some(each => each.key === key);
		const isUsual = known.some(each => each.key === key && each.value === own.value);
		return key === undefined || isTaken ? [] : [{ ...renameSetting(own, key, spellLike(own, key)), isUsual }];
	});
}

function findMeantFlag({ key }: OwnSetting, component: string, known: readonly KnownValue[]): string | undefined {
	if (typeOfFlag(component, key.slice(2)) !== undefined) {
		return undefined;
	}
	const candidates = [...known.map(each => each.key), findMeantName(component, 'flag', key) ?? ''];
	return findMisspelled(key, candidates);
}

function findMeantKey(own: OwnSetting, { one }: Subject, known: readonly KnownValue[]): string | undefined {
	const parent = own.key.slice(0, -own.name.length);
	const names = own.form === 'directive' ? directives : one.supervisor === 'static-pod' ? podFields : [];
	const siblings = known.map(({ key }) => key).filter(key => key.startsWith(parent));
	const meant = findMisspelled(own.name, [...names, ...siblings.map(key => key.slice(parent.length))]);
	return meant === undefined || !own.key.endsWith(own.name) ? undefined : parent + meant;
}

/** The name of the setting `key` in the form, and in the section, of another one. */
export function spellLike(other: OwnSetting, key: string): string {
	if (!key.startsWith('--')) {
		return other.form === 'field' ? key.replace(/^.*\./, '') : key;
	}
	if (other.form !== 'field') {
		return other.form === 'word' ? key : variableOfFlag(key.slice(2));
	}
	return key.slice(other.within?.[0] === 'peer-transport-security' ? '--peer-'.length : '--'.length);
}
