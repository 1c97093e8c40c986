import { encodeFields } from '../../../base/formats/protobuf.ts';
import { hostOf } from '../../../base/hosts.ts';
import { calls, type Call } from '../../../etcd/client/calls.ts';
import type { Connection } from '../../../etcd/connection/connection.ts';
import { distributionOf } from '../../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { Member } from '../../../model/facts.ts';
import { textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { nodeOfMember } from '../../../model/members.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import { installationOfConnection, installationOfDistribution } from '../../../procedures/find-installation.ts';
import type { Installation } from '../../../procedures/installation.ts';
import { decodeKubernetes } from '../../../storage/format/kubernetes-object.ts';
import type { MemberReader } from './member-reader.ts';

/** What the data in etcd shows about who manages it. It is the same on every route, and needs no quorum. */
export async function readInstallation(
	clients: readonly MemberReader[],
	members: readonly Member[],
): Promise<Installation> {
	const set = findStatefulSet(members);
	if (set) {
		return set;
	}
	// Only the nodes of members count: workers can be of another kind, and K3s can use an etcd that it does not manage.
	const names = new Set(members.flatMap(({ name }) => (name === '' ? [] : [name, nodeOfMember(name)])));
	const [operator, ...values] = await Promise.all(
		[openShiftOperator, ...[...names].map(name => `/registry/minions/${name}`)].map(key => readValue(clients, key)),
	);
	if (operator) {
		return { kind: 'openshift' };
	}
	const objects = values.map(value => value && decodeKubernetes(value)?.object);
	// Safe because the decoder gives each object its kind and version.
	const nodes = objects.filter(object => object?.['metadata']) as unknown as KubeObject[];
	const gitVersion = textOf(nodes[0], 'status', 'nodeInfo', 'kubeletVersion') ?? '';
	const { distribution, datastore } = distributionOf({ gitVersion, groups: [], nodes, pods: [] });
	const isExternal = (distribution === 'k3s' || distribution === 'rke2') && datastore !== 'etcd';
	return installationOfDistribution(isExternal ? undefined : distribution);
}

/** OpenShift has its own prefix. */
const openShiftOperator = '/kubernetes.io/namespaces/openshift-etcd-operator';

/** From the first member that answers. Undefined if the user lacks the permission. */
export async function readValue(clients: readonly MemberReader[], key: string): Promise<Uint8Array | undefined> {
	const call: Call<{ readonly value: Uint8Array | undefined }> = {
		...calls.firstNamespace,
		request: encodeFields({ 1: key, 7: true }),
	};
	try {
		return (await Promise.any(clients.map(client => client.call(call)))).value;
	} catch (error) {
		if (error instanceof AggregateError && error.errors.every(reason => reason instanceof ProbeError)) {
			return undefined;
		}
		throw error;
	}
}

/** Its pods have names such as `etcd-0.etcd.shop.svc`. Their volumes are not visible from etcd. */
function findStatefulSet(members: readonly Member[]): Installation | undefined {
	const [first, ...others] = members.map(({ peerUrls: [url = ''] }) => {
		const [pod = '', , namespace = '', zone] = hostOf(url).split('.');
		return zone === 'svc' && /-\d+$/.test(pod) ? { namespace, name: pod.slice(0, pod.lastIndexOf('-')) } : undefined;
	});
	return first && others.every(each => each?.name === first.name && each.namespace === first.namespace)
		? { kind: 'statefulSet', set: { ...first, uid: '', members: [] } }
		: undefined;
}

/** Adds what the connection knows: the host that it was found on, or else the path of its CA. */
export function refineInstallation(seen: Installation, { installation, caFile }: Connection): Installation {
	if (seen.kind === 'unknown') {
		return installation ?? installationOfConnection(caFile === undefined ? {} : { caFile });
	}
	return installation?.kind === seen.kind ? installation : seen;
}
