import { t } from '../base/localize.ts';
import { isSecuritySetting } from './security-settings.ts';

/**
 * What to do about a name that a program does not know. `meant` is its near match. Undefined if there is none, and the
 * setting may be removed.
 */
export function adviseOnUnknownName(name: string, meant: string | undefined): string | undefined {
	if (meant !== undefined) {
		return t('Rename "{0}" to "{1}".', name, meant);
	}
	return isSecuritySetting(name)
		? t(
				'Replace "{0}" with the setting that this version has for it. Do not just remove it: it affects security.',
				name,
			)
		: undefined;
}
