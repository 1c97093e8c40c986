import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { OptionsRequired, waysToChoose } from '../../operations/recovery/choices/options-required.ts';
import type { Survey } from '../../operations/run/recover/recover.ts';
import { withConnectionFlags } from '../flags.ts';
import { withOperationFlags } from './flags.ts';
import { operateOnHosts, resumeWith } from './operate.ts';
import { hostsOptions, openHosts, surveyHosts, withHosts, type HostsFlags, type OpenedHosts } from './survey-hosts.ts';
import { describeWaysForward, withWayForward } from './way-forward.ts';
import { notify, print, printLines } from '../print.ts';

const methods = ['start', 'force-new-cluster', 'restore-snapshot'] as const;

interface RecoverFlags extends HostsFlags {
	readonly way?: (typeof methods)[number];
	readonly snapshot?: string;
	readonly from?: string;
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
		.option('--from <host>', t('host whose data a new cluster starts from (default: the latest copy of the majority)'))
		.action(async (flags: RecoverFlags) => exit(await recover(flags)));
	return command;
}

async function open(flags: RecoverFlags): Promise<OpenedHosts> {
	const { withSourceHost } = await import('../../operations/recovery/hosts-file.ts');
	const opened = await openHosts(flags, (await import('../../procedures/recover.ts')).recover);
	return flags.from === undefined ? opened : { ...opened, file: withSourceHost(opened.file, flags.from) };
}

/** 0 if nothing is unknown and the copies agree, otherwise 1. */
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
		const forward = refusal ? [] : waysToChoose(decision);
		await printLines(describeWaysForward(forward, ['recover', 'run', ...hostsOptions(flags)], flags));
	}
	const hasConflict = decision.choice !== undefined || decision.ranking.some(({ rank }) => rank.conflicts);
	return decision.unknown.length === 0 && !hasConflict ? 0 : 1;
}

async function recover(flags: RecoverFlags): Promise<number> {
	const { way, snapshot, from } = flags;
	const createdBy = [
		...['recover', 'run', ...hostsOptions(flags)],
		...(way ? ['--way', way] : []),
		...(snapshot === undefined ? [] : ['--snapshot', resolve(snapshot)]),
		...(from === undefined ? [] : ['--from', from]),
	];
	if (from !== undefined && way !== undefined && way !== 'force-new-cluster') {
		throw new ExpectedError(t('--from works only with --way force-new-cluster.'));
	}
	try {
		return await runRecovery(flags, createdBy);
	} catch (error) {
		if (error instanceof OptionsRequired && error.isChoice) {
			const forced = ['recover', 'run', ...hostsOptions(flags), '--way', 'force-new-cluster'];
			notify(...error.message.split('\n'), ...describeWaysForward(error.waysForward, forced, flags));
			return 1;
		}
		throw withWayForward(error, createdBy, flags);
	}
}

async function runRecovery(flags: RecoverFlags, createdBy: readonly string[]): Promise<number> {
	const { demandRecovery, planOf } = await import('../../operations/run/recover/recover.ts');
	const { isRecovery } = await import('../../operations/recovery/decide.ts');
	const { way: kind, snapshot } = flags;
	const choice = { ...(kind && { kind }), ...(snapshot !== undefined && { snapshot }) };
	const opened = await open(flags);
	for (let isStopped = false; ; isStopped = true) {
		const seen = await surveyHosts(opened);
		const [first] = seen.decision.ways;
		if (isStopped && first && !isRecovery(first) && first.kind !== 'read-hosts' && first.kind !== 'choose-source') {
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
