import { hostOf } from '../../base/hosts.ts';
import { memoize } from '../../base/memoize.ts';
import { listLocalNeeds, runtimes } from '../../model/dependencies/programs.ts';
import type { History } from '../../model/history.ts';
import type { HostComponent, HostState, LocalHealth } from '../../model/host.ts';
import { listOwnFiles } from './changes.ts';
import { agentOf, componentIn, isChildOfRke2, isRead, placeIn } from './machine.ts';
import { findRefusedStatus } from './probe-failure.ts';
import { readHistory } from './runs.ts';

/** `starting` does not work yet, which is normal. `failing` has a process that does not do its work, or keeps ending. */
export type Condition = 'works' | 'starting' | 'failing' | 'down' | 'unknown';

/** Quorum default: a control plane is ready within two minutes after the start of the kubelet. */
export const startMs = 120_000;

export function conditionOf(component: HostComponent, state: HostState): Condition {
	const now = presentCondition(component, state);
	if (now !== 'unknown' && findHistory(component, state).state === 'crash-loop') {
		return component.process ? 'failing' : 'down';
	}
	return (now === 'down' || now === 'failing') && isStarting(component, state) ? 'starting' : now;
}

/** Quorum default: an API server that starts before etcd exits after 20 s, and is started again after 10 s. */
export const catchUpMs = 45_000;

/** The runs of a component since its files changed, and since what it needs is there. */
export const findHistory = memoize((one: HostComponent, state: HostState): History => {
	const agent = one.supervisor === 'static-pod' ? agentOf(state) : undefined;
	const since = Math.max(
		agent?.process?.startedAt ?? 0,
		...listOwnFiles(one, state).map(({ modifiedAt }) => modifiedAt),
		...needsOf(one, state).map(({ process }) => (process?.startedAt ?? state.now) + catchUpMs),
	);
	return readHistory(one, state, { works: presentCondition(one, state) === 'works', since });
});

/** The kubelet gets the same reply, unless the manifest gives it credentials. */
export function refusesProbe(one: HostComponent, state: HostState): boolean {
	const { supervisor, health } = one;
	const hasReplied = health?.outcome === 'denied' || health?.outcome === 'error';
	const isRefused = hasReplied && findRefusedStatus(health.detail) !== undefined;
	return isRefused && supervisor === 'static-pod' && !placeIn(one, state, 'httpHeaders');
}

function presentCondition(one: HostComponent, state: HostState): Condition {
	const { component, process, health, unit } = one;
	if (!process) {
		// Without root, the processes of other users can be hidden.
		const isHidden = !isRead(state, 'processes') && health?.outcome !== 'refused';
		const isStopped = unit !== undefined && ['inactive', 'failed', 'activating'].includes(unit.active);
		return isHidden && !isStopped ? 'unknown' : 'down';
	}
	const cri = runtimes.includes(component) ? state.runtime?.cri : undefined;

	const isFailing =
		process.isStopped || isUnhealthy(health) || refusesProbe(one, state) || cri === 'missing' || cri === 'no-response';
	// The services of K3s and RKE2 and of etcd report to systemd when they are ready.
	return isFailing || (unit !== undefined && ['activating', 'inactive', 'failed'].includes(unit.active))
		? 'failing'
		: 'works';
}

/** Other errors can be those of the client. */
export function isUnhealthy(health: LocalHealth | undefined): boolean {
	const isCut =
		health?.outcome === 'error' && /reset by peer|Empty reply|unexpected eof|SSL_ERROR_SYSCALL/i.test(health.detail);
	return isCut || ['failing', 'refused', 'timeout'].includes(health?.outcome ?? '');
}

function isStarting(component: HostComponent, state: HostState): boolean {
	const isRecent = (time: number | undefined): boolean => time !== undefined && state.now - time < startMs;
	if (component.process?.isStopped) {
		return false;
	}
	if (component.supervisor === 'service') {
		const { restarts = 0, active } = component.unit ?? {};
		// systemd ends a start after 90 s, so the age of the process never shows how long it has tried.
		const hasTimedOut =
			active === 'activating' && component.log?.lines.some(line => /start operation timed out/i.test(line));
		const isLoop = restarts > (hasTimedOut ? 0 : 2);
		// After a boot, a unit waits for the network.
		const isQueued =
			isRecent(state.bootedAt) && component.unit?.enabled === 'enabled' && component.unit.active !== 'failed';
		return !isLoop && (component.process ? isRecent(component.process.startedAt) : isQueued);
	}
	const agent = agentOf(state);
	if (!agent?.process) {
		return agent !== undefined && isStarting(agent, state);
	}
	// The kubelet also replaces a pod whose manifest has changed.
	const changes = state.files.filter(({ path }) => component.manifests.includes(path));
	return isRecent(agent.process.startedAt) || changes.some(({ modifiedAt }) => isRecent(modifiedAt));
}

/** The components of a host that are not known to work, including those that start. */
export function brokenOn(state: HostState): HostComponent[] {
	return state.components.filter(each => !['works', 'unknown'].includes(conditionOf(each, state)));
}

/** The components on the same host whose failure explains that of this one. */
export function needsOf(one: HostComponent, state: HostState): HostComponent[] {
	const isUsed = one.component !== 'kube-apiserver' || usesOwnEtcd(one, state);
	const needed = isUsed ? componentIn(state, ...listLocalNeeds(one.component)) : undefined;
	const starters = listStarters(one, state);
	// The lowest first: a kubelet runs only on its runtime, and a pod calls a server only once it runs.
	return (one.component === 'kubelet' ? [needed, ...starters] : [...starters, needed]).filter(
		each => each !== undefined,
	);
}

/** The components of the host that start this one, or for whose start it waits. */
function listStarters(one: HostComponent, state: HostState): (HostComponent | undefined)[] {
	const runtime = componentIn(state, ...runtimes);
	const kubelet = componentIn(state, 'kubelet');
	const children = state.components.filter(each => isChildOfRke2(each, state));
	if (one.supervisor === 'static-pod') {
		// A container runs on without them.
		return one.process ? [] : [runtime, kubelet && children.includes(kubelet) ? kubelet : agentOf(state)];
	}
	if (one.component === 'kubelet' || one === runtime) {
		return children.includes(one) ? [] : [componentIn(state, 'k3s', 'rke2')];
	}
	// RKE2 is not ready before the programs that it has started are.
	return one.component === 'rke2' && children.length > 0 ? [...children, kubelet && componentIn(state, 'etcd')] : [];
}

export function isOwnAddress(host: string, { addresses, names }: HostState): boolean {
	const resolved = names.find(({ name }) => name === host)?.addresses ?? [host];
	return resolved.some(each => each === 'localhost' || each.startsWith('127.') || addresses.includes(each));
}

/** Whether the API server has no other etcd than that of its host. */
function usesOwnEtcd({ flags }: HostComponent, state: HostState): boolean {
	const advertised = (componentIn(state, 'etcd')?.flags['advertise-client-urls'] ?? '').split(',');
	return (flags['etcd-servers'] ?? 'https://127.0.0.1')
		.split(',')
		.every(url => isOwnAddress(hostOf(url), state) || advertised.includes(url));
}

/** These components, and the broken ones that need them, directly or not. */
export function withDependents(roots: readonly HostComponent[], state: HostState): HostComponent[] {
	const broken = brokenOn(state);
	const found = new Set(roots);
	for (const need of found) {
		broken.filter(each => needsOf(each, state).includes(need)).forEach(each => found.add(each));
	}
	return [...found];
}
