import { memoize } from '../../../base/memoize.ts';
import { configCheck, isWhole } from '../../analysis/config-check.ts';
import type { Problem } from '../../../model/finding.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { componentKinds, minorVersionOf, settingOf, type Component } from '../../schema/components.ts';
import { asUnknown, gapOf } from '../../schema/coverage.ts';
import { findConflict } from '../../schema/flags/flag-conflicts.ts';
import { flagIn, holds, holdsByDefault, mayHold, rulesOf, type FlagRule } from '../../schema/flags/flag-rules.ts';
import { newestMinor, oldestMinor } from '../../schema/flags/kubernetes-flags.ts';

/** A component validates its flags together at startup, and exits if they conflict. */
export default configCheck({
	id: 'config/flags-conflict',
	title: 'Flags of a Kubernetes component do not fit together',
	remedy: 'Change one of the settings.',
	// Source: the validation of options in each component.
	severity: 'error',
	kinds: [...componentKinds, 'kubelet/', 'kubeproxy/'],
	*each(root, around) {
		for (const component of effectiveComponents(root, around)) {
			const rules = component.settings.length > 0 ? rulesOf(component.name) : [];
			const problems = rules.flatMap(rule => (applies(component, rule) && judge(component, rule)) || []);
			// Both documents of the kubelet find the same problems.
			const own = problems.filter(
				({ anchor }) =>
					component.name !== 'kubelet' || (anchor?.kind === 'field' && anchor.document === root.document.id),
			);
			yield* component.pod || component.name === 'kubelet' ? onceEach(own) : own;
		}
	},
});

/** One setting can conflict with several that the user did not write. */
function onceEach(problems: readonly Problem[]): Problem[] {
	const groups = Map.groupBy(problems, ({ anchor }) => JSON.stringify(anchor));
	return [...groups.values()].flatMap(same => same.find(({ severity }) => !severity) ?? same.slice(0, 1));
}

const flagsOf = memoize(({ flags }: FlagRule) => flags.map(flagIn));

function applies(component: Component, rule: FlagRule): boolean {
	const { since = oldestMinor, last = Infinity, when, unless = [] } = rule;
	const minor = minorVersionOf(component);
	const isInForce = minor === undefined ? since <= oldestMinor && last >= newestMinor : since <= minor && minor <= last;
	return (
		isInForce &&
		// Most rules are about flags that a file does not set.
		(rule.kind === 'required' || flagsOf(rule).some(flag => settingOf(component, flag))) &&
		(when === undefined || holds(component, when) !== undefined || isOpen(component, when)) &&
		!unless.some(term => mayHold(component, term))
	);
}

/** Whether the flag of a term has an unknown value, or another source can set it. A field is only in its own file. */
function isOpen(component: Component, term: string): boolean {
	const flag = flagIn(term);
	const setting = settingOf(component, flag);
	const canBeSet = component.isPartial && component.origin !== 'config-file' && !/[A-Z]/.test(flag);
	return setting ? setting.text === undefined : canBeSet;
}

function judge(component: Component, rule: FlagRule): Problem | undefined {
	const problem = findConflict(component, rule);
	if (!problem || (restsOnDefault(component, rule) && !isWhole(component.root.document))) {
		return undefined;
	}
	const minor = minorVersionOf(component);
	const isOfValue = rule.kind === 'refused-value' && minor !== undefined;
	const gap = gapOf(component);
	// Releases before the tables required fewer flags, and had other rules.
	const mayPredate = gap?.isOld ?? (minor === undefined && rule.kind === 'required');
	const isUnsure =
		rule.read || (rule.when !== undefined && isOpen(component, rule.when)) || restsOnDefault(component, rule);
	return {
		...(isUnsure && { severity: 'warning' }),
		...asUnknown(problem, isOfValue || mayPredate ? gap : undefined),
	};
}

/** Whether a default of the kubelet conflicts, which its other source, flags or file, can replace. */
function restsOnDefault(component: Component, { kind, flags }: FlagRule): boolean {
	const isOfFile = flags.some(term => settingOf(component, flagIn(term))?.isField);
	const terms = kind === 'requires' ? flags.slice(0, 1) : kind === 'greater' && !isOfFile ? flags : [];
	return component.name === 'kubelet' && component.isPartial && terms.some(term => holdsByDefault(component, term));
}
