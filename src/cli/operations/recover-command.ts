import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { t } from '../../base/localize.ts';
import type { Survey } from '../../operations/run/recover/recover.ts';
import { withConnectionFlags } from '../flags.ts';
import { withOperationFlags } from './flags.ts';
import { operateOnHosts, resumeWith } from './operate.ts';
import { hostsOptions, openHosts, surveyHosts, withHosts, type HostsFlags, type OpenedHosts } from './survey-hosts.ts';
import { print, printLines } from '../print.ts';

const methods = ['start', 'force-new-cluster', 'restore-snapshot'] as const;

interface RecoverFlags extends HostsFlags {
	readonly way?: (typeof methods)[number];
	readonly snapshot?: string;
	readonly format?: 'text' | 'json';
}

export function recoverCommand(exit: (code: number) => void): Command {
	const command = new Command('recover').description(t('Recover a cluster that has lost quorum'));
	withConnectionFlags(withHosts(command.command('assess')))
		.description(t('Inspect the hosts and their data, rank them and list the recovery options (read-only)'))
		.addOption(new Option('--format <format>', t('output format')).choices(['text', 'json']).default('text'))
		.action(async (flags: RecoverFlags) => exit(await printSurvey(flags, await surveyHosts(await open(flags)))));
	withOperationFlags(withHosts(command.command('run')))
		.description(t('Show the recommended recovery plan, or the one selected with --way, and run it step by step'))
		.addOption(new Option('--way <way>', t('recovery method to use instead of the recommended one')).choices(methods))
		.option('--snapshot <file>', t('file to restore: a snapshot, or the database of a member'))
		.action(async (flags: RecoverFlags) => exit(await recover(flags)));
	return command;
}

async function open(flags: RecoverFlags): Promise<OpenedHosts> {
	return openHosts(flags, (await import('../../procedures/recover.ts')).recover);
}

/** 0 if nothing is unknown, otherwise 1. */
async function printSurvey(flags: RecoverFlags, seen: Survey): Promise<number> {
	const { assessments, decision, snapshots, foreignSnapshots } = seen;
	if (flags.format === 'json') {
		const { surveyJson } = await import('../../operations/run/recover/survey-json.ts');
		const shown = { assessments, decision, snapshots, foreignSnapshots };
		await print(surveyJson(shown));
	} else {
		const { surveyText } = await import('../../operations/recovery/survey-text.ts');
		const { adviceWithQuorum, whyWithoutRecovery } = await import('../../operations/run/recover/recover.ts');
		const refusal = whyWithoutRecovery(seen);
		await print(
			surveyText(
				assessments,
				refusal ? { ...decision, ways: [], withheld: undefined } : decision,
				snapshots,
				foreignSnapshots,
			),
		);
		await printLines(refusal ? [refusal] : adviceWithQuorum(seen, resumeWith(flags)));
	}
	return decision.unknown.length === 0 ? 0 : 1;
}

async function recover(flags: RecoverFlags): Promise<number> {
	const { demandRecovery, planOf } = await import('../../operations/run/recover/recover.ts');
	const { isRecovery } = await import('../../operations/recovery/decide.ts');
	const { way: kind, snapshot } = flags;
	const choice = { ...(kind && { kind }), ...(snapshot !== undefined && { snapshot }) };
	const createdBy = [
		...['recover', 'run', ...hostsOptions(flags)],
		...(kind ? ['--way', kind] : []),
		...(snapshot === undefined ? [] : ['--snapshot', resolve(snapshot)]),
	];
	const opened = await open(flags);
	for (let isStopped = false; ; isStopped = true) {
		const seen = await surveyHosts(opened);
		const [first] = seen.decision.ways;
		if (isStopped && first && !isRecovery(first)) {
			// The other members have quorum: lists what was written to the new cluster.
			return printSurvey(flags, seen);
		}
		demandRecovery(seen, kind, resumeWith(flags));
		const plan = await planOf(seen, choice, new AbortController().signal);
		const code = await operateOnHosts(flags, { ...plan, createdBy }, opened.entered, opened.file);
		// Only a stopped cluster shows which data will be lost.
		if (code !== 0 || flags.dryRun || first?.kind !== 'stop-new-cluster') {
			return code;
		}
	}
}
