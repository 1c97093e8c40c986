import type { EtcdFiles } from '../../etcd/connection/connection.ts';
import { componentIn } from '../../host/analysis/machine.ts';
import { certificatesOf, type EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { HostReply } from '../../model/host.ts';
import { sameUrl } from '../../model/members.ts';
import { adminOfHost, etcdOfHost } from './cluster-of-host.ts';

/** A host that can run commands for etcd. */
export interface CommandHost {
	/** Its name; missing for the machine of the diagnosis. */
	readonly remote: string | undefined;
	readonly files: EtcdFiles;
	readonly url: string | undefined;
	readonly isRunning: boolean;
	/** Missing unless etcd is a static pod. */
	readonly pod: EtcdPod | undefined;
}

export interface CommandPlace {
	readonly best: CommandHost;
	/** The host of the member with this client URL if it runs there, otherwise `best`. */
	hostFor(endpoint: string | undefined): CommandHost;
	/** A kubeconfig for kubectl, and its host. */
	readonly admin: { readonly file: string; readonly remote: string | undefined } | undefined;
}

/** Where the commands of actions run after a diagnosis of hosts. It follows from the facts, so a recording gives the same. */
export function placeOfCommands(hosts: readonly HostReply[]): CommandPlace | undefined {
	const read = hosts.flatMap(host =>
		'state' in host && !host.state.isSaved
			? [{ state: host.state, remote: host.destination === undefined ? undefined : host.name }]
			: [],
	);
	const all = read.flatMap(({ state, remote }): CommandHost[] => {
		const etcd = etcdOfHost(state);
		if (etcd === undefined) {
			return [];
		}
		const { supervisor, process, flags = {} } = componentIn(state, 'etcd') ?? {};
		const node = state.nodeName ?? state.hostname;
		const certificates = certificatesOf(flags);
		const pod: EtcdPod = {
			namespace: 'kube-system',
			name: `etcd-${node}`,
			container: 'etcd',
			node,
			memberName: flags['name'] ?? node,
			clientUrl: etcd.own?.url ?? '',
			flags,
			...(certificates && { certificates }),
		};
		// The member is a part of K3s.
		const isRunning = (process ?? (state.rancher?.etcd && componentIn(state, 'k3s')?.process))?.isStopped === false;
		return [
			{ remote, files: etcd.files, url: etcd.own?.url, isRunning, pod: supervisor === 'static-pod' ? pod : undefined },
		];
	});
	const best = all.find(({ isRunning }) => isRunning) ?? all[0];
	const [admin] = read.flatMap(({ state, remote }) => {
		const found = adminOfHost(state);
		return found?.isUsable && state.distribution === 'kubeadm' ? [{ file: found.kubeconfig.path, remote }] : [];
	});
	const hostFor = (endpoint = ''): CommandHost | undefined =>
		all.find(({ url, isRunning }) => isRunning && url !== undefined && sameUrl(url, endpoint));
	return best && { best, admin, hostFor: endpoint => hostFor(endpoint) ?? best };
}
