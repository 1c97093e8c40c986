import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { seenCluster, type SeenCluster } from '../../model/cluster-identity.ts';
import type { Catalogued } from '../../operations/run/plans.ts';
import { ownSnapshots } from '../../storage/analysis/own-snapshots.ts';
import type { App } from '../app.ts';

/** The snapshots of a connection or a context, newest first. From local files; does not connect. */
export async function listSnapshotsOf(app: App, key: string): Promise<Catalogued[]> {
	const { allSnapshots } = await import('../../operations/run/plans.ts');
	const connections = await app.connections.all();
	const own = connections.find(each => each.key === key);
	// A context and a connection can be two ways to one cluster.
	const others = own ? connections.filter(each => each !== own) : [];
	return ownSnapshots(
		await allSnapshots(),
		readSeen(app, key, own?.connection.endpoints ?? []),
		others.map(each => readSeen(app, each.key, each.connection.endpoints)),
	);
}

function readSeen({ clusters }: App, key: string, endpoints: readonly string[]): SeenCluster {
	const { facts, members, id } = clusters.stateOf(key);
	const ofPods = etcdPodsIn(facts.pods?.objects ?? []).map(({ clientUrl }) => clientUrl);
	const known = members.length > 0 ? members : [...endpoints, ...ofPods].map(endpoint => ({ id: '', endpoint }));
	return seenCluster(facts, known, id);
}
