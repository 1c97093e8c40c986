import { goDuration } from '../../../base/formats/go-duration.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import ruleData from '../data/kubernetes-flag-rules.json' with { type: 'json' };
import { minorVersionOf, settingOf, type Component } from '../components.ts';
import { kubernetesGate, stageOf } from './kubernetes-gates.ts';
import { findFlagOrField } from '../rule-fields.ts';
import type { Setting } from '../settings.ts';
import { switchOf } from '../../analysis/go-scalar.ts';
import { goNumber } from '../../../base/formats/go-values.ts';

/** A validation rule of a component for several flags. Versions are minor versions of Kubernetes 1.x. */
export interface FlagRule {
	readonly kind: string;
	/** Terms: `flag`, or `flag=value` for one value or one item. A field without a flag has its own name. */
	readonly flags: readonly string[];
	readonly since?: number;
	readonly last?: number;
	/** One of the flags is enough. */
	readonly any?: true;
	/** From the source code, not verified by running the component. */
	readonly read?: true;
	/** The rule applies only if this term holds. */
	readonly when?: string;
	/** The rule does not apply if one of these terms holds, or may hold. */
	readonly unless?: readonly string[];
}

// Safe because a test validates every entry.
const rules = ruleData as unknown as Readonly<Record<string, readonly FlagRule[]>>;

export function rulesOf(component: string): readonly FlagRule[] {
	return rules[component] ?? [];
}

/** The flag of a term. */
export function flagIn(term: string): string {
	return term.split('=')[0] ?? '';
}

/** The setting that matches a term of a rule. A placeholder matches a flag, but not a value. */
export function holds(component: Component, term: string): Setting | undefined {
	const flag = flagIn(term);
	const last = settingOf(component, flag);
	// The items of a repeated flag add up, but a flag replaces a field.
	const isAdded = last && !last.isField && findFlagOrField(component.name, flag)?.type === 'list';
	const settings = isAdded ? component.settings.filter(each => each.flag === flag && !each.isField) : [last];
	return settings.findLast(setting => setting && matches(component, term, setting.text));
}

/** Whether a term can hold: it does, or its value is not known. */
export function mayHold(component: Component, term: string): boolean {
	const setting = settingOf(component, flagIn(term));
	return (setting !== undefined && setting.text === undefined) || holds(component, term) !== undefined;
}

/** Whether a flag is missing, and its default satisfies a term. */
export function holdsByDefault(component: Component, term: string): boolean {
	const flag = flagIn(term);
	return !settingOf(component, flag) && matches(component, term, findFlagOrField(component.name, flag)?.default ?? '');
}

function matches({ name }: Component, term: string, text: string | undefined): boolean {
	const flag = flagIn(term);
	const wanted = term.slice(flag.length + 1);
	const type = findFlagOrField(name, flag)?.type;
	if (wanted === '') {
		return text !== '' && !(type === 'bool' && switchOf(text) === false);
	}
	if (type === 'bool') {
		return switchOf(text) === switchOf(wanted);
	}
	if (flag === 'cluster-cidr') {
		const families = [...new Set(readFamilies(text))];
		return wanted === (families.length > 1 ? 'dual-stack' : families[0]);
	}
	const isMap = type === 'map' || type === 'options';
	const items = isMap || type === 'list' ? (text ?? '').split(',').map(item => item.trim()) : [text];
	return items.some(item => item === wanted || (isMap && item?.startsWith(`${wanted}=`)));
}

/** The IP family of each address or subnet in a list; empty if one is invalid. */
export function readFamilies(text: string | undefined): string[] {
	// The API server replaces an unspecified address with that of an interface.
	const widths = /^(?:::|0\.0\.0\.0)$/.test(text ?? '')
		? []
		: (text ?? '').split(',').map(item => parseAddress(item.trim().replace(/\/\d+$/, ''))?.width);
	return widths.includes(undefined) ? [] : widths.map(width => (width === 32 ? 'IPv4' : 'IPv6'));
}

/** The value in effect as a number; durations are in milliseconds. */
export function flagNumber(component: Component, flag: string): number | undefined {
	const known = findFlagOrField(component.name, flag);
	const setting = settingOf(component, flag);
	const text = setting ? setting.text : (known?.default ?? '0');
	return text === undefined
		? undefined
		: known?.type === 'duration'
			? goDuration(text)
			: (goNumber(text) ?? Number(text));
}

/** Whether a number or duration is set to its default, which needs no feature gate and excludes nothing. */
export function hasDefaultNumber(component: Component, flag: string): boolean {
	return flagNumber(component, flag) === flagNumber({ ...component, settings: [] }, flag);
}

/** Whether a feature gate is enabled by a flag, a field or by default; true if that is not known. */
export function isGateOn(component: Component, name: string): boolean {
	const minor = minorVersionOf(component);
	const gate = kubernetesGate(name);
	const lists = component.settings.filter(({ flag }) => flag === 'feature-gates');
	const pairs = lists.flatMap(({ text = '' }) => text.split(',').map(pair => pair.trim().split('=')));
	const set = pairs.findLast(([each]) => each?.replace(/^kube:/, '') === name)?.[1];
	const [, stage, isOn = 1] = (gate && minor !== undefined && stageOf(gate, minor)) || [];
	const isOfAll = pairs.some(([each, value]) => each?.toLowerCase() === `all${stage}` && switchOf(value));
	const isOpen = lists.some(({ text, site }) => text === undefined || (site.node.kind === 'map' && site.node.isOpen));
	return set !== undefined ? switchOf(set) !== false : isOn === 1 || isOfAll || isOpen;
}
