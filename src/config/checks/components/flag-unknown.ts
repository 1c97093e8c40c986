import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import type { Problem } from '../../../model/finding.ts';
import { guessFlag } from '../../schema/flags/flag-guess.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { componentKinds, componentsOf, minorVersionOf, type Component } from '../../schema/components.ts';
import {
	isIn,
	kubernetesFlag,
	isForWindows,
	kubernetesFlagNames,
	oldestMinor,
} from '../../schema/flags/kubernetes-flags.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import type { Setting } from '../../schema/settings.ts';
import { asRemoved, asUnknown, gapOf, isOnlyMeaning, isTypo } from '../../schema/coverage.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';
import { adviseOnRemovedFlag } from '../../schema/fixes/removed-flag.ts';

/** A component does not start with an unknown flag. Often, an upgrade has removed the flag. */
export default configCheck({
	id: 'config/flag-unknown',
	title: 'Unknown flag of a Kubernetes component',
	remedy: 'Use the flag that this version has for it. Remove it only if there is none.',
	// Source: the flags that each component defines in its release.
	severity: 'error',
	kinds: componentKinds,
	readsBranches: true,
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			// Other rules judge etcd.
			if (component.name === 'etcd' || gapOf(component)?.kind === 'older') {
				continue;
			}
			for (const setting of component.settings) {
				const problem = setting.isField ? undefined : problemOf(component, setting);
				if (problem) {
					yield problem;
				}
			}
		}
	},
});

function problemOf(component: Component, setting: Setting): Problem | undefined {
	const { flag, written } = setting;
	const minor = minorVersionOf(component);
	const known = kubernetesFlag(component.name, flag);
	if (/^-[^-]./.test(written) && component.origin !== 'arguments') {
		const problem = problemAtName(
			setting,
			t('{0} requires two dashes: "--{1}".', component.name, flag),
			known && flagFix(t('Use "{0}"', `--${flag}`), component, { ...setting, written: `--${flag}` }, flag),
			t('Use "{0}".', `--${flag}`),
		);
		const gap = gapOf(component);
		return gap?.kind === 'fork' ? asUnknown(problem, gap) : problem;
	}
	if (known) {
		const { first = oldestMinor, last = Infinity } = known;
		if (last < (minor ?? Infinity)) {
			const message = t('"{0}" was removed in Kubernetes {1}.', flag, `1.${last + 1}`);
			const { fix, remedy } = adviseOnRemovedFlag(component, setting);
			return asRemoved(problemAtName(setting, message, fix, remedy), gapOf(component), flag, last + 1);
		}
		return minor !== undefined && !isIn(known, minor)
			? asUnknown(
					problemAtName(
						setting,
						t('"{0}" does not exist before Kubernetes {1}.', flag, `1.${first}`),
						undefined,
						adviseOnUnknownName(flag, undefined),
					),
					gapOf(component),
				)
			: undefined;
	}
	return describeUnknownFlag(component, setting);
}

function describeUnknownFlag(component: Component, setting: Setting): Problem | undefined {
	const { flag } = setting;
	const minor = minorVersionOf(component);
	// Names that are not flags at all are reported by another rule. Only a systemd unit proves that the node runs Linux.
	if (!/^[a-z0-9][\w.-]*$/i.test(flag) || (isForWindows(component.name, flag) && component.origin !== 'systemd-unit')) {
		return undefined;
	}
	// Cloud providers add flags to their controller manager.
	const isExtended = component.name === 'cloud-controller-manager';
	const meant = guessFlag(component.name, minor, flag, isExtended ? 1 : undefined);
	if (isExtended && meant === undefined) {
		return undefined;
	}
	const dashes = /^-*/.exec(setting.written)?.[0] ?? '';
	const remedy = adviseOnUnknownName(setting.written, meant && dashes + meant);
	const fix =
		meant === undefined
			? undefined
			: automaticIfOnly(
					isTypo(flag, meant) && isOnlyMeaning(flag, meant, kubernetesFlagNames(component.name, minor), component),
					flagFix(t('Rename to "{0}"', meant), component, setting, meant),
					component.name,
				);
	const problem = problemAtName(setting, t('{0} has no flag "{1}".', component.name, flag), fix, remedy);
	return withSuggestion(asUnknown(problem, gapOf(component), isTypo(flag, meant)), meant);
}

function problemAtName(setting: Setting, message: string, fix: Fix | undefined, remedy: string | undefined): Problem {
	return problemAt(setting.nameSite, message, { part: setting.namePart, fix, remedy });
}
