import { filesOf, agentOf, componentIn, layerOf, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { brokenOn } from '../../../host/analysis/condition.ts';
import { explainLastRun } from '../../../host/analysis/last-log.ts';
import { findRecurringErrors } from '../../../logs/recurring-errors.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import type { HostComponent } from '../../../model/host.ts';
import type { Change, LeadSource, LoggedError, Part } from '../lead-source.ts';
import { readHostSheets } from './host-sheets.ts';
import { readKubeadmBaseline } from './kubeadm-baseline.ts';

/** Setting a node up or booting it writes files for this long. Quorum default. */
const settlingMs = 60_000;

/** The kubelet logs these whenever a container or the API server fails. */
const followsFromOthers = /CrashLoopBackOff|mirror pod/;

function findParts({ hosts = [] }: Partial<Facts>, findings: readonly Finding[]): Part[] {
	return machinesOf(hosts).flatMap(({ name, state }) => {
		const own = findings.filter(
			({ check, subject }) => check.startsWith('host/') && subject.kind === 'object' && subject.name === name,
		);
		const named = state.components.filter(({ component }) => own.some(({ data }) => data?.['component'] === component));
		return [...brokenOn(state), ...named].map(one => ({
			component: one.component,
			node: name,
			layer: layerOf(one),
			isDown: !one.process,
			isObserved: true,
		}));
	});
}

function readErrors({ hosts = [] }: Partial<Facts>, { component, node, object }: Part): LoggedError[] {
	const machines = machinesOf(hosts).filter(({ name }) => node === undefined || name === node);
	return machines.flatMap(machine => {
		const [one, agent] = [componentIn(machine.state, component), agentOf(machine.state)];
		const pod = one ? `/${component}-${machine.state.nodeName}` : object && `${object.namespace}/${object.name}`;
		// Only the kubelet can say why a container does not start.
		const ofAgent = agent && pod && agent !== one && !one?.process ? readRecurring(agent, machine) : [];
		const own = one ? readRecurring(one, machine) : [];
		return [
			...(one && own.length === 0 ? readLastError(one, machine) : own),
			...ofAgent.filter(({ line }) => pod && line.includes(pod)),
		];
	});
}

function readRecurring({ component, log }: HostComponent, { name, state }: Machine): LoggedError[] {
	if (!log) {
		return [];
	}
	const reading = { program: component, now: state.now, writtenAt: log.writtenAt };
	const lines = log.previous.length > 0 ? [...log.previous, ...log.lines] : log.lines;
	return findRecurringErrors(lines, reading)
		.filter(({ line }) => !followsFromOthers.test(line))
		.map(({ line, count, first, reason }) => ({
			line,
			count,
			first: first && first - state.clockOffsetMs,
			component,
			node: name,
			source: log.source,
			isSymptom: reason?.isSymptom || reason?.isOfClient,
		}));
}

function readLastError(one: HostComponent, { name, state }: Machine): LoggedError[] {
	const { lastError, ending } = explainLastRun(one, state);
	return one.log && lastError !== undefined && ending === 'error'
		? [{ line: lastError, count: 1, component: one.component, node: name, source: one.log.source }]
		: [];
}

function listChanges(machine: Machine): Change[] {
	const { name: node, state } = machine;
	const { files, certificates, stamps = [], components, bootedAt, clockOffsetMs } = state;
	const written = [...files, ...certificates, ...state.kubeconfigs].map(
		({ path, modifiedAt = 0 }) => [path, modifiedAt] as const,
	);
	const times = new Map([...written, ...stamps.map(({ path, changedAt }) => [path, changedAt] as const)]);
	const issued = certificates.flatMap(({ modifiedAt }) => modifiedAt ?? []);
	const setUpAt = issued.length > 0 ? Math.min(...issued) + settlingMs : 0;
	const findUsers = (path: string): string[] =>
		components
			.filter(one => [...filesOf(one, state), ...one.paths].some(each => each.path === path))
			.map(({ component }) => component);
	const isRoutine = (path: string, at: number): boolean =>
		at < setUpAt ||
		(bootedAt !== undefined && at >= bootedAt && at < bootedAt + settlingMs && findUsers(path).length === 0) ||
		// An editor also touches the folder.
		(path === state.manifestFolder &&
			files.some(file => file.use === 'manifest' && Math.abs((times.get(file.path) ?? 0) - at) < settlingMs));
	const changes: Change[] = [
		...[...times]
			.filter(([path, at]) => !isRoutine(path, at))
			.map(([name, at]): Change => ({ kind: 'file', name, node, at, components: findUsers(name) })),
		...components.flatMap(({ component, process, log, unit }): Change[] =>
			process && !log?.attempt && !unit?.restarts && process.startedAt > setUpAt
				? [{ kind: 'start', name: component, node, at: process.startedAt, components: [component] }]
				: [],
		),
		...(bootedAt !== undefined && bootedAt > setUpAt ? [{ kind: 'boot', name: '', node, at: bootedAt } as const] : []),
	];
	return changes.map(change => ({ ...change, at: change.at - clockOffsetMs }));
}

/** What the machines show that were read. */
export const hostSource: LeadSource = {
	findParts,
	readErrors,
	readSheets: ({ hosts = [] }) => machinesOf(hosts).flatMap(machine => readHostSheets(machine)),
	readBaseline: readKubeadmBaseline,
	listChanges: ({ hosts = [] }) => machinesOf(hosts).flatMap(listChanges),
};
