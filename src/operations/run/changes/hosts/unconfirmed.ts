import { ExpectedError } from '../../../../base/errors.ts';
import { forFrontEnd } from '../../../../base/front-end.ts';
import { t } from '../../../../base/localize.ts';
import { localCommand } from '../../../../base/shell/local-command.ts';
import type { Machine } from '../../../../host/analysis/machine.ts';

/** A node puts back a change that its plan has not confirmed, and would do so behind the back of a new plan. */
export function demandNoTimer({ name, state }: Machine): void {
	const [timer] = state.timers ?? [];
	if (!timer) {
		return;
	}
	const advice = forFrontEnd({
		commandLine: t(
			'Wait until that plan has ended. If it was interrupted, run `quorum fix` on the machine that started it, or undo it there: {0}',
			localCommand(['quorum', 'plan', 'undo', timer.planId, '--unlock']),
		),
		editor: t('Undo that plan, or wait until the node has put the change back.'),
	});
	const fact = t('Plan {0} has changed {1}, and has not confirmed that yet.', timer.planId, name);
	throw new ExpectedError(`${fact} ${advice}`);
}
