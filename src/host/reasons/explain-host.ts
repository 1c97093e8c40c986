import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { findingsFrom, paramsOf, type CheckSettings } from '../../engine/check.ts';
import type { FileErrors } from '../../model/derived-facts.ts';
import type { Finding } from '../../model/finding.ts';
import { hostFileName, type HostComponent } from '../../model/host.ts';
import { kubeconfigOf } from '../analysis/certificates.ts';
import { brokenOn, conditionOf, findHistory, isOwnAddress, needsOf, withDependents } from '../analysis/condition.ts';
import type { Fault, HostCheck } from '../analysis/fault.ts';
import { isRead, type Machine } from '../analysis/machine.ts';
import { byHand, reloadUnits, startAgain } from '../analysis/steps.ts';
import { hostChecks } from '../checks/index.ts';
import { explainComponent } from './explain-component.ts';
import { explainRunning, type ClusterView } from './explain-running.ts';
import type { HostExplanation } from './explanation.ts';
import { startsProgram } from '../../procedures/intent.ts';

export interface FoundFault {
	readonly check: HostCheck;
	readonly fault: Fault;
	readonly finding: Finding;
}

/** The faults behind the findings about a host. */
export function faultsOf(
	machine: Machine,
	all: readonly Machine[],
	findings: readonly Finding[],
	settings: CheckSettings,
): FoundFault[] {
	return hostChecks.flatMap(check => {
		const own = findingsFrom(check, findings).filter(finding => isOfMachine(finding, machine));
		const faults = own.length > 0 ? [...check.faults(machine, paramsOf(check, settings), all)] : [];
		return faults.flatMap((fault, index) => {
			const finding = own.find(({ data }) => data.index === index);
			return finding ? [{ check, fault, finding }] : [];
		});
	});
}

export function isOfMachine({ subject }: Finding, { name }: Machine): boolean {
	return subject.kind === 'object' && subject.name === name;
}

/**
 * Each fault that stops a component is a cause. A broken component that none of them explains, and whose needs work, is
 * explained by its log and by `lint`, the errors in the files of the host. So is one that passes its probe, but does no work.
 */
export function explainHost(
	machine: Machine,
	faults: readonly FoundFault[],
	lint: FileErrors | undefined,
	view: (one: HostComponent) => ClusterView,
): HostExplanation[] {
	const { state } = machine;
	const all = faults.flatMap(each => explainFault(each, machine) ?? []);
	const found = all.filter(({ id }) =>
		all.every(other => other.id === id || !other.explains?.some(check => check === id)),
	);
	const broken = brokenOn(state);
	const explained = new Set(found.flatMap(({ components }) => components));
	// A crash loop has only the ends that the component is to blame for.
	const isRoot = (one: HostComponent): boolean =>
		needsOf(one, state).every(need => !broken.includes(need)) ||
		(one.process !== undefined && findHistory(one, state).state === 'crash-loop');
	const roots = broken.filter(one => !explained.has(one) && isRoot(one));
	const ofRoots = roots.flatMap(root => explainComponent(root, machine, lint, view(root).events) ?? []);
	ofRoots.flatMap(({ components }) => components).forEach(one => explained.add(one));
	// A component has its own fault also while what it needs still starts.
	const waiting = broken.filter(one => !explained.has(one) && !roots.includes(one));
	const ofWaiting = waiting
		.flatMap(one => explainComponent(one, machine, lint, view(one).events) ?? [])
		.filter(isOfOwnSetup);
	const running = state.components
		.filter(one => conditionOf(one, state) === 'works' && !explained.has(one))
		.flatMap(one => {
			// Without what it needs, any component is idle.
			const isWaiting = broken.some(other => needsOf(one, state).includes(other) || isServerOf(one, other, machine));
			return explainRunning(one, machine, lint, isWaiting ? { events: [] } : view(one)) ?? [];
		})
		.filter(({ stillWorks }) => !stillWorks || broken.length + found.length === 0);
	return [...found, ...ofRoots, ...ofWaiting, ...running].map(reloadUnit).map(guardData);
}

/** With kubeadm, the kubelet of a control plane node reports to the API server that it runs. Saved output has no kubeconfig. */
function isServerOf(client: HostComponent, { component }: HostComponent, { state }: Machine): boolean {
	const server = kubeconfigOf(client, state)?.server;
	const isOwn = server === undefined ? state.isSaved === true : isOwnAddress(hostOf(server), state);
	return component === 'kube-apiserver' && isOwn;
}

export function isOfOwnSetup({ layer, isSymptom }: HostExplanation): boolean {
	return layer === 'setup' && !isSymptom;
}

/** systemd does not notice an edit of a unit. */
function reloadUnit(explanation: HostExplanation): HostExplanation {
	const { machine, location, steps } = explanation;
	const file = machine.state.files.find(({ path }) => hostFileName(machine, path) === location?.file);
	const at = steps.findIndex(startsProgram);
	const reload = reloadUnits(machine);
	return file?.use === 'unit' && at >= 0 ? { ...explanation, steps: steps.toSpliced(at, 0, reload) } : explanation;
}

/** No action starts a member without its data, also not by way of the kubelet or the runtime. */
function guardData(explanation: HostExplanation): HostExplanation {
	const { id, machine, components, steps } = explanation;
	const { etcdData } = machine.state;
	const etcd = components.find(({ component, process }) => component === 'etcd' && !process);
	// A pod without a log has never run, as during `kubeadm init`.
	const needsData = etcd?.supervisor === 'service' || etcd?.log !== undefined;
	// A unit can have been stopped to move its data.
	const isInDoubt = etcdData ? etcdData.databaseBytes === undefined : id === 'host/service-stopped' && etcd?.unit;
	if (!needsData || !isInDoubt) {
		return explanation;
	}
	const text = isRead(machine.state, 'data')
		? t(
				'No database was found in its data directory. Find the data first, and start no member without it: its vote can lose acknowledged writes.',
			)
		: t(
				'Check that its data directory still has the database, and only then start it: the vote of an empty member can lose acknowledged writes.',
			);
	const others = steps.filter(step => !startsProgram(step));
	const sentences = [t('{0}: {1}', 'etcd', text), ...describeEmptyFolder(machine)];
	return { ...explanation, steps: [byHand(machine, sentences.join(' ')), ...others] };
}

/** Data that was moved to another disk leaves an old copy in the usual folder. */
function describeEmptyFolder({ state: { etcdData, unusedEtcdData: copy, now } }: Machine): string[] {
	if (!etcdData?.exists || copy?.writtenAt === undefined) {
		return [];
	}
	return [
		t('{0} exists and is empty, like a disk that is not mounted.', etcdData.path),
		t(
			'The database in {0} was last written {1} ago, and can be an old copy.',
			copy.path,
			formatRoughly(now - copy.writtenAt),
		),
	];
}

function explainFault({ check, fault, finding }: FoundFault, machine: Machine): HostExplanation | undefined {
	const { state } = machine;
	const { because, breaks = [], disables = [], effect } = fault;
	const stopped = brokenOn(state).filter(one => breaks.includes(one));
	if (because === undefined || (stopped.length + disables.length === 0 && effect === undefined)) {
		return undefined;
	}
	const steps = fault.steps ?? [byHand(machine, finding.remedy)];
	const isComplete = steps.some(startsProgram);
	const lowest = stopped.filter(one => needsOf(one, state).every(need => !stopped.includes(need)));
	// The kubelet waits up to 5 minutes before it starts a container again.
	const pods = lowest.some(({ component }) => component === 'kubelet')
		? []
		: lowest.filter(one => !one.unit).slice(0, 1);
	const restarts = [...lowest.filter(({ unit }) => unit), ...pods].flatMap(one => startAgain(one, machine));
	return {
		id: check.id,
		title: t(check.title),
		machine,
		layer: check.layer,
		because,
		evidence: [fault.example ?? fault.message, ...(fault.evidence ?? [])],
		steps: isComplete ? steps : [...steps, ...restarts],
		location: finding.location,
		components: withDependents([...stopped, ...disables], state),
		effect,
		findings: [finding],
		explains: fault.explains,
		files: fault.files,
	};
}
