import { dirname, join } from 'node:path';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readText, readTextIfExists } from '../../base/node/read-file.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { isNodeHere } from '../../host/node/read-state.ts';
import type { ChangeTarget } from '../../operations/changes/request.ts';
import { hostSecretsOf } from '../../operations/changes/route.ts';
import { canUndo } from '../../operations/changes/undo-plan.ts';
import type { Plan } from '../../operations/plan.ts';
import { describeNoChange, type RolloutRequest } from '../../operations/rollout/request.ts';
import { maxFileBytes } from '../../operations/run/changes/node-file.ts';
import { findJournal } from '../../operations/run/journals.ts';
import { planRollout } from '../../operations/run/rollout/plan-rollout.ts';
import type { Flags } from '../flags.ts';
import { readNodeChoice } from '../node-choice.ts';
import { notify, printLines } from '../print.ts';
import { terminalHost, uninterrupted } from '../terminal.ts';
import type { OperationFlags } from './flags.ts';
import { operateOnHosts, resume, undoChanges } from './operate.ts';

export type ApplyFlags = OperationFlags & Pick<Flags, 'ssh' | 'hosts' | 'sshConfig'>;

/** Returns the exit code. */
export async function applyFile(path: string, flags: ApplyFlags): Promise<number> {
	const limits = { maxBytes: maxFileBytes };
	const request: RolloutRequest = {
		name: path,
		text: await readText(path, limits),
		// Through a link, a repository could send any file of the user to the nodes.
		readBeside: name => readTextIfExists(join(dirname(path), name), { ...limits, within: dirname(path) }),
	};
	const target = await chooseTarget(flags);
	const terminal = terminalHost();
	notify(t('Comparing {0} with the cluster.', path));
	const rollout = await uninterrupted(terminal, () => planRollout(request, target, terminal.signal));
	const { plan, isResumed } = rollout;
	if (!plan) {
		await printLines(describeNoChange(rollout));
		return rollout.isIncomplete ? 1 : 0;
	}
	if (rollout.lowersSecurity && flags.yes && !flags.dryRun) {
		throw refuseUnattended(path, plan, flags);
	}
	if (isResumed) {
		notify(t('Plan {0} was interrupted while it rolled out this file. Resuming it.', plan.id));
	}
	const entered = { connection: { name: '', endpoints: [] }, secrets: {} };
	const code =
		isResumed && !flags.dryRun
			? await resume(flags, plan.id)
			: await operateOnHosts(flags, plan, entered, { secrets: hostSecretsOf(target) });
	if (code === 1 && process.stdin.isTTY && !flags.yes) {
		await offerWayBack(plan, flags);
	}
	return code;
}

function refuseUnattended(
	path: string,
	{ warnings = [] }: Plan,
	{ ssh, hosts, sshConfig, timeout }: ApplyFlags,
): ExpectedError {
	const command = localCommand([
		...['quorum', 'apply', path, '--unlock', '--timeout', `${timeout}ms`],
		...(sshConfig === undefined ? [] : ['--ssh-config', sshConfig]),
		...(hosts === undefined ? [] : ['--hosts', hosts]),
		...(ssh === undefined ? [] : ['--ssh', ...ssh]),
	]);
	const lines = [
		t('--yes does not approve a rollout with a new security warning. No changes were made.'),
		...warnings.map(warning => `! ${warning}`),
		t('To review and approve it, run this in a terminal: {0}', command),
	];
	return new ExpectedError(lines.join('\n'));
}

async function chooseTarget(flags: ApplyFlags): Promise<ChangeTarget> {
	const nodes = await readNodeChoice(flags);
	if (nodes.kind === 'local' && flags.sshConfig !== undefined) {
		throw new ExpectedError(t('--ssh-config requires --ssh or --hosts.'));
	}
	if (nodes.kind === 'local' && !(await isNodeHere())) {
		throw new ExpectedError(t('Name the nodes of the cluster with --ssh HOST… or --hosts FILE.'));
	}
	return { name: '', isProduction: false, nodes, timeoutMs: flags.timeout };
}

/** It shows its own plan, and asks. */
async function offerWayBack({ id }: Plan, flags: ApplyFlags): Promise<void> {
	const journal = await findJournal(stateFolder(), id);
	if (journal && canUndo(journal)) {
		await printLines(['']);
		await undoChanges(flags, id);
	}
}
