import { t } from '../../base/localize.ts';
import type { NodeFlag } from '../../config/upgrade/keep-hand-flags.ts';
import type { Plan } from '../plan.ts';

/** A kubeadm file that the user wants a cluster to run with. */
export interface RolloutRequest {
	/** The name of the file in messages. */
	readonly name: string;
	readonly text: string;
	/** The text of a file in the same folder; undefined if there is none. */
	readBeside(name: string): Promise<string | undefined>;
}

export interface Rollout {
	/** Undefined if there is nothing to change. */
	readonly plan: Plan | undefined;
	/** The plan is an interrupted rollout of the same file, whose last change is not confirmed yet. */
	readonly isResumed?: true;
	/** One of the warnings of the plan is about security. */
	readonly lowersSecurity?: boolean;
	/** A setting of the file is not running, and the rollout leaves it so. */
	readonly isIncomplete?: boolean;
	/** They stay. Their values can be secrets, and are never stored. */
	readonly handFlags: readonly NodeFlag[];
	/** What the rollout leaves as it is. A plan also has these among its notes. */
	readonly notes: readonly string[];
}

/** For a rollout without a plan. */
export function describeNoChange({ isIncomplete, notes }: Rollout): string[] {
	const result = isIncomplete
		? t('No changes were made, and some settings in this file are not running.')
		: t('Nothing to change: the cluster already has this configuration.');
	return [result, ...notes];
}
