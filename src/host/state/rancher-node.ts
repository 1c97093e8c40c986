import { flagsInEtcdConfig } from '../../config/parse/command-line.ts';
import type { Flags } from '../../model/flags.ts';
import type { HostComponent, HostState, RancherState } from '../../model/host.ts';
import { isRancherSettingOn, rancherSetting } from '../../model/rancher.ts';
import { yamlObjectOf } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';
import { flagValue, isKnownFlag } from '../mask/listed.ts';
import { filesIn } from '../static-pods.ts';
import { defined, foundAt } from './answers.ts';
import { staticPodsOf } from './components.ts';
import { socketOf, type NodePart } from './layout.ts';
import type { NodeFiles } from './node-files.ts';
import { readRancherSettings } from './rancher-settings.ts';
import { readRke2Children } from './rke2-children.ts';
import { runtimeAt } from './runtime.ts';
import { readSqlite } from './sqlite.ts';
import { readStoredMembers } from './stored-members.ts';

/** A node of K3s or RKE2. */
export function readRancherNode(
	facts: HostFacts,
	files: NodeFiles,
	service: HostComponent,
	hostname: string,
): NodePart {
	const name = service.component;
	const given = readRancherSettings(facts, files, service);
	const root = rancherSetting(given, 'data-dir')?.replace(/\/$/, '') ?? `/var/lib/rancher/${name}`;
	const nodeName = rancherSetting(given, 'node-name') ?? hostname.toLowerCase();
	const builtIn = isRancherSettingOn(given, 'docker') ? 'cri-dockerd' : 'containerd';
	const socket = socketOf(rancherSetting(given, 'container-runtime-endpoint') ?? `/run/k3s/${builtIn}/${builtIn}.sock`);
	const hasAgent = !isRancherSettingOn(given, 'disable-agent');
	const manifestFolder = name === 'rke2' ? `${root}/agent/pod-manifests` : undefined;
	const manifests = manifestFolder === undefined ? [] : filesIn(facts, manifestFolder);
	manifests.forEach(({ subject, text }) => files.keep(subject, 'manifest', text));
	const pods = manifestFolder === undefined ? [] : staticPodsOf(facts, manifests, nodeName, false);
	const hasOwnRuntime = rancherSetting(given, 'container-runtime-endpoint') === undefined;
	const children = name === 'rke2' ? readRke2Children(facts, service, root, hasOwnRuntime) : [];
	const folder = `${root}/server/db`;
	const { usesEtcd, nextStart, ...store } = given.role === 'server' ? readDatastore(facts, name, folder, given) : none;
	const rancher = { ...given, ...defined({ nextStart }), ...(usesEtcd && readEtcd(facts, folder)) };
	const setup = {
		...(hasAgent && { nodeName, runtime: runtimeAt(facts, socket, undefined) }),
		...store,
		...defined({ manifestFolder }),
		rancher,
	};
	return {
		setup,
		components: [{ ...service, flags: { ...service.flags, 'data-dir': root } }, ...children, ...pods],
		folders: [root, '/var/lib/kubelet'],
		dataDir: usesEtcd ? `${folder}/etcd` : undefined,
	};
}

interface Datastore extends Pick<HostState, 'datastore' | 'sqlite'> {
	/** It has a member of etcd, or starts one. */
	readonly usesEtcd: boolean;
	readonly nextStart?: RancherState['nextStart'] | undefined;
}

const none: Datastore = { usesEtcd: false };

/** In the order in which a server chooses (K3s: pkg/cluster/managed.go). A `state.db` can be left from earlier settings. */
function readDatastore(
	facts: HostFacts,
	name: string,
	folder: string,
	given: Pick<RancherState, 'settings'>,
): Datastore {
	const wal = foundAt(facts, `${folder}/etcd/member/wal`);
	const joins = rancherSetting(given, 'server') !== undefined;
	const isDisabled = isRancherSettingOn(given, 'disable-etcd');
	if (joins && isDisabled) {
		return none;
	}
	if (wal === 'folder') {
		return { datastore: 'etcd', usesEtcd: true, nextStart: 'resumes' };
	}
	if (rancherSetting(given, 'datastore-endpoint') !== undefined) {
		return wal === 'nothing' ? { datastore: 'external', usesEtcd: false } : none;
	}
	const file = foundAt(facts, `${folder}/state.db`);
	const isEmpty = wal === 'nothing' && (file === 'nothing' || file === 'empty-file');
	const alone = file === 'file' ? 'resumes' : isEmpty ? 'starts-empty' : undefined;
	const nextStart = wal !== 'nothing' ? undefined : joins ? 'joins' : alone;
	if (joins || (name === 'rke2' ? !isDisabled : isRancherSettingOn(given, 'cluster-init'))) {
		return { usesEtcd: true, nextStart };
	}
	const sqlite = readSqlite(facts, `${folder}/state.db`);
	return { ...(sqlite && { datastore: 'sqlite', sqlite }), usesEtcd: false, nextStart };
}

function readEtcd(facts: HostFacts, folder: string): Pick<RancherState, 'etcd' | 'members' | 'wasReset'> {
	const config = yamlObjectOf(facts.ask('config', `${folder}/etcd/config`));
	return defined({
		etcd: config && listedFlags(flagsInEtcdConfig(config)),
		members: readStoredMembers(facts, `${folder}/etcd/member/snap/db`),
		wasReset: ['file', 'empty-file'].includes(foundAt(facts, `${folder}/reset-flag`)) || undefined,
	});
}

function listedFlags(flags: Flags): Flags {
	const known = Object.entries(flags).filter(([flag]) => isKnownFlag('etcd', flag));
	return Object.fromEntries(known.map(([flag, value]) => [flag, flagValue('etcd', flag, value)]));
}
