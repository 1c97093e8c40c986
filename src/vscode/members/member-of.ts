import type { MemberSummary } from '../../model/members.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';
import type { App } from '../app.ts';
import type { Cluster, ClusterState } from '../clusters/cluster.ts';
import { membersOf } from './member-pods.ts';

/** The argument of the commands for a member. The ID is empty for a member that has never responded. */
export interface MemberTarget {
	readonly key: string;
	readonly memberId: string;
	readonly memberName: string;
	readonly endpoint: string;
}

export interface FoundMember {
	readonly cluster: Cluster;
	readonly state: ClusterState;
	readonly member: MemberSummary;
}

export function memberTargetOf(key: string, { id, name, endpoint }: MemberSummary): MemberTarget {
	return { key, memberId: id, memberName: name, endpoint };
}

/** The member as it is known now. Connects to nothing. */
export async function findMember({ clusters }: App, target: unknown): Promise<FoundMember | undefined> {
	const { key, memberId, memberName, endpoint } = isObject(target) ? target : {};
	const cluster = typeof key === 'string' ? await clusters.find(key) : undefined;
	if (!cluster) {
		return undefined;
	}
	const state = clusters.stateOf(cluster.key);
	const alike = membersOf(state).filter(({ id, name, endpoint: url }) =>
		memberId && id ? id === memberId : url === endpoint && (!memberName || name === memberName),
	);
	const member = alike.find(each => each.endpoint === endpoint) ?? alike[0];
	return member && { cluster, state, member };
}

export async function demandMember(app: App, target: unknown): Promise<FoundMember> {
	const found = await findMember(app, target);
	if (!found) {
		throw new ExpectedError(t('This member is not known. Select a member in the Clusters view.'));
	}
	return found;
}
