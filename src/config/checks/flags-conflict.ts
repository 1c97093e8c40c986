import { memoize } from '../../base/memoize.ts';
import { configCheck } from '../analysis/config-check.ts';
import { fieldAt, problemAt } from '../analysis/config-tree.ts';
import type { Problem } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { componentKinds, componentsOf, minorVersionOf, settingOf, type Component } from '../schema/components.ts';
import { asUnknown, gapOf } from '../schema/coverage.ts';
import { holds, isGateOn, isOnByDefault, flagNumber, rulesOf, type FlagRule } from '../schema/flag-rules.ts';
import { portRangeOf } from '../schema/flag-types.ts';
import { kubernetesFlag, newestMinor, oldestMinor } from '../schema/kubernetes-flags.ts';
import { itemsOfValue } from '../schema/kubernetes-values.ts';
import { isRefusedLabel, refusedLabel } from '../schema/node-labels.ts';
import type { Setting } from '../schema/settings.ts';
import { switchOf } from '../analysis/go-scalar.ts';

/** A component validates its flags together at startup, and exits if they conflict. */
export default configCheck({
	id: 'config/flags-conflict',
	title: 'Flags of a Kubernetes component do not fit together',
	remedy: 'Change one of the flags.',
	// Source: the validation of options in each component.
	severity: 'error',
	kinds: [...componentKinds, 'kubelet/', 'kubeproxy/'],
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			const minor = minorVersionOf(component);
			for (const rule of component.settings.length > 0 ? rulesOf(component.name) : []) {
				const { since = oldestMinor, last = Infinity } = rule;
				const isInForce =
					minor === undefined ? since <= oldestMinor && last >= newestMinor : since <= minor && minor <= last;
				const problem = isInForce && isConcerned(component, rule) ? problemOf(component, rule) : undefined;
				if (problem) {
					const isOfValue = rule.kind === 'refused-value' && minor !== undefined;
					const gap = isOfValue || (minor === undefined && mayPredate(component, rule)) ? gapOf(component) : undefined;
					const found = { ...asUnknown(problem, gap), ...(rule.read && { severity: 'warning' as const }) };
					yield rule.flags[0] === 'encryption-provider-config-automatic-reload'
						? { ...found, formerCheck: 'config/apiserver-file-unmounted' }
						: found;
				}
			}
		}
	},
});

/** Whether the file can be for a release before the tables, which required fewer flags and had other rules. */
function mayPredate({ name, settings }: Component, rule: FlagRule): boolean {
	return (
		rule.kind === 'required' ||
		settings.some(({ flag }) => (kubernetesFlag(name, flag)?.last ?? Infinity) < oldestMinor)
	);
}

const flagsOf = memoize(({ flags }: FlagRule) => flags.map(term => term.split('=')[0] ?? ''));

/** Most rules are about flags that a file does not set. */
function isConcerned(component: Component, rule: FlagRule): boolean {
	return rule.kind === 'required' || flagsOf(rule).some(flag => settingOf(component, flag));
}

function problemOf(component: Component, rule: FlagRule): Problem | undefined {
	const [first = '', second = '', ...others] = rule.flags;
	// Since 1.29, the API server treats these flags as set even if they are empty.
	const countsIfEmpty = first.startsWith('oidc-') && rule.since !== undefined;
	const one = countsIfEmpty ? settingOf(component, first) : holds(component, first);
	const other = holds(component, second);
	const isOfFile = [first, second].some(term => settingOf(component, term.split('=')[0] ?? '')?.isField);
	const name = (term: string) => (isOfFile ? fieldOf(component, term) : term);
	const at = (setting: Setting | undefined, message: string) =>
		setting && problemAt(setting.nameSite, message, { part: setting.namePart });
	switch (rule.kind) {
		case 'exclusive':
		case 'exclusive-values':
			return (
				one &&
				other &&
				at(later(component, one, other), t('"{0}" and "{1}" cannot be used together.', name(first), name(second)))
			);
		case 'requires':
			return one && !other && (one.isField || !isSetElsewhere(component, second)) && !isOnByDefault(component, second)
				? at(one, t('"{0}" requires "{1}".', name(first), name(second)))
				: undefined;
		case 'requires-one':
			return one && !component.isPartial && ![second, ...others].some(term => holds(component, term))
				? at(one, t('"{0}" requires one of: {1}.', name(first), [second, ...others].map(name).join(', ')))
				: undefined;
		case 'together':
			return Boolean(one) !== Boolean(other) && !isSetElsewhere(component, one ? second : first)
				? at(one ?? other, t('"{0}" requires "{1}".', name(one ? first : second), name(one ? second : first)))
				: undefined;
		case 'greater':
		case 'at-least': {
			const [a, b] = [flagNumber(component, first), flagNumber(component, second)];
			const setting = settingOf(component, first) ?? settingOf(component, second);
			const isUnused =
				first.startsWith('leader-elect-') && switchOf(settingOf(component, 'leader-elect')?.text) === false;
			const isWrong = !isUnused && a !== undefined && b !== undefined && (rule.kind === 'greater' ? a <= b : a < b);
			const message =
				rule.kind === 'greater'
					? t('"{0}" must be greater than "{1}".', name(first), name(second))
					: t('"{0}" must not be less than "{1}".', name(first), name(second));
			return isWrong ? at(setting, message) : undefined;
		}
		case 'within': {
			const port = flagNumber(component, first) ?? 0;
			const range = (other ? other.text : kubernetesFlag(component.name, second)?.default) ?? '';
			const [lowest, highest] = portRangeOf(range) ?? [port, port];
			return port > 0 && (port < lowest || port > highest)
				? at(one, t('"{0}" must be within "{1}" ({2}).', first, second, range))
				: undefined;
		}
		case 'no-common-value': {
			const items = (setting: Setting | undefined) => itemsOfValue(component.name, first, setting?.text ?? '');
			const common = items(one).find(item => items(other).includes(item));
			return common === undefined
				? undefined
				: at(other, t('"{0}" is in "{1}" and in "{2}".', common, name(first), name(second)));
		}
		case 'requires-gate':
			return one && !isGateOn(component, second)
				? at(one, t('"{0}" requires the feature gate "{1}".', name(first), name(second)))
				: undefined;
		case 'required': {
			const isSet = ({ kind, flags }: FlagRule) =>
				kind === 'required' && flags.some(flag => settingOf(component, flag));
			// A file with only some of the required flags is incomplete.
			const isWhole = !component.isPartial && rulesOf(component.name).filter(isSet).length > 1;
			const start = isWhole ? fieldAt(component.root, ...component.home) : undefined;
			return start && !isSet(rule) && first !== 'etcd-servers'
				? problemAt(start, t('{0} requires "{1}".', component.name, rule.flags.join('", "')))
				: undefined;
		}
		case 'only-value': {
			const [flag = '', value] = first.split('=');
			const setting = settingOf(component, flag);
			return setting?.text !== undefined && !['', value].includes(setting.text)
				? at(setting, t('{0} supports only "{1}".', component.name, name(first)))
				: undefined;
		}
		case 'restricted-value': {
			const label = settingOf(component, first)?.text?.split(',').find(isRefusedLabel);
			return label === undefined ? undefined : at(settingOf(component, first), refusedLabel(label));
		}
		case 'refused-value':
			return at(one, t('{0} does not support "{1}" any more.', component.name, name(first)));
		default:
			return undefined;
	}
}

/** The name of a flag in the configuration file of its component. */
function fieldOf({ name }: Component, term: string): string {
	const [flag = '', ...value] = term.split('=');
	return [kubernetesFlag(name, flag)?.field ?? flag, ...value].join('=');
}

function later({ settings }: Component, a: Setting, b: Setting): Setting {
	return settings.indexOf(a) > settings.indexOf(b) ? a : b;
}

/** Set by kubeadm, K3s and similar programs, or in the kubelet's configuration file. */
function isSetElsewhere({ isPartial, name }: Component, flag: string): boolean {
	return (
		isPartial &&
		(name === 'kubelet' || name === 'kube-proxy' || !/^(?:oidc|authorization-(?:policy|webhook))-/.test(flag))
	);
}
