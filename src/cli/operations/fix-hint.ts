import { localCommand } from '../../base/shell/local-command.ts';
import { findFix, needsHosts } from '../../model/changes/find-fix.ts';
import type { CauseOptions } from '../../report/cause-text.ts';
import type { ChosenSource } from '../choose-source.ts';
import { resumedOptions } from './resumed-options.ts';

/** The command that fixes a cause with the access of this diagnosis. Undefined for a source that `quorum fix` does not take. */
export function fixCommandFor(source: ChosenSource): CauseOptions['fixCommand'] {
	const { kind, flags } = source;
	if (!['nodes', 'kubernetes', 'endpoints'].includes(kind) || flags.workload !== undefined) {
		return undefined;
	}
	return ({ steps }) => {
		const fix = findFix(steps);
		return fix && (kind === 'nodes' || !needsHosts(fix)) ? fixCommandOf(source) : undefined;
	};
}

export function fixCommandOf({ kind, flags }: ChosenSource, consent: readonly string[] = []): string {
	const { cluster: _cluster, route, ssh, hosts, sshConfig, ...connection } = flags;
	const ofNodes = [
		...(ssh ? ['--ssh', ...ssh] : hosts === undefined ? ['--local'] : ['--hosts', hosts]),
		...(sshConfig === undefined ? [] : ['--ssh-config', sshConfig]),
	];
	const ofCluster = [
		...resumedOptions(connection),
		...(flags.discover ? ['--discover'] : []),
		...(route === 'exec' || route === 'direct' ? ['--route', route] : []),
	];
	return localCommand(['quorum', 'fix', ...(kind === 'nodes' ? ofNodes : ofCluster), '--unlock', ...consent]);
}
