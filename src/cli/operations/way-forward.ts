import { ExpectedError } from '../../base/errors.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { OptionsRequired, type WayForward } from '../../operations/recovery/choices/options-required.ts';
import { resumedOptions } from './resumed-options.ts';
import type { HostsFlags } from './survey-hosts.ts';

/** One line for each way, with the full command. `createdBy` has the arguments without those for access and consent. */
export function describeWaysForward(
	ways: readonly WayForward[],
	createdBy: readonly string[],
	{ hosts: _, ...flags }: HostsFlags,
): string[] {
	return ways.map(({ condition, options, clusterId }) => {
		const consent = flags.cluster !== undefined && clusterId !== undefined ? { cluster: clusterId } : {};
		const rest = [...resumedOptions({ ...flags, ...consent }), ...(flags.dryRun ? ['--dry-run'] : [])];
		return `${condition} ${localCommand(['quorum', ...createdBy, ...options, ...rest])}`;
	});
}

/** Adds the commands that go on to a refusal. Any other error stays as it is. */
export function withWayForward(error: unknown, createdBy: readonly string[], flags: HostsFlags): unknown {
	return error instanceof OptionsRequired
		? new ExpectedError([error.message, ...describeWaysForward(error.waysForward, createdBy, flags)].join('\n'))
		: error;
}
