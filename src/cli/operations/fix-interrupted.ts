import { t } from '../../base/localize.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { planConfirmation } from '../../operations/changes/confirm-plan.ts';
import { hostSecretsOf } from '../../operations/changes/route.ts';
import { describeTrialStop } from '../../operations/changes/trial-stop.ts';
import { findJournal } from '../../operations/run/journals.ts';
import { runbook } from '../../operations/runbook.ts';
import { print, printLines } from '../print.ts';
import type { SourceRun } from '../sources.ts';
import type { FixFlags, FixSource } from './fix-source.ts';
import { executeFix, undoCommand } from './operate.ts';

/**
 * Confirms or puts back each change whose timer runs on a host, if its plan is from this machine. The lock of the cluster refuses
 * that while the plan is still running. Returns the lines for the summary.
 */
export async function confirmInterrupted(run: SourceRun, source: FixSource, flags: FixFlags): Promise<string[]> {
	const timers = machinesOf(run.collected.facts.hosts ?? []).flatMap(({ state }) => state.timers ?? []);
	const target = source.targetOf(run);
	const runner = { connection: { name: target.name, endpoints: [] }, secrets: {}, hostSecrets: hostSecretsOf(target) };
	const lines: string[] = [];
	for (const id of new Set(timers.map(({ planId }) => planId))) {
		const journal = await findJournal(stateFolder(), id);
		const plan = journal && planConfirmation(journal, Date.now());
		if (!plan) {
			continue;
		}
		if (flags.dryRun) {
			await print(`\n${runbook(plan)}`);
			continue;
		}
		await printLines(['']);
		// The plan can know the confirmed cluster by another ID.
		const consent = { ...flags, ...(flags.cluster !== undefined && { cluster: plan.cluster.id }) };
		const end = await executeFix(plan, runner, consent, false);
		if (end.outcome === 'completed') {
			lines.push(`- ${plan.title}`, `  ${t('To undo, run: {0}', undoCommand(id, flags))}`);
		} else if (end.outcome === 'put-back') {
			lines.push(`- ${t('{0}: stopped', plan.title)}`, ...describeTrialStop(end).map(line => `  ${line}`));
		}
	}
	return lines;
}
