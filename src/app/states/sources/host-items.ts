import { isOwnAddress } from '../../../base/hosts.ts';
import { filesOf, isRead, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { maskFile } from '../../../host/mask/mask-state.ts';
import type { Facts } from '../../../model/facts.ts';
import type { HostState } from '../../../model/host.ts';
import type { Json } from '../../../model/kubernetes.ts';
import type { StateGroup, StateItem } from '../../../model/states/kept-state.ts';

/** The script that reads them stops at this number. */
const maxStamps = 300;
/** With more, a node has an address for each Service. */
const maxAddresses = 16;

/** Their programs write them all the time. */
const writtenAlways = /^\/var\/log\/|\.log$/;

export function listUsers(path: string, state: HostState): string[] {
	return state.components
		.filter(one => [...filesOf(one, state), ...one.paths].some(each => each.path === path))
		.map(({ component }) => component);
}

function describeFile(path: string, state: HostState, modifiedAt?: number): Omit<StateItem, 'content'> {
	const at = state.stamps?.find(each => each.path === path)?.changedAt ?? modifiedAt;
	// A small offset is mostly the error of its measurement, and differs in each run.
	const offsetMs = Math.abs(state.clockOffsetMs) < 5000 ? 0 : state.clockOffsetMs;
	return {
		name: path,
		components: listUsers(path, state),
		...(at !== undefined && { writtenAt: at - offsetMs, generation: at }),
	};
}

function readMode(path: string, { stamps }: HostState): { readonly mode?: string } {
	const mode = stamps?.find(each => each.path === path)?.mode;
	return mode === undefined ? {} : { mode };
}

/** An earlier release can have recorded more of a file than is listed today. */
function listConfigurations(state: HostState): StateItem[] {
	return state.files.map(file => ({
		...describeFile(file.path, state, file.modifiedAt),
		text: maskFile(file),
		content: readMode(file.path, state),
	}));
}

/** Certificates, keys, programs and files of the system. Their text is not read. */
function listOtherFiles(state: HostState): StateItem[] {
	const { stamps = [], certificates, kubeconfigs, files, components, manifestFolder } = state;
	const named = components.flatMap(({ paths }) => paths);
	const paths = new Set([...stamps, ...certificates, ...kubeconfigs].map(({ path }) => path));
	return [...paths]
		.filter(path => path !== manifestFolder && !writtenAlways.test(path) && files.every(file => file.path !== path))
		.map(path => {
			const [held, kubeconfig] = [
				certificates.find(each => each.path === path),
				kubeconfigs.find(each => each.path === path),
			];
			const { subject, issuer, names, notAfter } = held?.certificate ?? {};
			const content = {
				...readMode(path, state),
				...(named.some(each => each.path === path && each.found === 'empty-file') && { isEmpty: true }),
				...(subject !== undefined && { subject, issuer, SANs: names, notAfter }),
				...(held?.isAuthority && held.fingerprint !== undefined && { fingerprint: held.fingerprint.slice(0, 16) }),
				...(held && /^(?:matches|differs)$/.test(held.pair) && { matchesKey: held.pair === 'matches' }),
				...(kubeconfig?.server !== undefined && { server: kubeconfig.server }),
			};
			const { der, keyPath } = kubeconfig ? {} : (held ?? {});
			return {
				...describeFile(path, state, held?.modifiedAt ?? kubeconfig?.modifiedAt),
				content,
				...(der !== undefined && { certificate: { der, ...(keyPath !== undefined && { keyPath }) } }),
			};
		});
}

/** As `sysctl` calls it. */
export function nameKernelSetting(path: string): string {
	return path.startsWith('/proc/sys/') ? path.slice('/proc/sys/'.length).replaceAll('/', '.') : path;
}

/** Each is left out if it was not read. */
function listMachineSettings(state: HostState): StateItem[] {
	const { kernel, routes, components, blockingRules, swaps, disks } = state;
	const addresses = [...new Set(state.addresses)].filter(isOwnAddress).sort();
	const units = components.flatMap(({ unit }) => (unit?.enabled === undefined ? [] : [[unit.name, unit.enabled]]));
	const settings: Record<string, Json | false | undefined> = {
		kernel:
			kernel && Object.fromEntries(Object.entries(kernel).map(([path, value]) => [nameKernelSetting(path), value])),
		routes:
			routes && Object.fromEntries(routes.map(({ to, via, device, refusal }) => [to, refusal ?? via ?? device ?? ''])),
		network: isRead(state, 'addresses') && addresses.length <= maxAddresses && { addresses },
		// A rule is read only once it has stopped a packet, so it need not be new.
		firewall: blockingRules && { blocking: blockingRules },
		units: units.length > 0 && Object.fromEntries(units),
		memory: isRead(state, 'memory') && { swap: swaps },
		mounts:
			isRead(state, 'disks') &&
			Object.fromEntries(
				disks.flatMap(({ folders, mountPoint, isReadOnly }) =>
					folders.map(folder => [folder, isReadOnly ? `${mountPoint} (ro)` : mountPoint]),
				),
			),
	};
	return Object.entries(settings).flatMap(([name, content]) => (content ? [{ name, content }] : []));
}

function readGroupsOf({ name: node, state }: Machine): StateGroup[] {
	const { hostname, isRoot, stamps } = state;
	const about = { source: 'hosts', node, readAt: state.now - state.clockOffsetMs } as const;
	const hasFiles = isRoot && isRead(state, 'files');
	const hasOthers = hasFiles && isRead(state, 'certificates') && stamps !== undefined && stamps.length < maxStamps;
	return [
		{ ...about, name: `configuration of ${hostname}`, isComplete: hasFiles, items: listConfigurations(state) },
		...(hasOthers ? [{ ...about, name: `files of ${hostname}`, isComplete: true, items: listOtherFiles(state) }] : []),
		{ ...about, name: `machine ${hostname}`, isComplete: false, items: listMachineSettings(state) },
	];
}

/** Hosts with the same host name cannot be told apart. Saved output of a host lacks most of what a diagnosis reads. */
export function* readHostGroups({ hosts = [] }: Partial<Facts>): Generator<void, StateGroup[]> {
	const groups: StateGroup[] = [];
	for (const [machine, twin] of Map.groupBy(machinesOf(hosts), ({ state }) => state.hostname).values()) {
		const own = machine && !twin && !machine.state.isReduced ? readGroupsOf(machine) : [];
		groups.push(...(machine?.state.isSaved ? own.slice(0, 1).map(group => ({ ...group, isComplete: false })) : own));
		yield;
	}
	return groups;
}
