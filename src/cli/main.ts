import { inOneRun } from '../net/route/one-run.ts';
import { capiCommand } from './capi-command.ts';
import { collectCommand } from './collect-command.ts';
import { completionCommand } from './completion-command.ts';
import { diagnoseCommand } from './diagnose-command.ts';
import { eventsCommand } from './events-command.ts';
import { exportCommand } from './export-command.ts';
import { historyCommand } from './history-command.ts';
import { inspectCommand } from './inspect-command.ts';
import { lintCommand } from './lint-command.ts';
import { liveStatsCommand } from './live-stats-command.ts';
import { withLoginOptions } from './login/login-options.ts';
import { logsCommand } from './logs-command.ts';
import { mcpCommand } from './mcp-command.ts';
import { operationCommands } from './operations/index.ts';
import { serveCommand } from './serve-command.ts';
import { undeleteCommand } from './undelete-command.ts';
import { runProgram, type MakeCommand } from './program.ts';
import { upgradeCheckCommand } from './upgrade/upgrade-check-command.ts';
import { watchCommand } from './watch-command.ts';

export const allCommands = [
	diagnoseCommand,
	watchCommand,
	collectCommand,
	eventsCommand,
	logsCommand,
	capiCommand,
	lintCommand,
	upgradeCheckCommand,
	inspectCommand,
	serveCommand,
	undeleteCommand,
	historyCommand,
	liveStatsCommand,
	exportCommand,
	mcpCommand,
	...operationCommands,
	completionCommand,
].map(
	(make): MakeCommand =>
		exit =>
			withLoginOptions(make(exit)),
);

/** These run until they are stopped, so each of their diagnoses logs in by itself. */
const lasting: readonly (string | undefined)[] = ['watch', 'mcp', 'serve'];

export function run(args: readonly string[]): Promise<number> {
	const start = (): Promise<number> => runProgram(args, allCommands);
	return lasting.includes(args[0]) ? start() : inOneRun(start);
}
