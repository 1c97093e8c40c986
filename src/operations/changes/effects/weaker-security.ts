import { goBoolean } from '../../../base/formats/go-values.ts';
import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import { turnsProtectionOff } from '../../../host/changes/propose/protections.ts';
import { isProtecting, lowersSafety } from '../../../host/changes/propose/safe-corrections.ts';
import { findMisspelled } from '../../../host/changes/propose/subject.ts';
import { listChangedKeys, splitList, type EditedSettings } from './edited-settings.ts';

/** These follow from a flag, count only at the first start, or have a judgment of their own. */
const judgedElsewhere =
	/^(?:volume|metadata\.|ports|\w+Probe\.|Environment|ExecStart$)|^--(?:bind-address|initial-cluster-token|audit-log-max\w+|api-audiences|service-account-(?:issuer|key-file))$/;

/** One sentence for each protection that the edits remove or weaken. Values are left out, because they can be secrets. */
export function listWeakenings(settings: EditedSettings): string[] {
	const { component, before, after } = settings;
	const changed = listChangedKeys(settings).filter(key => !judgedElsewhere.test(key) && !isRenamed(key, settings));
	const removed = changed.filter(key => !after.get(key) && wasProtecting(key, before.get(key) ?? ''));
	return [
		...(removed.length > 0 ? [t('Security settings are removed from {0}: {1}.', component, allNamesOf(removed))] : []),
		...changed.filter(key => after.get(key)).flatMap(key => describeWeakerValue(key, settings) ?? []),
	];
}

/** A corrected spelling keeps the value, so neither the old name nor the new one is a change. */
function isRenamed(key: string, { before, after }: EditedSettings): boolean {
	const [own, other] = before.has(key) ? [before, after] : [after, before];
	const candidates = [...other].filter(([name, value]) => !own.has(name) && value === own.get(key));
	const names = candidates.map(([name]) => name);
	return !other.has(key) && findMisspelled(key, names) !== undefined;
}

function wasProtecting(key: string, value: string): boolean {
	if (/^(?:User|Group)$/.test(key)) {
		return !lowersSafety(key, undefined, value);
	}
	if (turnsProtectionOff(key, value, undefined)) {
		return true;
	}
	if (value === '' || !isProtecting(key) || /disable-admission|read-?only-?port/i.test(key)) {
		return false;
	}
	const isOn = /^\d+$/.test(value) ? undefined : goBoolean(value);
	return isOn === undefined || lowersSafety(key, value, String(!isOn));
}

function describeWeakerValue(key: string, { component, before, after }: EditedSettings): string | undefined {
	const old = before.get(key);
	const value = after.get(key) ?? '';
	const dropped = listDropped(key, splitList(old), splitList(value));
	if (dropped.length > 0) {
		return t('{0} no longer uses {1}, because {2} changes.', component, allNamesOf(dropped), key);
	}
	return !isStricter(key, old, value) && lowersSafety(key, old, value)
		? t('The new value of {0} can make {1} less secure.', key, component)
		: undefined;
}

/** The admission plugins and authorizers that are turned off. */
function listDropped(key: string, old: readonly string[], now: readonly string[]): string[] {
	if (key === '--disable-admission-plugins') {
		return now.filter(item => !old.includes(item) && findMisspelled(item, old) === undefined);
	}
	if (key !== '--enable-admission-plugins' && key !== '--authorization-mode') {
		return [];
	}
	return old.filter(item => !now.includes(item) && !/^Always(?:Allow|Admit)$/.test(item) && !findMisspelled(item, now));
}

/** `lowersSafety` distrusts each new value of a security setting. These are known to be no weaker. */
function isStricter(key: string, old: string | undefined, value: string): boolean {
	if (/Always(?:Allow|Admit)/.test(value)) {
		return false;
	}
	if (key.endsWith('able-admission-plugins') || old === 'AlwaysAllow') {
		return true;
	}
	if (/tls-?min-?version/i.test(key)) {
		return value.replace(/\D/g, '') >= (old ?? '').replace(/\D/g, '');
	}
	if (/cipher-?suites$/i.test(key)) {
		return splitList(value).every(item => splitList(old).includes(item));
	}
	return /read-?only-?port/i.test(key) && value === '0';
}
