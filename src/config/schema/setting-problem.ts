import { t } from '../../base/localize.ts';
import type { Problem } from '../../model/finding.ts';
import { problemAt } from '../analysis/config-tree.ts';
import type { Setting } from './settings.ts';

/** The setting to mark among those that conflict: the first written one, or else one that kubeadm derives from a field. */
export function findMarked(settings: readonly (Setting | undefined)[]): Setting | undefined {
	return settings.find(each => each && !each.source) ?? settings.find(each => each?.source === 'derived');
}

/** A problem of settings that conflict; undefined if all are defaults. It names the values that kubeadm sets. */
export function problemAtSettings(
	settings: readonly (Setting | undefined)[],
	message: string,
	place: 'name' | 'value' = 'name',
): Problem | undefined {
	const marked = findMarked(settings);
	const notes = settings.flatMap(each =>
		each?.source && each.text !== undefined ? t('kubeadm sets "{0}" to {1}.', each.flag, each.text) : [],
	);
	const whole = [message, ...notes].join(' ');
	return (
		marked &&
		(place === 'name' ? problemAt(marked.nameSite, whole, { part: marked.namePart }) : problemAt(marked.site, whole))
	);
}
