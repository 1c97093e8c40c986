import { access } from 'node:fs/promises';
import { Command } from 'commander';
import type { ClusterFiles } from '../app/cluster-files.ts';
import type { Host, Run } from '../app/diagnosis.ts';
import { render } from '../app/render.ts';
import type { ReadRun } from '../app/runs/replay.ts';
import { diagnose, type SourceRun } from '../app/sources/diagnose.ts';
import type { DiagnosisSource } from '../app/sources/source.ts';
import type { Baseline } from '../app/states/state-options.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { memoize } from '../base/memoize.ts';
import { replaceFile } from '../base/node/write-file.ts';
import type { Report } from '../engine/report.ts';
import { toEarlyText } from '../report/text.ts';
import { chooseSource, type ChosenSource } from './choose-source.ts';
import { exitOfDiagnosis } from './exit-code.ts';
import { withFlags, type Flags } from './flags.ts';
import { userOfTerminal } from './kubernetes-flags.ts';
import { fixCommandFor, putBackCommandFor } from './operations/fix-hint.ts';
import { notify, print } from './print.ts';
import { version } from './product.ts';
import { readOptions, readSource } from './sources.ts';
import { terminalHost, uninterrupted } from './terminal.ts';

export function diagnoseCommand(exit: (code: number) => void): Command {
	const command = new Command('diagnose').description(
		t('Diagnose a node, a Kubernetes control plane or an etcd cluster, and print a report'),
	);
	return withFlags(command).action(async (flags: Flags) => {
		const isTyped = (option: keyof Flags) => command.getOptionValueSource(option) === 'cli';
		exit(await diagnoseFromTerminal(flags, isTyped));
	});
}

async function diagnoseFromTerminal(flags: Flags, isTyped: (option: keyof Flags) => boolean): Promise<number> {
	if (flags.anonymize && flags.record === undefined) {
		throw new ExpectedError(t('--anonymize requires --record FILE.'));
	}
	const source = await chooseSource(flags, isTyped);
	// A program that reads another format gets only that.
	const showsEarly = flags.format === 'text' || process.stderr.isTTY;
	let early: Report | undefined;
	// On stderr, so that stdout has only the complete report.
	const printEarly = async ({ report }: Run): Promise<void> => {
		// In a log, the preliminary report of a healthy cluster would only repeat the complete one.
		if (process.stderr.isTTY || report.causes?.length) {
			early = report;
			notify(...toEarlyText(report).split('\n'));
		}
	};
	const host = { ...terminalHost(), showEarly: showsEarly ? printEarly : undefined };
	const run = await uninterrupted(host, () => runOnce(source, host));
	// Only on one screen can the report refer to the steps above it.
	const isOneScreen = process.stdout.isTTY && process.stderr.isTTY && flags.output === undefined;
	const look = {
		details: flags.details ?? false,
		shownEarly: isOneScreen ? early : undefined,
		fixCommand: fixCommandFor(source),
		putBackCommand: putBackCommandFor(source, run),
	};
	await print(render(run, flags.format, version, look), flags.output);
	await keep(run, flags);
	const { code, reason } = exitOfDiagnosis(run, source.isLive, flags.failOn);
	if (reason !== undefined) {
		notify(reason);
	}
	return code;
}

/** One diagnosis, its findings placed in the configuration files of the cluster. */
export async function runOnce(chosen: ChosenSource, host: Host, source?: DiagnosisSource): Promise<SourceRun> {
	const files = await openFiles(chosen, host.signal);
	const place = async <R extends Run>(run: R): Promise<R> => (files ? { ...run, report: await files.place(run) } : run);
	const { showEarly: show } = host;
	const showEarly = show && (async (run: Run) => show(await place(run)));
	const options = { ...readOptions(chosen), files, baseline: await openBaseline(chosen, host) };
	return place(
		await diagnose(source ?? (await readSource(chosen)), options, { ...host, ...userOfTerminal, showEarly }),
	);
}

/** Read once, also if a command diagnoses again and again. */
const openBaseline = memoize(async ({ flags }: ChosenSource, host: Host): Promise<Baseline | undefined> => {
	if (flags.baseline === undefined) {
		return undefined;
	}
	const { readBaseline } = await import('../app/states/baseline.ts');
	return readBaseline(flags.baseline, host, flags.encryptionProviderConfig);
});

async function keep(run: ReadRun, { record: path, anonymize = false }: Flags): Promise<void> {
	if (path !== undefined) {
		const { record } = await import('../app/runs/record.ts');
		const text = record(run, { quorum: version, skipVerify: run.skipVerify, anonymize });
		await replaceFile(path, text, { isPrivate: true });
	}
}

/** Imported only if there are files to read, because it loads the YAML library. */
async function openFiles({ kind, flags }: ChosenSource, signal: AbortSignal): Promise<ClusterFiles | undefined> {
	const { manifests, workload } = flags;
	// Nodes bring their own files, and no file of this machine configures a StatefulSet or a workload cluster.
	const canRunHere = kind === 'endpoints' || (kind === 'kubernetes' && workload === undefined);
	const isOther = manifests.length > 0 || !canRunHere;
	const paths = isOther ? manifests : await ownManifests();
	if (paths.length === 0) {
		return undefined;
	}
	const { openClusterFiles } = await import('../app/cluster-files.ts');
	return openClusterFiles(paths, isOther, signal, isOther ? paths : ['/etc/kubernetes']);
}

/** kubeadm's manifests and certificates, if this machine is a control-plane node. */
async function ownManifests(): Promise<readonly string[]> {
	const paths = ['/etc/kubernetes/manifests', '/etc/kubernetes/pki'];
	const found = await Promise.allSettled(paths.map(path => access(path)));
	return found.every(({ status }) => status === 'fulfilled') ? paths : [];
}
