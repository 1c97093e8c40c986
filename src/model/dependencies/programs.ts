import type { Layer } from '../layer.ts';

interface Program {
	/** Missing for a command that a person runs. */
	readonly layer?: Layer;
	/** The programs without which it does not work. `isLocal`: it uses the one on its own node, if there is one. */
	readonly needs: readonly { readonly program: string; readonly isLocal: boolean }[];
	/** It also sends requests to the kubelets, or acts on their state. */
	readonly callsKubelets?: true;
}

export const runtimes: readonly string[] = ['containerd', 'crio', 'cri-dockerd'];

const local = (program: string) => ({ program, isLocal: true });
const remote = (program: string) => ({ program, isLocal: false });

const runtime: Program = { layer: 'runtime', needs: [] };
/** It has a kubelet inside, and on a server also the control plane. */
const distribution: Program = { layer: 'kubelet', needs: [remote('kube-apiserver')] };
const controller: Program = { layer: 'controllers', needs: [local('kube-apiserver')] };
const addOn: Program = { layer: 'controllers', needs: [remote('kube-apiserver')] };

/** What needs what. A client is never among the needs of its server, so it explains no fault of that server. */
const programs: ReadonlyMap<string, Program> = new Map([
	...[...runtimes, 'dockerd'].map(name => [name, runtime] as const),
	['k3s', distribution],
	['rke2', distribution],
	['kubelet', { layer: 'kubelet', needs: [...runtimes.map(local), remote('kube-apiserver'), remote('kube-vip')] }],
	['etcd', { layer: 'etcd', needs: [] }],
	['kube-apiserver', { layer: 'api-server', needs: [local('etcd')], callsKubelets: true }],
	['kube-controller-manager', { ...controller, callsKubelets: true }],
	['kube-scheduler', controller],
	['kube-vip', controller],
	['kube-proxy', addOn],
	['capi', addOn],
	['kubectl', { needs: [remote('kube-apiserver')] }],
	['etcdctl', { needs: [remote('etcd')] }],
]);

/** Undefined for a command, and for a program that Quorum does not know. */
export function findLayer(program: string): Layer | undefined {
	return programs.get(program)?.layer;
}

/** The programs on the same node without which this one does not work. */
export function listLocalNeeds(program: string): string[] {
	return (programs.get(program)?.needs ?? []).flatMap(need => (need.isLocal ? need.program : []));
}

/** The program, and those on its node that stop working with it. */
export function listLocalDependents(program: string): string[] {
	const direct = [...programs.keys()].filter(other => listLocalNeeds(other).includes(program));
	return [program, ...direct.flatMap(listLocalDependents)];
}

/** Whether `client` is `server`, or needs it, also through others. An unknown program counts as a client of the API server. */
export function dependsOn(client: string, server: string): boolean {
	const { needs } = programs.get(client) ?? addOn;
	return client === server || needs.some(({ program }) => dependsOn(program, server));
}

export function callsKubelets(program: string): boolean {
	return programs.get(program)?.callsKubelets === true;
}

/** Whether a known program is only a client, so that nothing else fails with it. */
export function isOnlyClient(program: string): boolean {
	const { layer = 'controllers', needs = [] } = programs.get(program) ?? {};
	const isNeeded = [...programs.values()].some(other => other.needs.some(need => need.program === program));
	return layer === 'controllers' && needs.length > 0 && !isNeeded;
}
