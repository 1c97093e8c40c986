import { t } from '../base/localize.ts';
import { truncate } from '../base/truncate.ts';
import type { FieldChange } from './object-versions.ts';

/** One line for each changed field. Longer values are cut, because a ConfigMap can contain whole files. */
export function fieldLines(changes: readonly FieldChange[], maxCharacters: number): string[] {
	const shown = (value: string | undefined) => (value === undefined ? t('(none)') : truncate(value, maxCharacters));
	return changes.map(({ path, before, after }) => `    ${path}${path && ': '}${shown(before)} → ${shown(after)}`);
}
