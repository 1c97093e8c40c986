import { createHash } from 'node:crypto';
import { isAssessed, type Assessment } from '../../recovery/assessment.ts';

/**
 * The ID of a cluster that starts with these members, each given by its peer URLs. A member ID is derived from the SHA-1 of
 * its URLs and the token, the cluster ID from the member IDs. Source: etcd, membership/cluster.go.
 */
export function clusterIdOf(members: readonly (readonly string[])[], token: string): string {
	const ids = members.map(urls => beginningOfSum(urls.toSorted().join('') + token));
	return beginningOfSum(Buffer.concat(ids.toSorted(Buffer.compare)))
		.readBigUInt64BE()
		.toString(16);
}

/**
 * The ID of a cluster whose data is lost on all hosts: the one that its configuration gave it when it first started. If no
 * host has that configuration any more, the ID is derived from the hosts, and so is also the same in each run.
 */
export function configuredId(assessments: readonly Assessment[]): string {
	const all = assessments.filter(isAssessed).flatMap(({ look }) => (look ? [look.flags] : []));
	const founder = all.find(flags => flags['initial-cluster'] && flags['initial-cluster-state'] !== 'existing');
	if (!founder) {
		const members = assessments.map(
			each => (isAssessed(each) && each.look?.flags['initial-advertise-peer-urls']) || each.host.name,
		);
		return clusterIdOf(
			members.map(urls => urls.split(',')),
			defaultToken,
		);
	}
	const members = new Map<string, string[]>();
	for (const entry of (founder['initial-cluster'] ?? '').split(',')) {
		const [name = '', url = ''] = entry.split('=');
		members.set(name, [...(members.get(name) ?? []), url]);
	}
	return clusterIdOf([...members.values()], founder['initial-cluster-token'] ?? defaultToken);
}

const defaultToken = 'etcd-cluster';

function beginningOfSum(data: string | Buffer): Buffer {
	return createHash('sha1').update(data).digest().subarray(0, 8);
}
