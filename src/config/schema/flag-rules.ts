import { goDuration } from '../../base/formats/go-duration.ts';
import ruleData from './data/kubernetes-flag-rules.json' with { type: 'json' };
import { minorVersionOf, settingOf, type Component } from './components.ts';
import { kubernetesFlag } from './kubernetes-flags.ts';
import { kubernetesGate, stageOf } from './kubernetes-gates.ts';
import { itemsOfValue } from './kubernetes-values.ts';
import type { Setting } from './settings.ts';
import { switchOf } from '../analysis/go-scalar.ts';
import { goNumber } from '../../base/formats/go-values.ts';

/** A validation rule of a component for several flags. Versions are minor versions of Kubernetes 1.x. */
export interface FlagRule {
	readonly kind: string;
	/** `flag`, or `flag=value` for one value or one item. */
	readonly flags: readonly string[];
	readonly since?: number;
	readonly last?: number;
	/** One of the flags is enough. */
	readonly any?: true;
	/** From the source code, not verified by running the component. */
	readonly read?: true;
}

// Safe because a test validates every entry.
const rules = ruleData as unknown as Readonly<Record<string, readonly FlagRule[]>>;

export function rulesOf(component: string): readonly FlagRule[] {
	return rules[component] ?? [];
}

/** The setting that matches a term of a rule. A placeholder matches a flag, but not a value. */
export function holds(component: Component, term: string): Setting | undefined {
	const [flag = '', ...rest] = term.split('=');
	const wanted = rest.join('=');
	const setting = settingOf(component, flag);
	if (!setting || setting.text === '') {
		return undefined;
	}
	const type = kubernetesFlag(component.name, flag)?.type;
	if (wanted === '') {
		return type === 'bool' && switchOf(setting.text) === false ? undefined : setting;
	}
	if (type === 'bool') {
		return switchOf(setting.text) === switchOf(wanted) ? setting : undefined;
	}
	const items = setting.text === undefined ? [] : itemsOfValue(component.name, flag, setting.text);
	const isMap = type === 'map' || type === 'options';
	const pairs = isMap ? items.flatMap(item => item.split(',')) : items;
	return pairs.some(item => item === wanted || (isMap && item.startsWith(`${wanted}=`))) ? setting : undefined;
}

/** Whether the default of a missing flag satisfies a rule. */
export function isOnByDefault(component: Component, flag: string): boolean {
	return (
		!settingOf(component, flag) && !['', 'false', undefined].includes(kubernetesFlag(component.name, flag)?.default)
	);
}

/** The value in effect as a number; durations are in milliseconds. */
export function flagNumber(component: Component, flag: string): number | undefined {
	const known = kubernetesFlag(component.name, flag);
	const setting = settingOf(component, flag);
	const text = setting ? setting.text : (known?.default ?? '0');
	return text === undefined
		? undefined
		: known?.type === 'duration'
			? goDuration(text)
			: (goNumber(text) ?? Number(text));
}

/** Whether a feature gate is enabled by a flag or by default; true if the version is unknown. */
export function isGateOn(component: Component, name: string): boolean {
	const minor = minorVersionOf(component);
	const gate = kubernetesGate(name);
	const pairs = (settingOf(component, 'feature-gates')?.text ?? '').split(',').map(pair => pair.trim().split('='));
	const set = pairs.findLast(([each]) => each?.replace(/^kube:/, '') === name)?.[1];
	const [, stage, isOn] = (gate && minor !== undefined && stageOf(gate, minor)) || [];
	const isOfAll = pairs.some(([each, value]) => each?.toLowerCase() === `all${stage}` && switchOf(value));
	return set !== undefined ? switchOf(set) === true : minor === undefined || isOn === 1 || isOfAll;
}
