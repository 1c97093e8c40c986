import { Command, Option } from 'commander';
import type { ReadRun } from '../app/runs/replay.ts';
import type { SourceRun } from '../app/sources/diagnose.ts';
import { BackOff } from '../base/back-off.ts';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
import { sleep } from '../base/node/wait.ts';
import { ChangeLog } from '../report/change-log.ts';
import { failedToPrometheus, toPrometheus } from '../report/prometheus.ts';
import { toText } from '../report/text.ts';
import { runOnce } from './diagnose-command.ts';
import { whyUnreached } from './exit-code.ts';
import { timeout, withDiagnosisFlags, type Flags } from './flags.ts';
import { isReaderGone, notify, print, showStatus, write } from './print.ts';
import { chooseSource, type ChosenSource } from './choose-source.ts';
import { terminalHost } from './terminal.ts';

interface WatchFlags extends Omit<Flags, 'format'> {
	readonly interval: number;
	readonly format: 'text' | 'prometheus';
}

export function watchCommand(exit: (code: number) => void): Command {
	const command = new Command('watch').description(t('Repeat a diagnosis and print only what changes'));
	return withDiagnosisFlags(command)
		.addOption(
			new Option('--interval <duration>', t('pause between two diagnoses; longer while no member responds'))
				.argParser(timeout)
				.default(60_000, '1m'),
		)
		.addOption(
			new Option('--format <format>', t('prometheus: replace --output with the metrics of each diagnosis'))
				.choices(['text', 'prometheus'])
				.default('text'),
		)
		.option('--output <file>', t('file for the textfile collector of node_exporter, such as quorum.prom'))
		.action(async (flags: WatchFlags) => {
			await watchFromTerminal(flags, option => command.getOptionValueSource(option) === 'cli');
			exit(0);
		});
}

/** Output of the results. */
interface Display {
	show(run: ReadRun): Promise<void>;
	/** Reports that a diagnosis could not run. */
	fail(reason: string): Promise<void>;
	end?(): Promise<void>;
}

async function watchFromTerminal(given: WatchFlags, isTyped: (option: keyof Flags) => boolean): Promise<void> {
	const display = displayOf(given);
	const flags: Flags = { ...given, import: [], format: 'text' };
	try {
		await repeat(given.interval, display, await chooseSource(flags, isTyped));
	} catch (error) {
		if (!isReaderGone(error)) {
			throw error;
		}
	} finally {
		await display.end?.();
	}
}

/** Repeats until SIGINT or SIGTERM. An error in the first diagnosis ends the command, because an option can be wrong. */
async function repeat(intervalMs: number, display: Display, source: ChosenSource): Promise<void> {
	const host = terminalHost(['SIGINT', 'SIGTERM']);
	const backOff = new BackOff();
	for (let isFirst = true; !host.signal.aborted; isFirst = false) {
		const result = await runOnce(source, host)
			.then(orFailure)
			.catch((error: unknown) => {
				if (!host.signal.aborted && (isFirst || !(error instanceof ExpectedError))) {
					throw error;
				}
				return messageOf(error);
			});
		showStatus('');
		if (host.signal.aborted) {
			// No report: members that did not respond yet would be shown as unreachable.
			return;
		}
		await (typeof result === 'string' ? display.fail(result) : display.show(result));
		const isAnswered = typeof result !== 'string' && whyUnreached(result) === undefined;
		await sleep(Math.max(intervalMs, backOff.pauseAfter(isAnswered ? Infinity : 0)), host.signal);
	}
}

/** Without the API server, all earlier findings would look resolved. */
function orFailure(run: SourceRun): SourceRun {
	if (run.failure) {
		throw run.failure;
	}
	return run;
}

function displayOf({ format, output, connection = '' }: WatchFlags): Display {
	if ((format === 'prometheus') !== (output !== undefined)) {
		throw new ExpectedError(t('--format prometheus and --output FILE require each other.'));
	}
	return output === undefined ? changesOnTerminal() : textfile(output, connection);
}

function changesOnTerminal(): Display {
	let log: ChangeLog | undefined;
	let failure = '';
	return {
		async show({ report }) {
			const changes = log ? log.next(report) : toText(report);
			log ??= new ChangeLog(report);
			const isBack = changes === '' && failure !== '';
			failure = '';
			await write(isBack ? `${t('The cluster can be checked again. Nothing has changed.')}\n` : changes);
		},
		async fail(reason) {
			if (reason !== failure) {
				failure = reason;
				await write(`${escapeLine(t('Could not check: {0}', reason))}\n`);
			}
		},
	};
}

/** Writes a metrics file. If a diagnosis fails, old findings are removed, because they could look healthy. */
function textfile(path: string, connection: string): Display {
	let cluster = connection;
	const fail = () => print(failedToPrometheus(cluster), path);
	return {
		async show({ report }) {
			cluster = report.cluster.name || report.cluster.id || cluster;
			// A cluster that does not respond has no ID, but its name must stay the same.
			await print(toPrometheus({ report: { ...report, cluster: { ...report.cluster, name: cluster } } }), path);
		},
		async fail(reason) {
			notify(t('Could not check: {0}', reason));
			await fail();
		},
		end: fail,
	};
}
