import type { NodeGuard } from '../../certificates/survey.ts';
import type { GuardCondition } from '../../changes/hosts/node-action.ts';
import { startOf, StartRefused, type Risk } from '../../guard/member-start.ts';
import { assessStarts } from './assess-start.ts';
import { countVotes } from './count-votes.ts';
import { guardStart } from './guard.ts';
import { readCluster, type GuardHosts } from './read-cluster.ts';
import { isRevived } from './read-member.ts';

/** What the guard says about the pods of etcd that a renewal would start with their kubelets. Read-only. */
export async function guardKubelets(given: GuardHosts, signal: AbortSignal): Promise<NodeGuard[]> {
	const hosts = given.logins.map(({ ssh }) => ({ host: ssh.name }));
	const conditions = hosts.map((own): GuardCondition => ({
		kind: 'node',
		name: own.host,
		own,
		others: hosts.filter(other => other !== own),
		voters: [],
		gate: 'renew-certificates',
		isIndirect: true,
	}));
	const revived = await Promise.all(given.logins.map(login => isRevived(login, given, signal)));
	const starts = conditions.filter((_, index) => revived[index]).map(each => startOf(each, new Map(), 'forward'));
	if (starts.length === 0) {
		return conditions.map(condition => ({ condition, risks: [] }));
	}
	using cluster = await readCluster(given, signal);
	const run = { signal, tell: () => undefined };
	let assessed: Promise<Risk[]> | undefined;
	const assess = (): Promise<Risk[]> => (assessed ??= assessStarts(starts, cluster, run));
	const guarding = { ...run, cluster, votes: await countVotes(cluster), assess };
	const guardOne = async (condition: GuardCondition): Promise<NodeGuard> => {
		const start = starts.find(({ host }) => host === condition.own.host);
		try {
			const risks = start ? await guardStart(start, guarding) : [];
			return { condition: { ...condition, accepted: risks.map(({ id }) => id) }, risks };
		} catch (error) {
			if (error instanceof StartRefused) {
				return { condition, risks: [], refusal: error };
			}
			throw error;
		}
	};
	return await Promise.all(conditions.map(guardOne));
}
