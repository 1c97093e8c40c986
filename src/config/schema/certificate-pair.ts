import { certificatePathOf, keyPathOf } from '../../base/formats/certificate-path.ts';
import type { Fix } from '../../model/fix.ts';
import { t } from '../../base/localize.ts';
import { addSetting } from './fixes/setting-fix.ts';
import type { Setting } from './settings.ts';

/** Adds the missing certificate or key file, if its name follows from the other one. */
export function pairFix(only: Setting, missing: string): Fix | undefined {
	const { text = '', flag } = only;
	const path = /cert-?file$/.test(flag) ? keyPathOf(text) : certificatePathOf(text);
	return path === undefined ? undefined : addSetting(t('Add {0}', `${missing}=${path}`), only, missing, path);
}
