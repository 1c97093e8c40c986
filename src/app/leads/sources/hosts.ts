import { agentOf, componentIn, layerOf, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { brokenOn } from '../../../host/analysis/condition.ts';
import { explainLastRun } from '../../../host/analysis/last-log.ts';
import { findOngoingErrors } from '../../../host/analysis/ongoing-errors.ts';

import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import type { HostComponent } from '../../../model/host.ts';
import { layers } from '../../../model/layer.ts';
import type { Change, LeadSource, LoggedError, Part } from '../lead-source.ts';
import { readHostSheets } from './host-sheets.ts';
import { readKubeadmBaseline } from './kubeadm-baseline.ts';
import { readLogErrors } from './log-errors.ts';
import { readUnitBaseline } from './unit-baseline.ts';
import { hostStates } from '../../states/sources/hosts.ts';
import { listUsers } from '../../states/sources/host-items.ts';

/** Setting a node up or booting it writes files for this long. Quorum default. */
const settlingMs = 60_000;
const togetherMs = 10_000;

function findParts({ hosts = [] }: Partial<Facts>, findings: readonly Finding[]): Part[] {
	return machinesOf(hosts).flatMap(({ name, state }) => {
		const own = findings.filter(
			({ check, subject }) => check.startsWith('host/') && subject.kind === 'object' && subject.name === name,
		);
		const named = state.components.filter(({ component }) => own.some(({ data }) => data?.['component'] === component));
		const broken = [...brokenOn(state), ...named];
		// A component can pass its probe, and do no work.
		const complaining =
			own.length > 0 && broken.length === 0
				? state.components.filter(one => findOngoingErrors(one, state).some(({ weight }) => weight !== 'other'))
				: [];
		return [...broken, ...complaining].map(one => ({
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
		const ofObject = object?.kind === 'Pod' ? [`${object.namespace}/${object.name}`] : [];
		const names = one ? [`/${component}-${machine.state.nodeName}`, ...one.manifests] : ofObject;
		// Only the kubelet can say why a container does not start.
		const ofAgent = agent && agent !== one && !one?.process && names.length > 0 ? readRecurring(agent, machine) : [];
		const own = one ? readRecurring(one, machine) : [];
		return [
			...(one && own.length === 0 ? readLastError(one, machine) : own),
			...ofAgent.filter(({ line }) => names.some(name => line.includes(name))),
		];
	});
}

function readRecurring({ component, log }: HostComponent, { name, state }: Machine): LoggedError[] {
	if (!log) {
		return [];
	}
	const reading = { program: component, now: state.now, writtenAt: log.writtenAt };
	const lines = log.previous.length > 0 ? [...log.previous, ...log.lines] : log.lines;
	return readLogErrors(lines, reading).map(({ first, ...error }) => ({
		...error,
		first: first && first - state.clockOffsetMs,
		component,
		node: name,
		source: log.source,
	}));
}

function readLastError(one: HostComponent, { name, state }: Machine): LoggedError[] {
	const { lastError, ending } = explainLastRun(one, state);
	return one.log && lastError !== undefined && ending === 'error'
		? [
				{
					line: lastError,
					count: 1,
					restarts: one.log.attempt,
					component: one.component,
					node: name,
					source: one.log.source,
				},
			]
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
	// An installer writes its files together.
	const isLoneEdit = (path: string, at: number): boolean =>
		files.some(file => file.path === path) &&
		written.every(([other, time]) => other === path || time < at - togetherMs);
	const isRoutine = (path: string, at: number): boolean =>
		(at < setUpAt && !isLoneEdit(path, at)) ||
		(bootedAt !== undefined && at >= bootedAt && at < bootedAt + settlingMs && listUsers(path, state).length === 0) ||
		// An editor also touches the folder.
		(path === state.manifestFolder &&
			files.some(file => file.use === 'manifest' && Math.abs((times.get(file.path) ?? 0) - at) < settlingMs));
	const changes: Change[] = [
		...[...times]
			.filter(([path, at]) => !isRoutine(path, at))
			.map(([name, at]): Change => {
				const users = listUsers(name, state);
				const layer = layers.find(each => users.some(component => layerOf({ component }) === each));
				return { kind: 'file', name, node, at, components: users, layer };
			}),
		...components.flatMap(({ component, process, log, unit }): Change[] =>
			process && !log?.attempt && !unit?.restarts && process.startedAt > setUpAt
				? [
						{
							kind: 'start',
							name: component,
							node,
							at: process.startedAt,
							components: [component],
							layer: layerOf({ component }),
						},
					]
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
	readBaseline: (facts, sheet) => readKubeadmBaseline(facts, sheet) ?? readUnitBaseline(sheet),
	listChanges: ({ hosts = [] }) => machinesOf(hosts).flatMap(listChanges),
	states: hostStates,
};
