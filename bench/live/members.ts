import { setTimeout } from 'node:timers/promises';
import type { Cluster } from '../../test/support/etcd-cluster.ts';
import type { MeasuredWindow } from './measured-window.ts';

/** How soon the sidebar lists three members and shows their faults. A member is killed right after a poll, which is the worst case. */
export async function measureMembers(window: MeasuredWindow, cluster: Cluster): Promise<void> {
	const show = async (what: string, text: RegExp, cause: () => unknown, goal = '') =>
		console.log(`${what}: shown after ${(await window.timeUntilShown(text, cause)).toFixed(1)} s${goal}`);
	await show('three members', /leader/, () => window.toggle(/^members/));
	// The first judgment loads the rules.
	await setTimeout(2000);
	const [first, second] = await findFollowers(cluster);
	await show('a member hangs', /no response/, () => first.pause(), ' (goal: before its timeout of 5 s)');
	await show('it continues', /^(?![^]*no response)[^]*3\/3 healthy/, () => first.resume());
	await show('a member is killed', /2\/3 healthy/, () => first.kill(), ' (goal: 3 s)');
	await show('quorum is lost', /no quorum|quorum lost/, () => second.kill(), ' (goal: 3 s)');
	await window.toggle(/^members/);
}

async function findFollowers(cluster: Cluster) {
	const pages = await Promise.all(cluster.members.map(member => member.get('/metrics')));
	const [first, second] = cluster.members.filter((_, index) =>
		/^etcd_server_is_leader 0/m.test(pages[index]?.body ?? ''),
	);
	if (!first || !second) throw new Error('The cluster has no two followers.');
	return [first, second] as const;
}
