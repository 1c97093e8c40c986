import { access } from 'node:fs/promises';
import { Command } from 'commander';
import type { Host, Run } from '../app/diagnose.ts';
import { render } from '../app/render.ts';
import type { ReadRun } from '../app/runs/replay.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { replaceFile } from '../base/node/write-file.ts';
import { toEarlyText } from '../report/text.ts';
import { exitOfDiagnosis } from './exit-code.ts';
import { withFlags, type Flags } from './flags.ts';
import { notify, print } from './print.ts';
import { version } from './product.ts';
import { chooseSource, type Source, type SourceRun } from './sources.ts';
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
	const host = { ...terminalHost(), showEarly: showsEarly ? printEarly : undefined };
	const run = await uninterrupted(host, () => runOnce(source, flags, host));
	await print(render(run, flags.format, version, { details: flags.details ?? false }), flags.output);
	await keep(run, flags);
	const { code, reason } = exitOfDiagnosis(run, source.isLive, flags.failOn);
	if (reason !== undefined) {
		notify(reason);
	}
	return code;
}

/** On stderr, so that stdout has only the complete report. */
async function printEarly({ report }: Run): Promise<void> {
	notify(...toEarlyText(report).split('\n'));
}

/** One diagnosis, its findings placed in the configuration files of the cluster. */
export async function runOnce(source: Source, flags: Flags, host: Host): Promise<SourceRun> {
	const workspace = await workspaceOf(flags, source, host.signal);
	const { showEarly: show } = host;
	const showEarly = show && (async (run: Run) => show({ ...run, report: await workspace.place(run) }));
	const learned = await source.run(workspace.specs, { ...host, showEarly }, workspace.ownFiles);
	return { ...learned, report: await workspace.place(learned) };
}

async function keep(run: ReadRun, { record: path, anonymize = false }: Flags): Promise<void> {
	if (path !== undefined) {
		const { record } = await import('../app/runs/record.ts');
		const text = record(run, { quorum: version, skipVerify: run.skipVerify, anonymize });
		await replaceFile(path, text, { isPrivate: true });
	}
}

/** Imported only if there are files to read, because it loads the YAML library. */
async function workspaceOf(
	{ manifests, workload }: Flags,
	{ isLive, isOfHosts, isOfStatefulSet }: Source,
	signal: AbortSignal,
) {
	const isOther = manifests.length > 0 || !isLive || (isOfHosts ?? isOfStatefulSet ?? false) || workload !== undefined;
	const paths = isOther ? manifests : await ownManifests();
	if (paths.length === 0) {
		return { specs: [], ownFiles: undefined, place: async ({ report }: Run) => report };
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
