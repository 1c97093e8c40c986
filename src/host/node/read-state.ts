import { randomBytes } from 'node:crypto';
import { lstat, readdir } from 'node:fs/promises';
import { isIP } from 'node:net';
import type { HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { maskState } from '../mask/mask-state.ts';
import { linesOf } from '../state/answers.ts';
import { machineOf } from '../state/machine.ts';
import { readNode } from '../state/node.ts';
import { readAccess } from '../state/access.ts';
import { readParkedManifests } from '../state/parked-manifests.ts';
import { readStamps } from '../state/stamps.ts';
import { addStoredMembers } from '../state/stored-members.ts';
import { readTimers } from '../state/timers.ts';
import { readUnnamedFiles } from '../state/unnamed-files.ts';
import { unreadOf } from '../state/unread.ts';
import { askHost, type Purpose } from './ask-host.ts';
import { credentialsOf } from './read-credentials.ts';
import type { HostShell } from './shell.ts';

/** For the digests of files. It lasts as long as this process, so that hosts can be compared. */
const salt = randomBytes(16).toString('hex');

/** Reads the state of a host. Read-only. */
export async function readHostState(
	shell: HostShell,
	{ unit, ...purpose }: Omit<Purpose, 'isExact'> & { readonly unit?: string | undefined },
): Promise<HostState> {
	const read = askHost(shell, { ...purpose, isExact: false }, (facts, clock) => ({
		...stateOf(facts, unit),
		...clock,
	}));
	return maskState(await read);
}

function stateOf(facts: HostFacts, unit: string | undefined): Omit<HostState, 'now' | 'clockOffsetMs'> {
	const hostname = facts.get('hostname')?.trim() ?? '';
	const isRoot = facts.get('user')?.trim() === '0';
	const machine = machineOf(facts);
	const setup = readNode(facts, hostname, unit);
	const node = {
		...setup,
		...readStamps(facts, setup, salt),
		...readParkedManifests(facts, setup),
		...readTimers(facts),
		...(isRoot && readUnnamedFiles(facts, setup)),
		...(isRoot && { ...addStoredMembers(facts, setup), ...readAccess(facts, setup) }),
	};
	const credentials = credentialsOf(facts, node.components);
	const urls = [
		...credentials.kubeconfigs.map(({ server }) => server ?? ''),
		...node.components.flatMap(({ flags }) => flags['etcd-servers']?.split(',') ?? []),
	];
	const hosts = urls.filter(url => URL.canParse(url)).map(url => new URL(url).hostname);
	const names = [...new Set(hosts)]
		.filter(name => /^\w/.test(name) && !isIP(name))
		.flatMap(name => {
			const answer = facts.ask('resolve', name);
			const addresses = new Set(linesOf(answer).map(line => line.split(/\s/, 1).join('')));
			return answer === undefined ? [] : [{ name, addresses: [...addresses] }];
		});
	return { hostname, isRoot, ...machine, ...node, ...credentials, names, unread: unreadOf(facts, { ...node, isRoot }) };
}

/** Installing a package creates none of these; setting up a node does. */
const signsOfNode = [
	'/etc/kubernetes/kubelet.conf',
	'/etc/kubernetes/manifests/kube-apiserver.yaml',
	'/etc/kubernetes/manifests/etcd.yaml',
	'/var/lib/kubelet/config.yaml',
	'/var/lib/kubelet/kubeadm-flags.env',
	'/var/lib/rancher/k3s/agent',
	'/var/lib/rancher/rke2/agent',
];

/** Units that the administrator wrote, that are enabled, and that run. */
const unitFolders = ['/etc/systemd/system', '/etc/systemd/system/multi-user.target.wants', '/run/systemd/units'];
const unitOfNode =
	/^(?:invocation:)?(?:etcd(?:\d*|-member|-server|@.+)|k3s(?:-agent)?|rke2-(?:server|agent))\.service$/;

/** Whether this machine is a node or runs etcd as a service. It starts no program and needs no root. */
export async function isNodeHere(root = ''): Promise<boolean> {
	const results = await Promise.allSettled([
		...signsOfNode.map(path => lstat(`${root}${path}`).then(() => true)),
		...unitFolders.map(async folder => (await readdir(`${root}${folder}`)).some(name => unitOfNode.test(name))),
	]);
	return results.some(result => result.status === 'fulfilled' && result.value);
}
