import { t } from '../../../base/localize.ts';
import { machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { proposeOldLines } from '../../../host/changes/old-lines.ts';
import type { Change } from '../../../model/changes/change.ts';
import type { Facts } from '../../../model/facts.ts';
import { textOf } from '../../../model/kubernetes.ts';
import type { StateItem } from '../../../model/states/kept-state.ts';
import type { PutBack } from '../../../model/states/suspect-change.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';
import { listFieldDifferences } from '../field-differences.ts';
import type { Difference } from '../state-source.ts';
import { listFileFields } from './host-differences.ts';

/** The plan refuses what the old file could not undo, as it does for an edit by the user. */
export function proposeHostPutBack(
	{ before, after, node }: Difference,
	{ hosts = [] }: Partial<Facts>,
): PutBack | undefined {
	const machine = machinesOf(hosts).find(({ name }) => name === node);
	// Other installations write their files again.
	if (
		!before ||
		!after ||
		!machine ||
		machine.state.isSaved ||
		!['kubeadm', 'etcd'].includes(machine.state.distribution)
	) {
		return undefined;
	}
	const warning = t(
		'Someone may have made this change on purpose, for security. Putting it back removes that protection.',
	);
	if (after.name === 'kernel') {
		const changes = proposeKernelValues(before, after, machine);
		return changes.length > 0 ? { changes, warning } : undefined;
	}
	if (before.text !== after.text) {
		const [component] = after.components ?? [];
		const edits = proposeOldLines(before.text ?? '', after.text ?? '');
		const isGuarding = listFileFields(before, after).some(
			({ field, after: value = '' }) =>
				isSecuritySetting(field) ||
				value.includes('https:') ||
				/listen|bind|^(?:User|Group)$|securityContext/.test(field),
		);
		const change = { kind: 'edit-file', host: machine.name, path: after.name, origin: 'earlier-state' } as const;
		return component === undefined || edits.length === 0
			? undefined
			: { changes: [{ ...change, component, edits }], ...(isGuarding && { warning }) };
	}
	const [mode, present] = [before, after].map(({ content }) => textOf(content, 'mode'));
	const components = after.components ?? [];
	return mode === undefined || mode === present || components.length === 0
		? undefined
		: { changes: [{ kind: 'set-access', host: machine.name, components, path: after.name, mode }], warning };
}

/** Only those that `sysctl` can set. */
function proposeKernelValues(before: StateItem, after: StateItem, { name: host }: Machine): Change[] {
	return listFieldDifferences(before.content, after.content).flatMap(({ label: name, before: value, after: was }) =>
		/^(?:net|fs|vm)\./.test(name) && typeof value === 'string' && typeof was === 'string'
			? [{ kind: 'set-kernel-parameter', host, components: [], name, value, was } as const]
			: [],
	);
}
