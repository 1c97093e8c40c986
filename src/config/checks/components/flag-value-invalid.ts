import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, fieldsOf, itemSites, problemAt, renameFix, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { switchOf } from '../../analysis/go-scalar.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import type { Problem } from '../../../model/finding.ts';
import type { Fix } from '../../../model/fix.ts';
import { convertToDuration } from '../../schema/etcd/etcd-units.ts';
import { componentKinds, componentsOf, minorVersionOf, type Component } from '../../schema/components.ts';
import {
	emptyProblem,
	formatProblem,
	isUnvalidated,
	rangeProblem,
	resourceKeysOf,
	resourceProblem,
} from '../../schema/flags/flag-types.ts';
import { isForWindows, kubernetesFlag } from '../../schema/flags/kubernetes-flags.ts';
import { allowedValues, itemsOfValue, removedValue } from '../../schema/flags/kubernetes-values.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import { isQuoted, type Setting } from '../../schema/settings.ts';
import { asRemoved, asUnknown, gapOf, isTypo } from '../../schema/coverage.ts';
import { typeProblem } from '../../schema/flags/value-types.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** A component does not start if it cannot parse a value. */
export default configCheck({
	id: 'config/flag-value-invalid',
	title: 'Flag value of a Kubernetes component is invalid',
	remedy: 'Correct the value.',
	severity: 'error',
	kinds: [...componentKinds, 'kubelet/', 'kubeproxy/'],
	readsBranches: true,
	fixIsRemedy: true,
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			const minor = minorVersionOf(component);
			for (const setting of component.settings) {
				const flag = kubernetesFlag(component.name, setting.flag);
				const { text, isField, site } = setting;
				if (!flag || text === undefined || isQuoted(text) || setting.flag === 'feature-gates') {
					continue;
				}
				if (isField && site.node.kind === 'map') {
					yield* judgeEntries(setting, minor);
					continue;
				}
				// Other rules check the types of fields in configuration files, where 0 is the default.
				const form = isField
					? undefined
					: (typeProblem(flag.type ?? 'string', text) ??
						formatProblem(setting.flag, text) ??
						emptyProblem(component.name, setting.flag, text, minor));
				const message =
					form ??
					resourceProblem(setting.flag, text, minor) ??
					(isField && /^0s?$/.test(text) ? undefined : rangeProblem(flag, text, minor));
				if (message !== undefined) {
					yield describeInvalid(component, setting, text, message);
				} else {
					yield* unknownItems(component, setting, text);
				}
			}
		}
	},
});

function describeInvalid(component: Component, setting: Setting, text: string, message: string): Problem {
	const fix = setting.isField ? undefined : fixValue(component, setting, text);
	const problem = problemAt(setting.site, message, {
		fix,
		...(isUnvalidated(setting.flag, minorVersionOf(component)) && { severity: 'warning' }),
	});
	const key = text
		.split(',')
		.map(pair => pair.split(/[<=]/, 1).join().trim())
		.find(each => resourceProblem(setting.flag, `${each}=0`) === message);
	return key === undefined
		? problem
		: withMeantKey(problem, setting.flag, key, meant => fixItem(component, setting, key, meant));
}

function fixValue(component: Component, setting: Setting, text: string): Fix | undefined {
	const type = kubernetesFlag(component.name, setting.flag)?.type;
	const isOn = type === 'bool' ? switchOf(text) : undefined;
	if (isOn !== undefined) {
		return flagFix(t('Use "{0}"', String(isOn)), component, setting, setting.flag, String(isOn));
	}
	const meant =
		type === 'duration' && typeProblem('duration', text) !== undefined ? convertToDuration(text) : undefined;
	return meant && automaticIfOnly(meant.isExact, flagFix(meant.title, component, setting, setting.flag, meant.value));
}

/** Marks each entry of a map such as `evictionHard` in its own line. */
function* judgeEntries({ flag, site }: Setting, minor: number | undefined): Generator<Problem> {
	for (const entry of fieldsOf(site).filter(each => scalarOf(each))) {
		const ofKey = resourceProblem(flag, `${entry.key}=0`, minor);
		const message = ofKey ?? resourceProblem(flag, `${entry.key}=${scalarOf(entry)?.text ?? '0'}`, minor);
		if (message !== undefined) {
			const rename = (meant: string): Fix | undefined =>
				fieldAt(site, meant) ? undefined : renameFix(t('Rename to "{0}"', meant), entry, meant);
			yield ofKey === undefined
				? problemAt(entry, message)
				: withMeantKey(problemAt(entry, message, { part: 'key' }), flag, entry.key, rename);
		}
	}
}

/** Adds the cure to the problem of an unknown resource or signal. */
function withMeantKey(
	problem: Problem,
	flag: string,
	key: string,
	fixFor: (meant: string) => Fix | undefined,
): Problem {
	const keys = resourceKeysOf(flag);
	const meant = nearest(key, keys);
	const fix = meant === undefined ? undefined : fixFor(meant);
	const remedy = meant === undefined ? t('Use one of: {0}.', keys.join(', ')) : t('Rename "{0}" to "{1}".', key, meant);
	return withSuggestion({ ...problem, remedy, ...(fix && { fix }) }, meant);
}

/** Completion shows longer lists. */
const maxListed = 8;

function* unknownItems(component: Component, setting: Setting, text: string): Generator<Problem> {
	const { name } = component;
	const minor = minorVersionOf(component);
	const allowed = allowedValues(name, setting.flag, minor);
	if (!allowed) {
		return;
	}
	// The parser of flags does not trim the items of a list.
	if (!setting.isField && /, | ,/.test(text)) {
		const whole = text.replaceAll(' ', '');
		yield problemAt(setting.site, t('{0} reads the space next to a comma as a part of the value.', name), {
			fix: flagFix(t('Use "{0}"', whole), component, setting, setting.flag, whole),
			remedy: t('Use "{0}".', whole),
		});
	}
	const gap = gapOf(component);
	for (const item of gap?.kind === 'older' ? [] : itemsOfValue(name, setting.flag, text)) {
		const removed = removedValue(setting.flag, item);
		if (removed !== undefined && removed <= (minor ?? Infinity)) {
			const message = t('"{0}" was removed in Kubernetes {1}.', item, `1.${removed}`);
			yield asRemoved(problemAt(setting.site, message), gap, item, removed);
			continue;
		}
		const isOfWindows = component.origin !== 'systemd-unit' && isForWindows(name, `${setting.flag}=${item}`);
		// OpenShift SDN reads the configuration of kube-proxy with a proxy of its own.
		const isOfOpenShift = setting.flag === 'proxy-mode' && item.startsWith('unidling+');
		if (!allowed.includes(item) && item !== '' && !isOfWindows && !isOfOpenShift) {
			yield describeUnknownItem(component, setting, item, allowed);
		}
	}
}

function describeUnknownItem(
	component: Component,
	setting: Setting,
	item: string,
	allowed: readonly string[],
): Problem {
	const { name } = component;
	const gap = gapOf(component);
	const meant = nearest(item, allowed);
	const message = t('{0} does not support "{1}" in "{2}".', name, item, setting.flag);
	const fix = meant === undefined ? undefined : fixItem(component, setting, item, meant);
	const advisable = allowed.filter(value => value !== '' && value !== 'AlwaysAllow');
	const choices = allowed.length <= maxListed ? t('Use one of: {0}.', advisable.join(', ')) : undefined;
	const found = problemAt(setting.site, message, {
		fix,
		remedy: meant === undefined ? choices : adviseOnUnknownName(item, meant),
	});
	// Fields are in an API version, whose values stay valid: only a newer release or a fork can have others.
	const isStable = setting.isField && gap?.kind === 'unversioned';
	return withSuggestion(asUnknown(found, isStable ? undefined : gap, isTypo(item, meant)), meant);
}

/** Corrects one item of a list or one key of a map, in a flag or in a field. */
function fixItem(component: Component, setting: Setting, item: string, meant: string): Fix | undefined {
	const { text = '', flag, site, isField } = setting;
	// A minus disables a controller.
	const correct = (each: string): string =>
		each.replace(/[^\s,<=]+/g, word => (word === item || word === `-${item}` ? word.replace(item, meant) : word));
	if (!isField) {
		const whole = correct(text);
		return whole === text ? undefined : flagFix(t('Use "{0}"', whole), component, setting, flag, whole);
	}
	const own = [site, ...itemSites(site)].find(each => scalarOf(each)?.text === item);
	return own && setFix(t('Use "{0}"', meant), own, meant);
}
