import { Command } from 'commander';
import { t } from '../../base/localize.ts';
import { isFinished } from '../../operations/journal.ts';
import { clusterLabel } from '../../operations/plan.ts';
import { withApprovalFlags, withOperationFlags, type OperationFlags } from './flags.ts';
import { resume, undoChanges } from './operate.ts';
import { notify, print, printLines } from '../print.ts';

export function planCommand(exit: (code: number) => void): Command {
	const command = new Command('plan').description(t('Show, resume and undo plans that were run from this machine'));
	command
		.command('list')
		.description(t('List all approved plans and whether they are completed'))
		.action(async () => exit(await printPlans()));
	command
		.command('show <plan>')
		.description(t('Print the runbook and the progress of a plan'))
		.action(async (id: string) => exit(await printPlan(id)));
	withOperationFlags(command.command('resume <plan>'))
		.description(t('Resume an interrupted plan'))
		.option('--hosts <file>', t('path to hosts.json, if passwords are needed to connect to the hosts of the plan'))
		.action(async (id: string, flags: OperationFlags) => exit(await resume(flags, id)));
	withApprovalFlags(command.command('undo <plan>'))
		.description(t('Undo the changes that a plan made to hosts or objects'))
		.option('--hosts <file>', t('path to hosts.json, if passwords are needed to connect to the hosts of the plan'))
		.action(async (id: string, flags: OperationFlags) => exit(await undoChanges(flags, id)));
	return command;
}

async function printPlans(): Promise<number> {
	const { allJournals } = await import('../../operations/run/plans.ts');
	const unreadable: string[] = [];
	for (const journal of await allJournals(undefined, message => unreadable.push(message))) {
		const { id, title, cluster } = journal.plan;
		const standing = isFinished(journal) ? t('completed') : t('not completed');
		await printLines([[id, clusterLabel(cluster), title, standing].join('  ')]);
	}
	notify(...unreadable);
	return unreadable.length > 0 ? 2 : 0;
}

async function printPlan(id: string): Promise<number> {
	const { journalOf } = await import('../../operations/run/plans.ts');
	const { runbook } = await import('../../operations/runbook.ts');
	const journal = await journalOf(id);
	await print(runbook(journal.plan, journal));
	return isFinished(journal) ? 0 : 1;
}
