import { ExpectedError } from '../../../base/errors.ts';
import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { localCommand } from '../../../base/shell/local-command.ts';
import { runScript } from '../../../host/node/ask-host.ts';
import { backupFolder } from '../../changes/hosts/node-action.ts';
import { canResume } from '../../journal.ts';
import type { Plan } from '../../plan.ts';
import type { RolloutRequest } from '../../rollout/request.ts';
import type { NodeLogin } from '../changes/node-login.ts';
import { findJournal } from '../journals.ts';
import { hasSameFiles } from './copy-files.ts';

/** Prints the name of each folder whose timer runs. After a reboot, only the file of a timer is left. */
const script = `for timer in "$1"*/timer.*; do
	[ -e "$timer" ] && printf '%s\\n' "$timer" | grep -qsaF -f - /proc/[0-9]*/cmdline && basename "\${timer%/*}"
done; :`;

/**
 * A node puts back a change that its plan has not confirmed, and would do so behind the back of a new plan. Returns that plan if
 * it is a rollout of the same files that can be resumed. Otherwise throws `ExpectedError`.
 */
export async function findInterrupted(
	logins: readonly NodeLogin[],
	request: RolloutRequest,
): Promise<Plan | undefined> {
	const found = await Promise.all(
		logins.map(async ({ shell, machine }) => {
			const folders = (await runScript(shell, script, [backupFolder({ planId: '' })])).match(/^[\w-]+/gm) ?? [];
			return folders.map(id => ({ id, host: machine.name }));
		}),
	);
	const [first, ...others] = found.flat();
	if (!first) {
		return undefined;
	}
	const { id, host } = first;
	const journal = others.every(other => other.id === id) ? await findJournal(stateFolder(), id) : undefined;
	if (journal && canResume(journal) && (await hasSameFiles(request, journal.plan))) {
		return journal.plan;
	}
	const advice = journal
		? forFrontEnd({
				commandLine: t(
					'Wait until the node has put the change back, or undo that plan: {0}',
					localCommand(['quorum', 'plan', 'undo', id, '--unlock']),
				),
				editor: t('Undo that plan, or wait until the node has put the change back.'),
			})
		: t('Wait until that plan has ended, or the node has put the change back.');
	const fact = t('Plan {0} has changed {1}, and has not confirmed that yet.', id, host);
	throw new ExpectedError(`${fact} ${advice}`);
}
