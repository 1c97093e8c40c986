import { findQuotaToSet, type ActionStep, type Repair } from '../action.ts';
import type { Change } from './change.ts';
import { findChanges } from './find-changes.ts';

/** An existing plan for etcd that a step names. `raise-quota` follows from its flags: earlier releases could not read the name. */
export interface NamedRepair {
	readonly repair: Repair | 'raise-quota';
	readonly step: ActionStep;
	readonly memberId?: string | undefined;
	readonly quotaBytes?: number;
}

/** What Quorum can do about a cause. `renew-nodes` is the plan of `quorum certs renew`, with the words of that command. */
export type Fix =
	| { readonly kind: 'changes'; readonly changes: readonly Change[] }
	| { readonly kind: 'renew-nodes'; readonly words: readonly string[] }
	| ({ readonly kind: 'repair' } & NamedRepair);

/** None if steps other than manual ones must come first. */
export function findRepair(steps: readonly ActionStep[]): NamedRepair | undefined {
	const step = steps.find(({ repair, kind }) => repair !== undefined || kind !== 'manual');
	const quotaBytes = step?.kind === 'restart' ? findQuotaToSet(step) : undefined;
	if (step && quotaBytes !== undefined) {
		return { repair: 'raise-quota', step, quotaBytes };
	}
	const memberId = step?.repair === 'replace' || step?.repair === 'renew' ? step.members?.[0]?.id : undefined;
	return step?.repair && { repair: step.repair, step, memberId };
}

export function findFix(steps: readonly ActionStep[]): Fix | undefined {
	const changes = findChanges(steps);
	if (changes.length > 0) {
		return { kind: 'changes', changes };
	}
	const [first] = steps;
	const command = first?.kind === 'plan' ? first.commands?.[0] : undefined;
	if (command?.startsWith('quorum certs renew')) {
		return { kind: 'renew-nodes', words: command.split(' ').map(word => word.replaceAll("'", '')) };
	}
	const repair = findRepair(steps);
	return repair && { kind: 'repair', ...repair };
}

/** Whether the fix changes a host, which takes SSH or a run on that host. */
export function needsHosts(fix: Fix): boolean {
	return fix.kind === 'renew-nodes' || (fix.kind === 'changes' && fix.changes.some(change => 'host' in change));
}
