import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { switchOf } from '../../analysis/go-scalar.ts';
import { settingOf, type Component } from '../components.ts';
import {
	flagIn,
	flagNumber,
	hasDefaultNumber,
	holdsByDefault,
	isGateOn,
	mayHold,
	readFamilies,
	rulesOf,
	type FlagRule,
} from './flag-rules.ts';
import { portRangeOf } from './value-types.ts';
import { itemsOfValue } from './kubernetes-values.ts';
import { isRefusedLabel, refusedLabel } from '../node-labels.ts';
import { findFlagOrField } from '../rule-fields.ts';
import { problemAtSettings } from '../setting-problem.ts';
import type { Setting } from '../settings.ts';
import { readTerms, type RuleTerms } from './rule-terms.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';

/** By the kind of the rule. */
const finders = new Map<string, (terms: RuleTerms) => Problem | undefined>([
	['exclusive', findBothSet],
	['exclusive-values', findBothSet],
	['requires', findUnmetRequirement],
	['requires-one', findNoAlternative],
	['requires-keys', findMissingKey],
	['together', findOnlyOneSet],
	['greater', findWrongOrder],
	['at-least', findWrongOrder],
	['within', findPortOutOfRange],
	['same-family', findMixedFamilies],
	['no-common-value', findCommonValue],
	['requires-gate', findDisabledGate],
	['required', findMissing],
	['only-value', findOtherValue],
	['restricted-value', findRefusedLabel],
	['refused-value', findRefusedValue],
]);

/** How the settings of a component break one rule of its validation. */
export function findConflict(component: Component, rule: FlagRule): Problem | undefined {
	return finders.get(rule.kind)?.(readTerms(component, rule));
}

function findBothSet({ component, first, second, one, other, name, at }: RuleTerms): Problem | undefined {
	const isUnused = first === 'maxParallelImagePulls' && hasDefaultNumber(component, first);
	const message = t('"{0}" and "{1}" cannot be used together.', name(first), name(second));
	return one && other && !isUnused ? at(laterFirst(component, one, other), message) : undefined;
}

function findUnmetRequirement({ component, first, second, one, name, at }: RuleTerms): Problem | undefined {
	const opposite = settingOf(component, flagIn(second));
	const isWanted = one ?? holdsByDefault(component, first);
	const isMissing = opposite ?? (one?.isField || !isSetElsewhere(component, second));
	const isOfQos = second === 'cgroups-per-qos';
	const remedy = isOfQos ? t('Enable {0}, or set {1} to "none".', name(second), name(flagIn(first))) : undefined;
	return isWanted && isMissing && !mayHold(component, second) && !holdsByDefault(component, second)
		? at([one, opposite], t('"{0}" requires "{1}".', name(first), name(second)), remedy)
		: undefined;
}

function findNoAlternative({ component, rule, first, one, name, at }: RuleTerms): Problem | undefined {
	const alternatives = rule.flags.slice(1);
	return one && !component.isPartial && !alternatives.some(term => mayHold(component, term))
		? at([one], t('"{0}" requires one of: {1}.', name(first), alternatives.map(name).join(', ')))
		: undefined;
}

function findMissingKey({ first, second, one, other, name, at }: RuleTerms): Problem | undefined {
	const keys = (setting: Setting) => setting.text?.split(',').map(pair => pair.trim().split(/[=<]/)[0] ?? '');
	const key = one && other && keys(one)?.find(each => keys(other)?.includes(each) === false);
	return key ? at([other], t('"{0}" is in "{1}", but not in "{2}".', key, name(first), name(second))) : undefined;
}

function findOnlyOneSet({ component, first, second, one, other, name, at }: RuleTerms): Problem | undefined {
	const [present, missing] = one ? [first, second] : [second, first];
	const emptied = settingOf(component, missing);
	return Boolean(one) !== Boolean(other) && (emptied || !isSetElsewhere(component, missing))
		? at([one ?? other, emptied], t('"{0}" requires "{1}".', name(present), name(missing)))
		: undefined;
}

function findWrongOrder({ component, rule, first, second, name, at }: RuleTerms): Problem | undefined {
	const [a, b] = [flagNumber(component, first), flagNumber(component, second)];
	const isUnused = first.startsWith('leader-elect-') && switchOf(settingOf(component, 'leader-elect')?.text) === false;
	const isWrong = !isUnused && a !== undefined && b !== undefined && (rule.kind === 'greater' ? a <= b : a < b);
	const message =
		rule.kind === 'greater'
			? t('"{0}" must be greater than "{1}".', name(first), name(second))
			: t('"{0}" must not be less than "{1}".', name(first), name(second));
	return isWrong ? at([settingOf(component, first), settingOf(component, second)], message) : undefined;
}

function findPortOutOfRange({ component, first, second, one, other }: RuleTerms): Problem | undefined {
	const port = flagNumber(component, first) ?? 0;
	const range = (other ? other.text : findFlagOrField(component.name, second)?.default) ?? '';
	const [lowest, highest] = portRangeOf(range) ?? [port, port];
	return port > 0 && (port < lowest || port > highest)
		? problemAtSettings([one], t('"{0}" must be within "{1}" ({2}).', first, second, range))
		: undefined;
}

function findMixedFamilies({ first, second, one, other, at }: RuleTerms): Problem | undefined {
	const [[a], [b]] = [readFamilies(one?.text), readFamilies(other?.text)];
	if (a === undefined || b === undefined || a === b) {
		return undefined;
	}
	const message = t('"{0}" starts with an {1} subnet, but "{2}" is an {3} address.', first, a, second, b);
	return at([one, other], message, t('Put an {0} subnet first for Services, or advertise an {1} address.', b, a));
}

function findCommonValue({ component, first, second, one, other, name, at }: RuleTerms): Problem | undefined {
	const items = (setting: Setting | undefined) => itemsOfValue(component.name, first, setting?.text ?? '');
	const common = items(one).find(item => items(other).includes(item));
	return common === undefined
		? undefined
		: at([other, one], t('"{0}" is in "{1}" and in "{2}".', common, name(first), name(second)));
}

function findDisabledGate({ component, first, second, one, name, at }: RuleTerms): Problem | undefined {
	const isUnused = findFlagOrField(component.name, first)?.type === 'duration' && hasDefaultNumber(component, first);
	// The gates of a joining node are in the cluster.
	const isElsewhere = component.name === 'kubelet' && component.isPartial && !one?.isField;
	return one && !isUnused && !isElsewhere && !isGateOn(component, second)
		? at(
				[one],
				t('"{0}" requires the feature gate "{1}".', name(first), second),
				isSecuritySetting(first) ? t('Enable the feature gate.') : t('Enable the feature gate, or remove the setting.'),
			)
		: undefined;
}

function findOtherValue({ component, first, name, at }: RuleTerms): Problem | undefined {
	const [flag = '', value] = first.split('=');
	const setting = settingOf(component, flag);
	return setting?.text !== undefined && !['', value].includes(setting.text)
		? at([setting], t('{0} supports only "{1}".', component.name, name(first)))
		: undefined;
}

function findRefusedLabel({ component, first, at }: RuleTerms): Problem | undefined {
	const label = settingOf(component, first)?.text?.split(',').find(isRefusedLabel);
	return label === undefined ? undefined : at([settingOf(component, first)], refusedLabel(label));
}

function findRefusedValue({ component, first, one, name, at }: RuleTerms): Problem | undefined {
	return at([one], t('{0} does not support "{1}" any more.', component.name, name(first)));
}

function findMissing({ component, rule }: RuleTerms): Problem | undefined {
	const isSet = ({ kind, flags }: FlagRule) => kind === 'required' && flags.some(flag => settingOf(component, flag));
	// A file with only some of the required flags is incomplete.
	const isWhole = !component.isPartial && rulesOf(component.name).filter(isSet).length > 1;
	const start = isWhole ? fieldAt(component.root, ...component.home) : undefined;
	return start && !isSet(rule) && rule.flags[0] !== 'etcd-servers'
		? problemAt(start, t('{0} requires "{1}".', component.name, rule.flags.join('", "')))
		: undefined;
}

function laterFirst({ settings }: Component, a: Setting, b: Setting): Setting[] {
	return settings.indexOf(a) > settings.indexOf(b) ? [a, b] : [b, a];
}

/** Set by K3s and similar programs, or in a file of the kubelet that is not known. */
function isSetElsewhere({ isPartial, name }: Component, flag: string): boolean {
	return (
		isPartial &&
		(name === 'kubelet' || name === 'kube-proxy' || !/^(?:oidc|authorization-(?:policy|webhook))-/.test(flag))
	);
}
