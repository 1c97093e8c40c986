import { t } from './localize.ts';
import { removed } from './secrets.ts';

/** What troubleshoot.sh, talosctl and must-gather-clean write in place of a secret or an address. */
const mask = /\*\*\*HIDDEN\*\*\*|<REDACTED>|\bx-(?:ipv[46]|mac)-\d{1,20}-x\b|\bxxx\.xxx\.xxx\.xxx\b|\bxxxx:xxxx:xxxx:/;

/** Whether the tool that saved a value has replaced it, or a part of it. Such a value is unknown. */
export function isMaskedByCollector(value: string): boolean {
	return mask.test(value);
}

/** For a diff or a change, in which "removed" would read as a part of that change. */
export function showMasksAsHidden(text: string): string {
	return text.replace(/\(removed(?: \d+)?\)|__removed__/g, () => t('(hidden)'));
}

/** Such a value shows only that there is one. */
export function isMasked(value = ''): boolean {
	return /__removed|__secret_/.test(value) || value.includes(removed.slice(0, -1)) || isMaskedByCollector(value);
}
