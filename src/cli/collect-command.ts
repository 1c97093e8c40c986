import { Command } from 'commander';
import { record } from '../app/runs/record.ts';
import { formatBytes } from '../base/bytes.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { replaceFile } from '../base/node/write-file.ts';
import { localCommand } from '../base/shell/local-command.ts';
import type { Report } from '../engine/diagnose.ts';
import { explain } from '../engine/explain.ts';
import { headlineOf } from '../report/headline.ts';
import { runOnce } from './diagnose-command.ts';
import { whyUnreached } from './exit-code.ts';
import { appendOption, withDiagnosisFlags, type Flags } from './flags.ts';
import { notify, printLines } from './print.ts';
import { version } from './product.ts';
import { chooseSource } from './choose-source.ts';
import { terminalHost, uninterrupted } from './terminal.ts';

type CollectFlags = Omit<Flags, 'logs'> & { readonly logs: readonly string[] };

export function collectCommand(exit: (code: number) => void): Command {
	const command = new Command('collect').description(
		t('Save everything that a diagnosis reads, with events and logs, redacted, in one file for support'),
	);
	return withDiagnosisFlags(command)
		.argument('[file]', t('file to create (default: a new file in the current folder)'))
		.option('--logs <path>', t('log of a member, or a folder with logs; can be repeated'), appendOption, [])
		.option('--anonymize', t('also remove names and addresses, Kubernetes objects and logs'))
		.action(async (file: string | undefined, flags: CollectFlags) => {
			exit(await collectFromTerminal(file, flags, option => command.getOptionValueSource(option) === 'cli'));
		});
}

async function collectFromTerminal(
	file: string | undefined,
	given: CollectFlags,
	isTyped: (option: keyof Flags) => boolean,
): Promise<number> {
	if (file === undefined && given.ssh?.some(host => host.endsWith('.json'))) {
		throw new ExpectedError(t('Put the file before --ssh, which takes all words that follow it.'));
	}
	const flags: Flags = { ...given, import: [], format: 'text' };
	const source = await chooseSource(flags, isTyped);
	const host = terminalHost();
	const { logTailsOf } = await import('../saved/node/log-tails.ts');
	const [run, logTails] = await uninterrupted(host, () =>
		Promise.all([runOnce(source, host), logTailsOf(given.logs, host.signal)]),
	);
	const { report, collected, skipVerify } = run;
	const facts = { ...collected.facts, ...(logTails.length > 0 && { logTails }) };
	const options = { quorum: version, skipVerify, anonymize: flags.anonymize ?? false };
	const text = record({ report, collected: { ...collected, facts } }, options);
	const path = file ?? nameFor(report);
	await replaceFile(path, text, { isPrivate: true });
	await printLines([
		headlineOf(explain(report)) ?? t('The state of the cluster is not known.'),
		t('Saved {0} ({1}). VS Code shows it as a timeline.', path, formatBytes(Buffer.byteLength(text))),
		t('To check it again: {0}', localCommand(['quorum', 'diagnose', '--replay', path])),
	]);
	const unreached = whyUnreached(run);
	if (unreached !== undefined) {
		notify(unreached);
		return 2;
	}
	return 0;
}

function nameFor({ cluster, takenAt }: Report): string {
	const name = (cluster.name || cluster.id || 'etcd').replace(/[^\w.-]+/g, '_');
	return `${name}-${new Date(takenAt).toISOString().replace(/:|\..*$/g, '')}.recording.json`;
}
