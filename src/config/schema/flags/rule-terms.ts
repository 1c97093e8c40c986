import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { settingOf, type Component } from '../components.ts';
import { flagIn, holds, type FlagRule } from './flag-rules.ts';
import { findFlagOrField } from '../rule-fields.ts';
import { problemAtSettings } from '../setting-problem.ts';
import type { Setting } from '../settings.ts';

/** The first two terms of a rule, as a component sets them. */
export interface RuleTerms {
	readonly component: Component;
	readonly rule: FlagRule;
	readonly first: string;
	readonly second: string;
	/** The setting that satisfies `first`. */
	readonly one: Setting | undefined;
	/** The setting that satisfies `second`. */
	readonly other: Setting | undefined;
	/** A term as the user writes it: as a flag, or as a field of the configuration file. */
	readonly name: (term: string) => string;
	/** Marks the first setting that the file has. Names the values that the user cannot see. */
	readonly at: (settings: readonly (Setting | undefined)[], message: string, remedy?: string) => Problem | undefined;
}

export function readTerms(component: Component, rule: FlagRule): RuleTerms {
	const [first = '', second = ''] = rule.flags;
	// Since 1.29, the API server treats these flags as set even if they are empty.
	const countsIfEmpty = first.startsWith('oidc-') && rule.since !== undefined;
	const one = countsIfEmpty ? settingOf(component, first) : holds(component, first);
	const other = holds(component, second);
	const isOfFile = [first, second].some(term => settingOf(component, flagIn(term))?.isField);
	const name = (term: string) => {
		const setting = settingOf(component, flagIn(term));
		return (setting ? setting.isField : isOfFile) ? fieldOf(component, term) : term;
	};
	const at = (settings: readonly (Setting | undefined)[], message: string, remedy?: string) => {
		const defaults = [first, second].flatMap(term => describeDefault(component, flagIn(term), name));
		const problem = problemAtSettings(settings, [message, ...defaults].join(' '));
		return problem && remedy !== undefined ? { ...problem, remedy } : problem;
	};
	return { component, rule, first, second, one, other, name, at };
}

function describeDefault(component: Component, flag: string, name: (term: string) => string): string[] {
	const value = settingOf(component, flag) ? undefined : findFlagOrField(component.name, flag)?.default;
	return value === undefined ? [] : [t('The default of "{0}" is {1}.', name(flag), value)];
}

/** The name of a flag in the configuration file of its component. */
function fieldOf({ name }: Component, term: string): string {
	const [flag = '', ...value] = term.split('=');
	return [findFlagOrField(name, flag)?.field ?? flag, ...value].join('=');
}
