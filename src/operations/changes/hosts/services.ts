import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { findOutdatedFiles } from '../../../host/analysis/changes.ts';
import { brokenOn, conditionOf, withDependents } from '../../../host/analysis/condition.ts';
import { agentOf, componentIn, filesOf, isChildOfRke2, type Machine } from '../../../host/analysis/machine.ts';
import { workOf } from '../../../host/changes/machine-work.ts';
import { yamlObjectOf } from '../../../host/etcd-setup.ts';
import { readGraceSeconds } from '../../../host/pod-restart.ts';
import type { MachineChange } from '../../../model/changes/machine-change.ts';
import { runtimes } from '../../../model/dependencies/programs.ts';
import type { HostComponent, HostState } from '../../../model/host.ts';
import { nodeNameOf } from '../../../model/rancher.ts';
import type { NodeService } from './node-action.ts';

/** An edit with its real texts, which are never stored. */
export interface RealEdit {
	readonly path: string;
	/** `path` behind all links. */
	readonly target: string;
	readonly before: string;
	readonly after: string;
	/** The file does not exist yet, and `before` is empty. */
	readonly isNew?: boolean;
	/** For a new file that others than root must read. */
	readonly newMode?: string | undefined;
	/** Set if Quorum has proposed the edit for this component. */
	readonly component?: string | undefined;
}

/** What the changes of a plan do on one host. */
export interface HostChanges {
	readonly machine: Machine;
	readonly edits: readonly RealEdit[];
	readonly others: readonly MachineChange[];
}

/** The components that the changes concern: the runtime, then other services, then pods. Throws `ExpectedError`. */
export function listServices(changes: HostChanges): NodeService[] {
	const { machine, edits, others } = changes;
	const all = new Set([
		...edits.flatMap(edit => readersOf(edit, machine).filter(one => !isSamePod(one, edit))),
		...others.flatMap(({ components }) => components.map(name => supervisedAs(name, machine))),
	]);
	const rankOf = ({ component, supervisor }: HostComponent): number =>
		supervisor === 'service' ? Number(!runtimes.includes(component)) : 2 + Number(component !== 'etcd');
	const sorted = [...all].toSorted((a, b) => rankOf(a) - rankOf(b));
	sorted.forEach(one => assertRestartable(one, sorted, machine));
	return sorted.map(one => serviceOf(one, changes));
}

export function readersOf({ path, component }: RealEdit, machine: Machine): HostComponent[] {
	const { name, state } = machine;
	const reads = (one: HostComponent): boolean => filesOf(one, state).some(file => file.path === path);
	const names = component === undefined ? state.components.filter(reads).map(one => one.component) : [component];
	if (names.length === 0 && state.files.every(file => file.path !== path)) {
		throw new ExpectedError(t('{0} is not a configuration file of a component on {1}.', path, name));
	}
	return names.map(each => supervisedAs(each, machine));
}

/** The kubelet keeps a pod whose manifest has only other comments. */
function isSamePod({ supervisor, process }: HostComponent, { before, after }: RealEdit): boolean {
	const [old, edited] = [before, after].map(text => JSON.stringify(yamlObjectOf(text)));
	return supervisor === 'static-pod' && process !== undefined && old !== undefined && old === edited;
}

/** K3s and RKE2 start their kubelet and containerd themselves. */
function supervisedAs(component: string, { name, state }: Machine): HostComponent {
	const one = componentIn(state, component);
	const supervised = state.rancher && (!one || isChildOfRke2(one, state)) ? agentOf(state) : one;
	if (!supervised) {
		throw new ExpectedError(t('{0} was not found on {1}. Diagnose again.', component, name));
	}
	return supervised;
}

function assertRestartable(one: HostComponent, all: readonly HostComponent[], { name, state }: Machine): void {
	if (one.supervisor === 'service' && !one.unit) {
		throw new ExpectedError(t('{0} on {1} has no systemd unit, so Quorum cannot restart it.', one.component, name));
	}
	const starters = one.supervisor === 'static-pod' && one.process ? startersOf(state) : [];
	const broken = starters.find(each => !each.process || (!all.includes(each) && !works(each, state)));
	if (broken && !all.includes(broken)) {
		throw new ExpectedError(
			t(
				'{0} on {1} is not working, so it could not start {2} again. Fix it first.',
				broken.component,
				name,
				one.component,
			),
		);
	}
}

/** The services without which no pod starts. */
export function startersOf(state: HostState): HostComponent[] {
	return [componentIn(state, ...runtimes), agentOf(state)].filter(each => each !== undefined);
}

export function works(one: HostComponent, state: HostState): boolean {
	return conditionOf(one, state) === 'works';
}

function describePod(
	one: HostComponent,
	{ machine: { state }, edits, others }: HostChanges,
): Pick<NodeService, 'pod' | 'graceSeconds' | 'keepsManifest'> {
	const ownEdits = edits.filter(({ path }) => one.manifests.includes(path));
	const isRewritten = others.some(change => workOf(change).files.some(path => one.manifests.includes(path)));
	const texts = [
		...filesOf(one, state).map(({ text }) => text),
		...ownEdits.flatMap(({ before, after }) => [before, after]),
	];
	return {
		pod: `${one.component}-${nodeNameOf(state)}`,
		graceSeconds: readGraceSeconds(texts),
		keepsManifest: ownEdits.length === 0 && !isRewritten,
	};
}

function serviceOf(one: HostComponent, changes: HostChanges): NodeService {
	const {
		machine: { state },
		edits,
		others,
	} = changes;
	const { component, unit, supervisor } = one;
	const place = supervisor === 'service' ? { unit: unit?.name ?? '' } : describePod(one, changes);
	const base = { component, ...place, worked: works(one, state) };
	const runs = others.flatMap(change => (change.kind === 'run-service' ? change.action : []));
	const onlyRuns = edits.length === 0 && runs.length === others.length;
	if (onlyRuns && runs.every(action => action === 'resume')) {
		return { ...base, action: 'none', back: 'none' };
	}
	const action = onlyRuns && !runs.includes('restart') ? 'start' : 'restart';
	if (!one.process && (unit?.active === 'inactive' || (onlyRuns && unit?.active === 'failed'))) {
		return { ...base, action, back: 'stop' };
	}
	if (onlyRuns) {
		return { ...base, action, back: 'none' };
	}
	// The process has never read the wrong file that the fix corrects, and would not start with it.
	const outdated = findOutdatedFiles(one, state).map(({ path }) => path);
	const isAheadOfFile = edits.some(edit => edit.component !== undefined && outdated.includes(edit.path));
	return { ...base, action, back: base.worked && isAheadOfFile ? 'restart-if-down' : 'restart' };
}

/** The other components that work, or that fail because they need one of the services. */
export function listBystanders(services: readonly NodeService[], state: HostState): string[] {
	const own = state.components.filter(one => services.some(({ component }) => component === one.component));
	const broken = brokenOn(state);
	const dependents = withDependents(own, state);
	const others = state.components.filter(one => !own.includes(one));
	const awaited = others.filter(one => (broken.includes(one) ? dependents.includes(one) : works(one, state)));
	return own.length === 0 ? [] : awaited.map(({ component }) => component);
}

const onlyLocalEtcd = /^https?:\/\/(?:127\.0\.0\.1|localhost|\[::1\]):\d+$/;

/** Not if the API server has its own restart in the plan, or would then read a change that is not part of it. */
export function findEtcdOfApiServer(services: readonly NodeService[], state: HostState): string | undefined {
	const server = componentIn(state, 'kube-apiserver');
	const mayRestart =
		server?.supervisor === 'static-pod' &&
		onlyLocalEtcd.test((server.process ?? server).flags['etcd-servers'] ?? '') &&
		services.every(({ component }) => component !== server.component) &&
		findOutdatedFiles(server, state).length === 0;
	return mayRestart
		? services.find(({ component, action }) => component === 'etcd' && action !== 'none')?.pod
		: undefined;
}

/** A restart would also apply what someone has changed in the kubelet's files since it started. */
export function mayRestartKubelet(state: HostState): boolean {
	const agent = agentOf(state);
	return agent?.component === 'kubelet' && findOutdatedFiles(agent, state).length === 0;
}
