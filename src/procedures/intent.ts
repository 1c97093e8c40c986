import type { Intent, Step, Word } from '../model/action.ts';
import type { Installation } from './installation.ts';
import type { Target } from './target.ts';

/** Where a step acts: one target for each of its members, or else one for its host or a placeholder. */
export interface Site {
	readonly installation: Installation;
	readonly targets: readonly [Target, ...Target[]];
}

export type SiteOf = (step: Step) => Site;

/** The intent that a step states, or else that of its kind or of its command. */
export function intentOf({ intent, kind, version, setFlags = [], calls = [] }: Step): Intent | undefined {
	if (setFlags.includes('--force-new-cluster')) {
		return { to: 'rebuild' };
	}
	if (version !== undefined || setFlags.includes('--initial-cluster-state=new')) {
		return { to: 'follow-recipe' };
	}
	if (intent) {
		return intent;
	}
	if (kind === 'restart') {
		return { to: kind };
	}
	if (calls.some(({ program, args }) => program === 'quorum' && args[0] === 'certs')) {
		return { to: 'renew' };
	}
	if (calls.some(({ program, args }) => program === 'host' && args[0] === 'quorum' && args[1] === 'diagnose')) {
		return { to: 'diagnose' };
	}
	return calls.some(({ args }) => args[0] === 'kubeadm') ? { to: 'follow-recipe' } : undefined;
}

export function intends(step: Step, ...wanted: readonly Intent['to'][]): boolean {
	const to = intentOf(step)?.to;
	return to !== undefined && wanted.includes(to);
}

/** Whether a program runs after a step, whatever its commands are. */
export function startsProgram(step: Step): boolean {
	return step.startsProgram === true || intends(step, 'start', 'restart');
}

/** Whether a step moves data aside, removes a member, forces a new cluster or restores one: by its mark, its intent or its command. */
export function discardsData(step: Step): boolean {
	const { calls = [], byHand = [] } = step;
	return (
		step.discardsData === true ||
		intends(step, 'remove', 'rebuild', 'offer-replacement') ||
		calls.some(({ args }) => args.some((word, index) => isDiscardingCommand(word, args[index + 1]))) ||
		byHand.some(discardsData)
	);
}

function isDiscardingCommand(command: Word, subcommand: Word | undefined): boolean {
	return (
		(command === 'member' && (subcommand === 'remove' || subcommand === 'replace')) ||
		(command === 'snapshot' && subcommand === 'restore') ||
		(command === 'recover' && subcommand === 'run')
	);
}

/** All different warnings of these steps, also of those in their plans. */
export function warningsOf(steps: readonly Step[]): string | undefined {
	const all = steps.flatMap(step => [step, ...(step.byHand ?? [])]).flatMap(({ warning }) => warning ?? []);
	return [...new Set(all)].join(' ') || undefined;
}

/** Puts the sentences of a cause before those of a procedure. */
export function withLead<S extends Step>(lead: string | undefined, steps: readonly S[]): S[] {
	return steps.map((step, index) => (index === 0 && lead ? { ...step, text: `${lead} ${step.text}` } : step));
}
