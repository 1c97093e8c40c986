import type { AuthorityChange, CredentialChange } from '../../model/changes/machine-change.ts';
import type { HostComponent } from '../../model/host.ts';
import { startsProgram } from '../../procedures/intent.ts';
import { certificateAt } from '../analysis/certificates.ts';
import { brokenOn } from '../analysis/condition.ts';
import type { Machine } from '../analysis/machine.ts';
import { accessFails, componentFails, type HostExplanation } from '../reasons/explanation.ts';
import {
	findKubeadmFile,
	findServingFile,
	isDamaged,
	lacksOwnAddress,
	listKubeadmFiles,
	type KubeadmFile,
} from './kubeadm-files.ts';
import type { ClusterFacts, NodeInCluster } from './kubeadm-settings.ts';
import { stepsOfMachineChanges } from './machine-steps.ts';
import { hasStrayServer, remakeCredentials, warnOfLostNames } from './remake-credentials.ts';
import { restoreAuthority } from './restore-authority.ts';

type Cure = AuthorityChange | CredentialChange;

/** Replaces the steps of an explanation by changes, if all files that it blames can be issued again or restored. */
export function cureCredentials(
	explanation: HostExplanation,
	all: readonly Machine[],
	facts: ClusterFacts,
): HostExplanation {
	const { machine, steps, components } = explanation;
	const etcd = components.find(({ component, process }) => component === 'etcd' && !process);
	// Its start was taken out, because its data is missing.
	const isHeld = etcd !== undefined && !steps.some(startsProgram);
	if (isHeld || explanation.needsReplacement || explanation.stillWorks || steps.some(step => step.changes)) {
		return explanation;
	}
	const node = { machine, others: all.filter(other => other !== machine), facts };
	const cures = listBlamed(explanation, node).map(path => findCure(path, explanation, node));
	if (cures.length === 0 || !cures.every(cure => cure !== undefined)) {
		return explanation;
	}
	const changes = [...new Map(cures.map(cure => [JSON.stringify(cure), withWaiting(cure, explanation)])).values()];
	const own = stepsOfMachineChanges(changes, machine).map(step => {
		const [change] = step.changes ?? [];
		const file =
			change?.kind === 'remake-credentials' ? findKubeadmFile(change.paths[0] ?? '', machine.state) : undefined;
		const warning = file && warnOfLostNames(file, node);
		return warning === undefined ? step : { ...step, warning };
	});
	return { ...explanation, steps: own };
}

/** A check names its files. An error in a log blames those of its component that the facts show to be damaged. */
function listBlamed(explanation: HostExplanation, node: NodeInCluster): readonly string[] {
	const { id, files, fault, components, findings, isSymptom } = explanation;
	const { state } = node.machine;
	if (files) {
		return files;
	}
	const [root] = components;
	const own = listKubeadmFiles(state).filter(({ user }) => user === root?.component);
	if (id === 'host/endpoint-unreachable') {
		const used = listKubeadmFiles(state).filter(({ user }) => components.some(({ component }) => component === user));
		const kubeconfigs = used.filter(({ phase }) => phase[0] === 'kubeconfig');
		return kubeconfigs.filter(file => hasStrayServer(file, node)).map(({ paths }) => paths[0]);
	}
	if (!root || (id !== componentFails().id && id !== accessFails().id) || findings.length > 0 || isSymptom) {
		return [];
	}
	const served = findServingFile(state);
	if (id === accessFails().id && fault === 'certificate-unusable' && served && lacksOwnAddress(served, state)) {
		return [served.paths[0]];
	}
	const authorities = listUnreadAuthorities(root, node);
	// A certificate can be from another CA on purpose.
	const isBlamed = (file: KubeadmFile): boolean =>
		file.phase[0] === 'kubeconfig'
			? isWrong(file, explanation, node)
			: fault === 'certificate-unusable' && isDamaged(file, state);
	return authorities.length > 0 ? authorities : own.filter(isBlamed).map(({ paths }) => paths[0]);
}

function listUnreadAuthorities({ paths }: HostComponent, { machine }: NodeInCluster): string[] {
	return paths.flatMap(({ namedBy, path }) => {
		const found = /ca-?file$/.test(namedBy) ? certificateAt(machine.state, path) : undefined;
		return found && !found.certificate ? [found.path] : [];
	});
}

function isWrong(file: KubeadmFile, { fault }: HostExplanation, node: NodeInCluster): boolean {
	const isRefused = file.phase[0] === 'kubeconfig' && (fault === 'kubeconfig-unusable' || hasStrayServer(file, node));
	return isRefused || isDamaged(file, node.machine.state);
}

function findCure(path: string, explanation: HostExplanation, node: NodeInCluster): Cure | undefined {
	const file = findKubeadmFile(path, node.machine.state);
	if (!file) {
		return restoreAuthority(path, node);
	}
	return isWrong(file, explanation, node) ? remakeCredentials(file, node) : undefined;
}

/** An API server that has failed at a certificate of etcd would try again only after a pause. */
function withWaiting(cure: Cure, { machine, components }: HostExplanation): Cure {
	const server = brokenOn(machine.state).find(one => one.component === 'kube-apiserver' && components.includes(one));
	return server && cure.components.length === 0 ? { ...cure, components: [server.component] } : cure;
}
