import { hostOf } from '../../base/hosts.ts';
import type { RenderedComponent, RenderedSetting } from '../../config/kubeadm/rendered.ts';
import type { Cause } from '../../engine/cause.ts';
import { findHostState } from '../../etcd/analysis/process/running-flags.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { stepsOfFileChange } from '../../host/changes/file-steps.ts';
import { proposeEdit } from '../../host/changes/propose/propose-edit.ts';
import { isRecentlyEdited, type Knowledge } from '../../host/changes/propose/subject.ts';
import type { Failure } from '../../host/changes/propose/tie-corrections.ts';
import { addMembers } from '../../host/reasons/interrupted-member.ts';
import { nameHost } from '../../host/reasons/join-steps.ts';
import { isOfClusterConfiguration, renderKubeadmPods } from '../../kubernetes/analysis/components/kubeadm-pods.ts';
import { membershipOf } from '../../kubernetes/analysis/etcd/former-members.ts';
import type { ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';

export function gatherKnowledge(facts: Partial<Facts>): Knowledge {
	return {
		machines: machinesOf(facts.hosts ?? []),
		lint: facts.fileErrors,
		members: membershipOf(facts).members,
		findKubeadmPod: (machine, component) => findKubeadmPod(machine, component, facts),
	};
}

function findKubeadmPod({ state }: Machine, component: string, facts: Partial<Facts>): RenderedComponent | undefined {
	const pod = renderKubeadmPods(facts).find(({ name }) => name === component);
	const names = state.certificates.flatMap(({ certificate }) => certificate?.names ?? []);
	// The certificate of the API server has the DNS domain from which kubeadm makes the issuer.
	const isKnown = ({ name, value }: RenderedSetting): boolean =>
		!isOfClusterConfiguration(`--${name}`) || names.includes(hostOf(value));
	return pod && !facts.kubeadmConfig?.config ? { ...pod, flags: pod.flags.filter(isKnown) } : pod;
}

/** For a member that runs: the steps that correct a recent edit to which `failure` points. None if Quorum knows no value. */
export function correctMember(state: HostState | undefined, failure: Failure, facts: Partial<Facts>): ManualStep[] {
	const knowledge = gatherKnowledge(facts);
	const machine = knowledge.machines.find(each => each.state === state);
	const etcd = machine && componentIn(machine.state, 'etcd');
	if (!machine || !etcd?.process) {
		return [];
	}
	const change = proposeEdit(etcd, machine, failure, knowledge);
	const steps = change && isRecentlyEdited(change.path, machine.state) ? stepsOfFileChange(change, etcd, machine) : [];
	return addMembers(steps, machine, facts).map(step => nameHost({ ...step, kind: 'manual' }));
}

/** The causes of etcd load without lint and the readers of files. So their edits are added where hosts can be among the facts. */
export function withMemberEdits(cause: Cause): Cause {
	return {
		...cause,
		*find(facts, ...rest) {
			for (const proposed of cause.find(facts, ...rest)) {
				const { members = [], errors = [], nextSteps = [] } = proposed.mayBeSetting ?? {};
				// A flag admits no other edit than its own.
				const reason = errors.every(error => error.startsWith('--')) ? 'other' : 'log';
				const edits = members.map(each => correctMember(findHostState(each, facts), { errors, reason }, facts));
				const isKnown = edits.length > 0 && edits.every(({ length }) => length > 0);
				yield isKnown ? { ...proposed, action: [...edits.flat(), ...nextSteps] } : proposed;
			}
		},
	};
}
