import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { FileChange } from '../../model/changes/file-change.ts';
import type { HostComponent } from '../../model/host.ts';
import type { Machine } from '../analysis/machine.ts';
import { byHand, endOldProcess, reloadUnits, run, startAgain, starting, unitOf } from '../analysis/steps.ts';
import { exits } from './propose/subject.ts';
import { isUnitPath } from './settings/read-settings.ts';

/** The steps for an edit of the files of `one`. No plan reaches a host that is known only from saved output. */
export function stepsOfFileChange(change: FileChange, one: HostComponent, machine: Machine): Step[] {
	const { path, edits, origin } = change;
	const isMember = ['etcd', 'k3s', 'rke2'].includes(one.component);
	const text = [...edits.map(edit => describeEdit(edit, path)), describeOrigin(origin)].join(' ').trim();
	const edit: Step = {
		...byHand(machine, text),
		// The kubelet replaces a pod whose manifest changes.
		...(one.supervisor === 'static-pod' && { startsProgram: true }),
		...(isMember && !exits(one, machine.state) && { effect: 'interrupts' }),
	};
	const followers = [...(isUnitPath(path) ? [reloadUnits(machine)] : []), ...restartAfterEdit(one, machine, isMember)];
	return machine.state.isSaved
		? [edit, ...followers]
		: [{ ...edit, changes: [change] }, ...followers.map((step): Step => ({ ...step, isPartOfChange: true }))];
}

function restartAfterEdit(one: HostComponent, machine: Machine, isMember: boolean): Step[] {
	if (one.supervisor === 'service' && isMember && one.process) {
		const unit = unitOf(one);
		return [starting(run(machine, t('Restart {0}.', unit), ['systemctl', 'restart', '--no-block', unit]))];
	}
	const holdsPorts = one.supervisor === 'static-pod' && !exits(one, machine.state);
	const isNeededByKubelet = ['etcd', 'kube-apiserver'].includes(one.component);
	return [...startAgain(one, machine), ...(holdsPorts && isNeededByKubelet ? endOldProcess(one, machine) : [])];
}

function describeEdit(edit: FileChange['edits'][number], path: string): string {
	switch (edit.kind) {
		case 'lines':
			return t('Put back the earlier lines at {0}.', `${path}:${edit.line}`);
		case 'rename':
			return t('Rename `{0}` to `{1}` in {2}.', edit.name, edit.to, `${path}:${edit.line}`);
		case 'set':
			return t('Set `{0}` to `{1}` in {2}.', edit.name, edit.value, `${path}:${edit.line}`);
		case 'add':
			return t('Add `{0}` after line {1} of {2}.', `${edit.name}=${edit.value}`, edit.line, path);
		case 'insert': {
			const steps = [...edit.within, edit.name].map(step => (typeof step === 'number' ? `[${step}]` : `.${step}`));
			return t('Set `{0}` to `{1}` in {2}.', steps.join('').slice(1), edit.value, path);
		}
		case 'remove':
			return t('Remove `{0}` from {1}.', edit.name, `${path}:${edit.line}`);
	}
}

function describeOrigin(origin: FileChange['origin']): string {
	return {
		spelling: '',
		'earlier-state': '',
		'other-nodes': t('The value is from the nodes where it works.'),
		'member-list': t('The value is from the member list.'),
		'own-files': t('This value matches the other settings and files on this host.'),
		kubeadm: t('The value is the one that kubeadm writes.'),
		default: t('The default then applies.'),
	}[origin];
}
