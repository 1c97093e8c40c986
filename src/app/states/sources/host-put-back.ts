import { parseAddress } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';
import { machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { omitLostToken } from '../../../host/changes/cluster-token.ts';
import { proposeOldLines } from '../../../host/changes/old-lines.ts';
import { losesProtection } from '../../../host/changes/propose/loses-protection.ts';
import type { Change } from '../../../model/changes/change.ts';
import type { Facts } from '../../../model/facts.ts';
import { fieldOf, textOf } from '../../../model/kubernetes.ts';
import type { StateItem } from '../../../model/states/kept-state.ts';
import type { PutBack } from '../../../model/states/suspect-change.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';
import { listFieldDifferences } from '../field-differences.ts';
import type { Difference } from '../state-source.ts';
import { listFileFields } from './host-differences.ts';
import { proposeOldCertificate } from './old-certificate.ts';

/** The plan refuses what the old file could not undo, as it does for an edit by the user. */
export function proposeHostPutBack(difference: Difference, { hosts = [] }: Partial<Facts>): PutBack | undefined {
	const { before, after, item, node } = difference;
	const machine = machinesOf(hosts).find(({ name }) => name === node);
	// Other installations write their files again.
	if (!machine || machine.state.isSaved || !['kubeadm', 'etcd'].includes(machine.state.distribution)) {
		return undefined;
	}
	if (before?.certificate && hasOtherCertificate(before, after)) {
		return withWarning(proposeOldCertificate(item.name, before.certificate, machine));
	}
	const withoutToken = omitLostToken(item.name, before?.text ?? '', after?.text ?? '');
	if (before && withoutToken !== undefined) {
		const putBack = proposeForItem({ ...before, text: withoutToken }, after, machine);
		return putBack && warnOfToken(putBack);
	}
	return proposeForItem(before, after, machine);
}

function warnOfToken({ changes, warning }: PutBack): PutBack {
	const lost = t(
		'Quorum did not save initial-cluster-token, so the file will lack it. etcd reads it only when it creates a cluster. Before you do that, copy it from another member.',
	);
	return { changes, warning: warning === undefined ? lost : `${warning} ${lost}` };
}

function proposeForItem(
	before: StateItem | undefined,
	after: StateItem | undefined,
	machine: Machine,
): PutBack | undefined {
	if (!after) {
		return before && proposeDeletedFile(before, machine);
	}
	if (!before) {
		// An empty drop-in sets nothing.
		const isDropIn = /\.d\/[^/]+$/.test(after.name) && after.text !== undefined;
		return isDropIn ? proposeOldText({ ...after, text: '' }, after, machine, true) : undefined;
	}
	if (after.name === 'kernel') {
		return withWarning(proposeKernelValues(before, after, machine));
	}
	if (after.name === 'routes') {
		return proposeRoutes(before, after, machine);
	}
	if (before.text !== after.text) {
		return proposeOldText(before, after, machine, changesProtection(before, after));
	}
	const [mode, present] = [before, after].map(({ content }) => textOf(content, 'mode'));
	const components = after.components ?? [];
	return mode === undefined || mode === present || components.length === 0
		? undefined
		: withWarning([{ kind: 'set-access', host: machine.name, components, path: after.name, mode }]);
}

/** A state has no text of a certificate that does not match its key. If only the key has changed, the other fields are as before. */
function hasOtherCertificate(before: StateItem, after: StateItem | undefined): boolean {
	if (after?.certificate) {
		return after.certificate.der !== before.certificate?.der;
	}
	return ['subject', 'issuer', 'notAfter'].some(
		field => fieldOf(after?.content, field) !== fieldOf(before.content, field),
	);
}

/** Undefined without a change. */
function withWarning(changes: readonly Change[], isGuarding = true): PutBack | undefined {
	const warning = t(
		'Someone may have made this change on purpose, for security. Putting it back removes that protection.',
	);
	return changes.length > 0 ? { changes, ...(isGuarding && { warning }) } : undefined;
}

function changesProtection(before: StateItem, after: StateItem): boolean {
	return listFileFields(before, after).some(
		({ field, after: value = '' }) =>
			isSecuritySetting(field) ||
			value.includes('https:') ||
			/listen|bind|^(?:User|Group)$|securityContext/.test(field),
	);
}

function proposeOldText(
	before: StateItem,
	after: StateItem,
	{ name: host, state }: Machine,
	isGuarding: boolean,
): PutBack | undefined {
	if (state.components.some(one => losesProtection(one, state, after.name, before.text ?? ''))) {
		return undefined;
	}
	const [component] = after.components ?? [];
	const edits = proposeOldLines(before.text ?? '', after.text ?? '');
	return component === undefined || edits.length === 0
		? undefined
		: withWarning(
				[{ kind: 'edit-file', host, path: after.name, origin: 'earlier-state', component, edits }],
				isGuarding,
			);
}

/** Only if the state has all of its settings. A manifest that was moved away has its own fix. */
function proposeDeletedFile(
	{ name: path, text, content, components: [component] = [] }: StateItem,
	machine: Machine,
): PutBack | undefined {
	const { stamps, parkedManifests = [] } = machine.state;
	const newMode = textOf(content, 'mode');
	const edits = proposeOldLines(text ?? '', '');
	const isGone = stamps?.every(stamp => stamp.path !== path) && parkedManifests.length === 0;
	if (!isGone || component === undefined || newMode === undefined || edits.length === 0) {
		return undefined;
	}
	return {
		changes: [{ kind: 'edit-file', host: machine.name, path, origin: 'earlier-state', component, edits, newMode }],
		warning: t('Someone may have removed this file on purpose, such as for a recovery or an upgrade.'),
	};
}

/** Only those that `sysctl` can set. */
function proposeKernelValues(before: StateItem, after: StateItem, { name: host }: Machine): Change[] {
	return listFieldDifferences(before.content, after.content).flatMap(({ label: name, before: value, after: was }) =>
		/^(?:net|fs|vm)\./.test(name) && typeof value === 'string' && typeof was === 'string'
			? [{ kind: 'set-kernel-parameter', host, components: [], name, value, was } as const]
			: [],
	);
}

/** Adds lost routes through a gateway, and deletes new ones that refuse packets. A changed route can be the one that works now. */
function proposeRoutes(before: StateItem, after: StateItem, { name: host, state }: Machine): PutBack | undefined {
	const about = { kind: 'set-route', host, components: [] } as const;
	const changes = listFieldDifferences(before.content, after.content).flatMap(
		({ label: to, before: via, after: now }): Change[] => {
			const refusal = state.routes?.find(route => route.to === to)?.refusal;
			if (via === undefined && refusal !== undefined) {
				return [{ ...about, action: 'del', route: [refusal, to] }];
			}
			return now === undefined && typeof via === 'string' && parseAddress(via)
				? [{ ...about, action: 'add', route: [to, 'via', via] }]
				: [];
		},
	);
	return withWarning(changes);
}
