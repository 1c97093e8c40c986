import type { Fix } from '../../../model/fix.ts';
import { t } from '../../../base/localize.ts';
import { etcdFlag, flagStatus } from './etcd-flags.ts';
import { type Component, settingOf } from '../components.ts';
import { flagFix, removeRedundant } from '../fixes/setting-fix.ts';
import type { Setting } from '../settings.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

/** The feature gate that replaces a flag since etcd 3.6. */
export function gateOf(flag: string): string | undefined {
	return /^--feature-gates=(\w+)=/.exec(etcdFlag(flag)?.replacement ?? '')?.[1];
}

/** Replaces a flag with its feature gate. Undefined if the list of gates contains the opposite value. */
export function gateFix(process: Component, setting: Setting): Fix | undefined {
	const gate = gateOf(setting.flag);
	const value = switchOf(setting.text);
	const isKnown = !process.version || flagStatus('feature-gates', process.version) !== 'unknown';
	if (gate === undefined || value === undefined || !isKnown) {
		return undefined;
	}
	const own = `${gate}=${value}`;
	const list = settingOf(process, 'feature-gates');
	const title = t('Use "{0}"', `feature-gates=${own}`);
	return list ? mergeFix(title, process, setting, list, own) : flagFix(title, process, setting, 'feature-gates', own);
}

function mergeFix(title: string, process: Component, setting: Setting, list: Setting, own: string): Fix | undefined {
	const pairs = (list.text ?? '').split(',').filter(pair => pair.trim() !== '');
	const [gate] = own.split('=');
	const existing = pairs.findLast(pair => pair.split('=')[0]?.trim() === gate);
	const removal = removeRedundant(title, setting);
	if (!removal || list.text === undefined || list.nameSite.occurrence !== undefined) {
		return undefined;
	}
	if (existing !== undefined) {
		return `${gate}=${switchOf(existing.split('=')[1])}` === own ? removal : undefined;
	}
	const whole = flagFix(title, process, list, list.flag, [...pairs, own].join(','));
	return whole && { title, edits: [...whole.edits, ...removal.edits] };
}

/**
 * Whether the successor of a flag has its meaning, and no other setting competes with it. A tool such as kubeadm sets
 * some of these flags itself, and its feature gates would be replaced.
 */
export function isPlainRename(process: Component, { flag }: Setting): boolean {
	const isOnce = process.settings.filter(each => each.flag === flag).length === 1;
	return flag.startsWith('experimental-') && etcdFlag(flag)?.replacement !== undefined && isOnce && !process.isPartial;
}
