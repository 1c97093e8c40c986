import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { SnapshotOrigin } from '../../storage/analysis/snapshot-record.ts';
import type { Step } from '../plan.ts';
import { copyMs } from './step-parts.ts';

/** Saves a verified snapshot of the cluster that a restore replaces, so that the restore can be undone. */
export function savePresentSteps(endpoint: string, path: string, about: SnapshotOrigin): Step[] {
	const repeatable = { canRepeat: true, timeoutMs: copyMs };
	return [
		{
			...repeatable,
			id: 'save-present',
			title: t('Save the database of {0}', about.member),
			action: { kind: 'etcd', endpoint, memberId: about.memberId, call: { name: 'snapshot', path } },
			command: shellCommand(['etcdctl', `--endpoints=${endpoint}`, 'snapshot', 'save', path]),
			doneWhen: { kind: 'file', question: 'snapshot-saved', path },
		},
		{
			...repeatable,
			id: 'verify-present',
			title: t('Verify the snapshot and add it to the catalog'),
			action: { kind: 'file', operation: 'verify-snapshot', path, about },
			command: shellCommand(['quorum', 'inspect', path, 'check']),
			postcheck: { kind: 'file', question: 'snapshot-verified', path },
		},
	];
}
