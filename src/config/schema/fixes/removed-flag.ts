import { t } from '../../../base/localize.ts';
import type { Fix } from '../../../model/fix.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';
import { settingOf } from '../components.ts';
import { kubernetesFlag } from '../flags/kubernetes-flags.ts';
import type { Component, Setting } from '../settings.ts';
import { flagFix, removeRedundant, removeSetting } from './setting-fix.ts';

/** Flags that got a new name, besides those that only lost "experimental-". Source: the changelog of Kubernetes 1.25. */
const successors: ReadonlyMap<string, string> = new Map([['service-account-api-audiences', 'api-audiences']]);

/** What to do about a flag that a release of Kubernetes removes. One that lives on under another name is renamed. */
export function adviseOnRemovedFlag(
	component: Component,
	setting: Setting,
): { readonly fix: Fix | undefined; readonly remedy: string | undefined } {
	const { flag } = setting;
	const heir = successors.get(flag) ?? flag.replace(/^experimental-/, '');
	if (heir === flag || !kubernetesFlag(component.name, heir)) {
		const remedy = adviseOnUnknownName(flag, undefined) ?? t('Remove the flag.');
		return { fix: removeSetting(t('Remove the flag'), setting), remedy };
	}
	const current = settingOf(component, heir);
	if (!current) {
		const fix = flagFix(t('Rename to "{0}"', heir), component, setting, heir);
		return { fix, remedy: adviseOnUnknownName(flag, heir) };
	}
	const fix = current.text === setting.text ? removeRedundant(t('Remove the old name'), setting) : undefined;
	return { fix, remedy: t('Set the value that you need only in "{0}".', heir) };
}
