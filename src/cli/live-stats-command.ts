import { Command, InvalidArgumentError, Option } from 'commander';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { withConnectionFlags, type ConnectionFlags } from './flags.ts';
import { terminalHost } from './terminal.ts';
import { notify, print, showStatus } from './print.ts';

interface LiveStatsFlags extends ConnectionFlags {
	readonly limit: number;
	readonly format: 'text' | 'json';
}

const defaultTop = 10;

export function liveStatsCommand(exit: (code: number) => void): Command {
	const command = new Command('live-stats').description(
		t('Count the keys of a running member by resource and namespace (lists all keys, without values)'),
	);
	return withConnectionFlags(command)
		.option('--limit <number>', t('number of most frequently written keys to show'), count, defaultTop)
		.addOption(
			new Option('--format <format>', t('output format; json prints one object per line'))
				.choices(['text', 'json'])
				.default('text'),
		)
		.action(async (flags: LiveStatsFlags) => {
			await printStatistics(flags);
			exit(0);
		});
}

async function printStatistics({ limit, format, ...flags }: LiveStatsFlags): Promise<void> {
	const [{ liveStatistics, liveColumns }, { headText, jsonLine, rowText }, { enterOf }] = await Promise.all([
		import('../keys/live-statistics.ts'),
		import('../storage/inspect/inspect-text.ts'),
		import('./enter.ts'),
	]);
	const host = terminalHost();
	const { connection, secrets } = await enterOf(flags);
	notify(`! ${t('This lists all keys of a member, page by page. It adds noticeable load to a large cluster.')}`);
	const onKeys = (keys: number) => showStatus(t('{0} {0|key|keys}', keys));
	try {
		const rows = await liveStatistics(connection, secrets, { timeoutMs: flags.timeout, limit, onKeys }, host.signal);
		const columns = liveColumns();
		const text =
			format === 'json' ? rows.map(jsonLine) : [headText(columns), ...rows.map(row => rowText(columns, row))];
		await print(text.join(''));
	} catch (error) {
		throw host.signal.aborted ? new ExpectedError(t('Stopped.')) : error;
	} finally {
		host.done();
	}
}

function count(text: string): number {
	const value = Number(text);
	if (!Number.isSafeInteger(value) || value < 0) {
		throw new InvalidArgumentError(t('The value must be 0 or a positive integer.'));
	}
	return value;
}
