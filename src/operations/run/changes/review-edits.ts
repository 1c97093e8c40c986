import type { Run } from '../../../app/diagnosis.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { askHost, forPlan } from '../../../host/node/ask-host.ts';
import type { HostShell } from '../../../host/node/shell.ts';
import { readNode, type NodeSetup } from '../../../host/state/node.ts';
import { addStoredMembers } from '../../../host/state/stored-members.ts';
import { findMachine, type EditedHost, type FileEdit } from '../../changes/edited-host.ts';
import { judgeEdits, type EditEffects } from '../../changes/effects/edit-effects.ts';
import { changesPodSettings } from '../../changes/hosts/member-effects.ts';
import { findFormerQuota, onlyRaisesQuota } from '../../changes/lasting-etcd.ts';
import { findLastingChange } from '../../changes/lasting-settings.ts';
import { lintEdit } from '../../changes/lint-edit.ts';

export interface EditReview {
	readonly effects: EditEffects;
	/** The host as the new texts set it up. It can contain secrets. */
	readonly setup: NodeSetup;
	/** The kubelet ends or replaces its pods with the new settings. */
	readonly replacesPods: boolean;
	/** etcd's old space quota, if the edits raise it. */
	readonly formerQuotaBytes?: number;
	readonly onlyRaisesQuota: boolean;
}

/** Reads the host as it would be after the edits. Throws `ExpectedError` for a fatal error, and for what the old files cannot undo. */
export async function reviewEdits(
	shell: HostShell,
	{ host, edits }: { readonly host: string; readonly edits: readonly FileEdit[] },
	run: Run,
): Promise<EditReview> {
	const machine = findMachine(host, run);
	const linted = edits.map(edit => lintEdit(edit, machine, run));
	const [before, after] = await Promise.all([
		readSetup(shell, new Map()),
		readSetup(shell, new Map(edits.map(edit => [edit.path, edit.after]))),
	]);
	const edited: EditedHost = { machine, edits, before, after };
	const effects = judgeEdits(edited, linted, run);
	const lasting = findLastingChange(edited, run);
	if (lasting !== undefined) {
		throw new ExpectedError(
			t('Quorum does not make this edit on {0}, because the old file could not undo it. {1}', host, lasting),
		);
	}
	const formerQuotaBytes = findFormerQuota(edited);
	return {
		effects,
		setup: after,
		replacesPods: changesPodSettings(before, after),
		onlyRaisesQuota: onlyRaisesQuota(edited),
		...(formerQuotaBytes !== undefined && { formerQuotaBytes }),
	};
}

function readSetup(shell: HostShell, texts: ReadonlyMap<string, string>): Promise<NodeSetup> {
	return askHost(shell, { ...forPlan, texts }, facts => {
		const setup = readNode(facts, facts.get('hostname')?.trim() ?? '', undefined);
		return { ...setup, ...addStoredMembers(facts, setup) };
	});
}
