import { t } from '../../base/localize.ts';
import { isMasked } from '../../base/masks.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Step } from '../../model/action.ts';
import { fieldAnchorIn, withReplacement } from '../../model/anchor.ts';
import type { Anchor, YamlPath } from '../../model/finding.ts';
import { fieldOf, textOf } from '../../model/kubernetes.ts';
import { kindAndName } from '../analysis/managers/manager-words.ts';
import type { BadRollout } from '../analysis/workloads/bad-rollout.ts';
import { nameField, objectChangeStep } from './change-steps.ts';

/** Evidence: what the rollout changed, and that the old pods work. */
export function describeRollout(rollout: BadRollout): string[] {
	const { change, revision, paths } = rollout;
	const name = kindAndName(change.object);
	const what =
		paths.length === 0 ? t('an environment variable') : namesOf(paths.map(path => describeDifference(rollout, path)));
	if (revision === undefined || change.revision === undefined) {
		return [t('The last rollout of {0} changed {1}.', name, what), t('Its older pods are still running and ready.')];
	}
	return [
		revision === change.revision + 1
			? t('Revision {0} of {1} changed {2}.', revision, name, what)
			: t('The revisions after {0} of {1} changed {2}.', change.revision, name, what),
		t('The pods of revision {0} are still running and ready.', change.revision),
	];
}

/** Other values can be secrets. */
function describeDifference({ before, after }: BadRollout, path: YamlPath): string {
	const [from, to] = [fieldOf(before, ...path), fieldOf(after, ...path)];
	if (path.at(-1) === 'image' && typeof from === 'string' && typeof to === 'string') {
		return t('the image from {0} to {1}', from, to);
	}
	return path.at(-1) === 'port' && typeof from === 'number' && typeof to === 'number'
		? t('{0} from {1} to {2}', nameField(path), from, to)
		: nameField(path);
}

/** The changed images in the manifest of the workload, with those that work. */
export function listImageAnchors({ change: { object }, before, after, paths }: BadRollout): Anchor[] {
	return paths.flatMap(path => {
		const [from, to] = [textOf(after, ...path), textOf(before, ...path)];
		const anchor = fieldAnchorIn({ ...object, kindName: object.kind }, 'spec', 'template', 'spec', ...path);
		return path.at(-1) === 'image' && from && to && !isMasked(to) ? [withReplacement(anchor, { from, to })] : [];
	});
}

/** The rollbacks, and then what to fix in the new revision. */
export function rollBackFirst(rollouts: readonly BadRollout[], [first, ...others]: readonly Step[]): Step[] {
	const steps = rollouts.map(({ change }) => objectChangeStep(change));
	return first ? [...steps, { ...first, text: t('Before the next rollout: {0}', first.text) }, ...others] : steps;
}
