import type { Run } from '../../app/diagnosis.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { findFix, needsHosts, type Fix } from '../../model/changes/find-fix.ts';
import { listGuesses, type Guess } from '../../model/states/suspect-change.ts';
import type { CauseOptions } from '../../report/cause-text.ts';
import type { ChosenSource } from '../choose-source.ts';
import { sudoOptions } from '../login/login-options.ts';
import { resumedOptions } from './resumed-options.ts';

/** The command that fixes a cause with the access of this diagnosis. Undefined for a source that `quorum fix` does not take. */
export function fixCommandFor(source: ChosenSource): CauseOptions['fixCommand'] {
	const { kind } = source;
	if (!canFix(source)) {
		return undefined;
	}
	return ({ steps }) => {
		const fix = findFix(steps);
		return fix && !isByHand(fix) && (kind === 'nodes' || !needsHosts(fix)) ? fixCommandOf(source) : undefined;
	};
}

/** The plan for the certificates of one member only checks what the user has done. */
function isByHand(fix: Fix): boolean {
	return fix.kind === 'repair' && fix.repair === 'renew';
}

function canFix({ kind, flags }: ChosenSource): boolean {
	return ['nodes', 'kubernetes', 'endpoints'].includes(kind) && flags.workload === undefined;
}

/** The command that offers to put a change back. Undefined if there is none to offer. */
export function putBackCommandFor(source: ChosenSource, run: Pick<Run, 'changes'>): string | undefined {
	const isPossible = ({ putBack }: Guess): boolean =>
		source.kind === 'nodes' || !needsHosts({ kind: 'changes', changes: putBack.changes });
	return canFix(source) && listGuesses(run).some(isPossible) ? fixCommandOf(source) : undefined;
}

export function fixCommandOf({ kind, flags }: ChosenSource, consent: readonly string[] = []): string {
	const { cluster: _cluster, route, ssh, hosts, sshConfig, baseline, keepRuns, ...connection } = flags;
	const ofNodes = [
		...(ssh ? ['--ssh', ...ssh] : hosts === undefined ? ['--local'] : ['--hosts', hosts]),
		...(sshConfig === undefined ? [] : ['--ssh-config', sshConfig]),
		...sudoOptions(flags),
	];
	const ofCluster = [
		...resumedOptions(connection),
		...(flags.discover ? ['--discover'] : []),
		...(route === 'exec' || route === 'direct' ? ['--route', route] : []),
	];
	const earlier = [
		...(baseline === undefined ? [] : ['--baseline', baseline]),
		...(keepRuns === 0 ? ['--keep-runs', '0'] : []),
	];
	return localCommand([
		'quorum',
		'fix',
		...(kind === 'nodes' ? ofNodes : ofCluster),
		...earlier,
		'--unlock',
		...consent,
	]);
}
