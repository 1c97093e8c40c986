import { findLayer } from '../../model/dependencies/programs.ts';
import type { Subject } from '../../model/finding.ts';
import type { HostComponent, HostFile, HostName, HostPart, HostReply, HostState } from '../../model/host.ts';
import type { Layer } from '../../model/layer.ts';
import { variableOfFlag } from '../../model/flags.ts';

/** A host that was read. */
export type Machine = HostName & { readonly state: HostState };

export function machinesOf(hosts: readonly HostReply[]): Machine[] {
	return hosts.filter(host => 'state' in host);
}

export function nodeSubject({ name }: HostName): Subject {
	return { kind: 'object', apiVersion: 'v1', kindName: 'Node', name };
}

export function isRead({ unread }: HostState, part: HostPart): boolean {
	return unread.every(each => each.part !== part);
}

export function componentIn({ components }: HostState, ...names: readonly string[]): HostComponent | undefined {
	return components.find(({ component }) => names.includes(component));
}

/** The service that starts the pods. */
export function agentOf(state: HostState): HostComponent | undefined {
	return componentIn(state, 'k3s', 'rke2') ?? componentIn(state, 'kubelet');
}

/** A server of K3s or RKE2 without data that does not run. Not one that keeps trying to join, or fails at its very first start. */
export function isEmptyServer(state: HostState): boolean {
	const { process, unit } = agentOf(state) ?? {};
	const { nextStart } = state.rancher ?? {};
	if (process || nextStart === undefined || nextStart === 'resumes') {
		return false;
	}
	const hasRun = state.certificates.some(({ path }) => path.includes('/server/tls/'));
	return unit?.active !== 'activating' || (nextStart === 'starts-empty' && hasRun);
}

/** Whether RKE2 starts it, and not systemd. */
export function isChildOfRke2({ component, unit }: HostComponent, { rancher }: HostState): boolean {
	return rancher !== undefined && unit === undefined && ['kubelet', 'containerd'].includes(component);
}

export function podsOf({ components }: HostState): HostComponent[] {
	return components.filter(({ supervisor }) => supervisor === 'static-pod');
}

const ownFiles: Readonly<Record<string, readonly HostFile['use'][]>> = {
	containerd: ['runtime-config'],
	crio: ['runtime-config'],
	kubelet: ['kubelet-config', 'kubelet-flags', 'distribution-config'],
	etcd: ['etcd-config'],
	k3s: ['distribution-config'],
	rke2: ['distribution-config'],
};

/** The files that configure a component. */
export function filesOf(
	{ component, manifests, unit }: HostComponent,
	{ files }: Pick<HostState, 'files'>,
): HostFile[] {
	const isOwn = ({ path, use }: HostFile): boolean =>
		use === 'unit' ? unit !== undefined && path.includes(`/${unit.name}`) : (ownFiles[component] ?? []).includes(use);
	return [...manifests.flatMap(path => files.filter(file => file.path === path)), ...files.filter(isOwn)];
}

/** The last value of a setting in the unit of a component and its drop-ins. */
export function findUnitSetting(one: HostComponent, state: Pick<HostState, 'files'>, name: string): string | undefined {
	const units = filesOf(one, state).filter(({ use }) => use === 'unit');
	const lines = units.flatMap(({ text }) => text.split('\n')).map(line => line.trim());
	return lines.findLast(line => line.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** A setting in a file of a host: the first line that contains `text` and is no comment. */
export interface Place {
	readonly path: string;
	readonly text: string;
}

export function findSetting(file: string, text: string): { line: number; column: number } | undefined {
	const lines = file.split('\n');
	const index = lines.findIndex(line => line.includes(text) && !line.trimStart().startsWith('#'));
	return index < 0 ? undefined : { line: index + 1, column: (lines[index] ?? '').indexOf(text) + 1 };
}

/** The first of `texts` that a file of the component contains. */
export function placeIn(component: HostComponent, state: HostState, ...texts: readonly string[]): Place | undefined {
	const files = filesOf(component, state);
	return texts.flatMap(text =>
		files.filter(file => findSetting(file.text, text)).map(({ path }) => ({ path, text })),
	)[0];
}

/** As a flag, a key or a variable of etcd. */
export function placeOfFlag(component: HostComponent, state: HostState, flag: string): Place | undefined {
	const variable = `${variableOfFlag(flag)}=`;
	return placeIn(component, state, `--${flag}=`, `--${flag}`, variable, `${flag}:`);
}

/** The volume or the setting that names the data directory of etcd. */
export function placeOfData(etcd: HostComponent, state: HostState): Place | undefined {
	return placeIn(etcd, state, `path: ${state.etcdData?.path}`) ?? placeOfFlag(etcd, state, 'data-dir');
}

export function layerOf({ component }: Pick<HostComponent, 'component'>): Layer {
	return findLayer(component) ?? 'controllers';
}

/** The names and addresses of a host. */
export function listOwnNames(host: HostReply): string[] {
	const { hostname, nodeName, addresses = [] } = 'state' in host ? host.state : {};
	const login = host.destination?.replace(/^.*@|^(?:docker|podman):\/\//, '');
	return [host.name, login, hostname, nodeName, ...addresses].filter(name => name !== undefined);
}
