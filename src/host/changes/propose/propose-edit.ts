import { defaultSettings } from '../../../engine/check.ts';
import { addedErrors } from '../../../config/lint/added-errors.ts';
import { parseFile } from '../../../config/parse/index.ts';
import type { FileChange } from '../../../model/changes/file-change.ts';
import { mayForceNewCluster } from '../../../model/flags.ts';
import type { HostComponent } from '../../../model/host.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';
import { componentIn, type Machine } from '../../analysis/machine.ts';
import { tryFileChange } from '../apply-edits.ts';
import { removeSetting, type Correction } from './correction.ts';
import { listCorrections } from './list-corrections.ts';
import { mayStartMember } from './may-start.ts';
import { listPeers } from './peer-values.ts';
import { isSafe } from './safe-corrections.ts';
import { listSettings, type Knowledge, type Subject } from './subject.ts';
import { tieCorrections, type Failure } from './tie-corrections.ts';

/** The edit that cures a failure of a component, if Quorum knows the value, the failure points to it, and it is safe. */
export function proposeEdit(
	one: HostComponent,
	machine: Machine,
	failure: Failure,
	knowledge: Knowledge,
): FileChange | undefined {
	if (!isEditable(one, machine)) {
		return undefined;
	}
	const subject = { ...knowledge, machine, one, settings: listSettings(one, machine.state) };
	const peers = listPeers(subject);
	const all = listCorrections(subject, peers);
	const tied = tieCorrections(all, failure, subject, peers.length > 0).filter(each => isSafe(each, subject));
	const [first] = tied;
	if (!first) {
		return undefined;
	}
	const corrections = [...new Set([...tied, ...listDue(first, all, subject)])].filter(
		({ path }) => path === first.path,
	);
	const edits = corrections.map(({ edit }) => edit);
	const { path, origin } = first;
	const change = { kind: 'edit-file', host: machine.name, path, component: one.component, edits, origin } as const;
	return mayStart(corrections, subject) && isSound(change, machine) ? change : undefined;
}

/** Other installations write these files again. */
function isEditable({ component }: HostComponent, { state }: Machine): boolean {
	const { distribution } = state;
	return ['kubeadm', 'etcd'].includes(distribution) || (state.rancher !== undefined && component === distribution);
}

/** What must not stay as it is when the component starts: a protection that was lost with the same edit, and a forced new cluster. */
function listDue(first: Correction, all: readonly Correction[], subject: Subject): Correction[] {
	const isLost = ({ key, sign, origin }: Correction): boolean =>
		sign === 'missing' && origin === 'other-nodes' && isSecuritySetting(key) && /(?:file|cert-auth)$/i.test(key);
	const lost = /^(?:Environment|ExecStart|--config)/.test(first.key) ? [] : all.filter(isLost);
	const forcing = subject.settings.filter(({ key }) => key === '--force-new-cluster');
	return [
		...lost.filter(each => isSafe(each, subject)),
		...(mayForceNewCluster(subject.one.flags) ? forcing.map(own => removeSetting(own, 'mistake')) : []),
	];
}

/** The kubelet and the runtime also start a member that does not run. */
function mayStart(corrections: readonly Correction[], subject: Subject): boolean {
	const { one, machine } = subject;
	const member = componentIn(machine.state, 'k3s', 'rke2') ?? componentIn(machine.state, 'etcd');
	const isStarted =
		member === one || (member?.supervisor === 'static-pod' && !member.process && one.supervisor === 'service');
	if (!member || !isStarted) {
		return true;
	}
	const staysForcing =
		mayForceNewCluster(member.flags) && corrections.every(({ key }) => key !== '--force-new-cluster');
	const ofMember = { ...subject, one: member, settings: listSettings(member, machine.state) };
	return !staysForcing && mayStartMember(ofMember, member === one ? corrections : []);
}

/** Whether the edits apply to the text that was read, and add no error to it. */
function isSound(change: FileChange, { state }: Machine): boolean {
	const { path } = change;
	const text = state.files.find(file => file.path === path)?.text ?? '';
	const edited = tryFileChange(change, text);
	if (edited === undefined) {
		return false;
	}
	const files = { before: parseFile({ path, text }), after: parseFile({ path, text: edited }) };
	return addedErrors([files], { settings: defaultSettings, targets: {} }).length === 0;
}
