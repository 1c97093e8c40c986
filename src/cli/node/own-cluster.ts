import { access as checkAccess, constants } from 'node:fs/promises';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import { accessOf, clientsOf, type Secrets } from '../../connect/connect.ts';
import { calls } from '../../etcd/client/calls.ts';
import { discoverByMemberList } from '../../etcd/client/discover.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import { componentIn, isRead } from '../../host/analysis/machine.ts';
import { etcdPlaces, etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { HostState } from '../../model/host.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';
import { unknownInstallation, type Installation } from '../../procedures/installation.ts';
import { adminOfHost, etcdOfHost, type EtcdOfHost } from '../../app/nodes/cluster-of-host.ts';

/** How this machine reaches etcd. Throws `ExpectedError` with what to do if it cannot. */
export async function demandOwnEtcd(state: HostState, hasCertificate: boolean): Promise<EtcdOfHost> {
	const { hostname, isRoot, sqlite, datastore } = state;
	if (datastore === 'sqlite' && sqlite) {
		throw new ExpectedError(
			t(
				'{0} stores its data in SQLite, and this command needs etcd. `quorum diagnose` checks the database. For a backup, stop the server, and copy {1} and the file `token` beside it.',
				hostname,
				sqlite.path.replace(/\/[^/]*$/, ''),
			),
		);
	}
	if (datastore === 'external') {
		throw new ExpectedError(
			t('{0} uses an external datastore. If that is etcd, use --endpoints, --cacert, --cert and --key.', hostname),
		);
	}
	const etcd = etcdOfHost(state);
	if (!isRoot && !(etcd && isRead(state, 'files') && (hasCertificate || (await canReadKey(etcd, state))))) {
		throw new ExpectedError(
			t(
				'Only root can read how {0} connects to etcd. Run this command with sudo on a node that runs etcd, or use --endpoints or --connection.',
				hostname,
			),
		);
	}
	if (!etcd) {
		throw new ExpectedError(
			t(
				'No etcd was found on {0}, and no API server that uses one. Run this command on a control plane node, or use --endpoints or --connection. If this is one, run `quorum diagnose`.',
				hostname,
			),
		);
	}
	return etcd;
}

async function canReadKey({ own, others, files }: EtcdOfHost, state: HostState): Promise<boolean> {
	if (files.keyFile !== undefined) {
		return isReadable(files.keyFile);
	}
	return isRead(state, 'certificates') || [own?.url ?? '', ...others].every(url => !url.startsWith('https:'));
}

async function isReadable(path: string): Promise<boolean> {
	const [result] = await Promise.allSettled([checkAccess(path, constants.R_OK)]);
	return result.status === 'fulfilled';
}

/** The kubeconfig of the administrator on this machine. Throws `ExpectedError` with what to do if there is none. */
export function demandOwnKubeconfig(state: HostState): string {
	const path = adminOfHost(state)?.kubeconfig.path;
	if (path === undefined) {
		throw new ExpectedError(
			state.isRoot
				? t(
						'kubectl has no kubeconfig, and {0} has none of an administrator. Run this command on a control plane node, or use --kubeconfig FILE.',
						state.hostname,
					)
				: t(
						'kubectl has no kubeconfig, and only root can read that of a node. Run this command with sudo on a control plane node, or use --kubeconfig FILE.',
					),
		);
	}
	return path;
}

/** That of etcd, which can be a service beside the kubelet, or on other hosts. */
export function installationOfEtcd(state: HostState): Installation {
	const installation = installationOfHost(state);
	if (installation.kind === 'rancher') {
		return installation;
	}
	const { supervisor, unit } = componentIn(state, 'etcd') ?? {};
	if (supervisor === 'service') {
		return unit ? { kind: 'unit', unit: unit.name.replace(/\.service$/, '') } : unknownInstallation;
	}
	return supervisor ? installation : unknownInstallation;
}

/** How long the other URLs in the files may take after the first one has responded. Quorum default. */
const graceMs = 500;

/** The client URLs of all members, from those in the files of this machine. If none responds, these remain. */
export async function findMemberUrls(
	state: HostState,
	connection: Connection,
	secrets: Secrets,
	{ timeoutMs, signal }: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<string[]> {
	const access = await accessOf(connection, secrets);
	const newBudget = () => ({ timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) });
	const discover = async (urls: readonly string[]): Promise<string[] | undefined> => {
		const budget = newBudget();
		const { clientOf, close } = clientsOf(access, budget);
		const clusters = new Map<string, string>();
		const asked = Promise.allSettled(
			urls.map(async url => clusters.set((await clientOf(url).call(calls.memberList)).clusterId, url)),
		);
		try {
			const found = await discoverByMemberList(urls, clientOf, budget);
			await waitAtMost(asked, graceMs, signal);
			assertOneCluster(clusters);
			return clusters.size > 0 ? found.map(({ url }) => url) : undefined;
		} finally {
			close();
		}
	};
	const given = [...connection.endpoints];
	// The files of the first node of kubeadm name no other member, but its pods do.
	return (await discover(given)) ?? (await discover(await readPodUrls(state, newBudget()))) ?? given;
}

/** A member that has lost its data can have formed a cluster of its own. The faster answer must not choose. */
function assertOneCluster(clusters: ReadonlyMap<string, string>): void {
	if (clusters.size > 1) {
		const listed = [...clusters].map(([id, url]) => `${url} (${id})`).sort();
		throw new ExpectedError(
			t(
				'The files of this machine lead to different clusters: {0}. Run `quorum diagnose`, or choose one with --endpoints.',
				listed.join(', '),
			),
		);
	}
}

/** Empty if the API server does not respond. */
async function readPodUrls(
	state: HostState,
	{ timeoutMs, signal }: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<string[]> {
	const { path, health } = adminOfHost(state)?.kubeconfig ?? {};
	if (path === undefined || !['ok', 'denied'].includes(health?.outcome ?? '')) {
		return [];
	}
	const { openCluster } = await import('../../kubernetes/client/open-cluster.ts');
	try {
		const cluster = await openCluster({ file: path }, { env: process.env, timeoutMs, requestMs: timeoutMs });
		const { objects } = await cluster.lists.all(kubernetesResources.pods, signal, etcdPlaces[0]).finally(cluster.close);
		return etcdPodsIn(objects).map(({ clientUrl }) => clientUrl);
	} catch (error) {
		if (error instanceof ExpectedError || signal.aborted) {
			return [];
		}
		throw error;
	}
}
