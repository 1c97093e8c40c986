import { stateFolder } from '../../../base/node/state-folder.ts';
import { canResume } from '../../journal.ts';
import type { Plan } from '../../plan.ts';
import type { RolloutRequest } from '../../rollout/request.ts';
import { demandNoTimer } from '../changes/hosts/unconfirmed.ts';
import type { NodeLogin } from '../changes/node-login.ts';
import { findJournal } from '../journals.ts';
import { hasSameFiles } from './copy-files.ts';

/** The plan whose timer runs on a node, if it is a rollout of the same files that can be resumed. Throws for any other one. */
export async function findInterrupted(
	logins: readonly NodeLogin[],
	request: RolloutRequest,
): Promise<Plan | undefined> {
	const [id, other] = new Set(logins.flatMap(({ machine }) => machine.state.timers ?? []).map(({ planId }) => planId));
	const journal = id !== undefined && other === undefined ? await findJournal(stateFolder(), id) : undefined;
	if (journal && canResume(journal) && (await hasSameFiles(request, journal.plan))) {
		return journal.plan;
	}
	logins.forEach(({ machine }) => demandNoTimer(machine));
	return undefined;
}
