import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import type { Cluster, EtcdVersion, Member } from '../../support/etcd-cluster.ts';

/** Incidents on one cluster, one after the other. The action of each one cures it. */
export interface Story {
	/** Version of etcd, and which of the followers is affected. */
	readonly variants: readonly (readonly [version: EtcdVersion, follower: 0 | 1])[];
	start(version: EtcdVersion): Promise<Cluster>;
	readonly incidents: readonly Incident[];
}

/** What happened to users on a real cluster, and what the report must say about it first. */
export interface Incident {
	readonly incident: string;
	happens(cluster: Cluster, which: 0 | 1): Promise<Happened | void>;
	/** ID of the first cause; missing if there must be none. */
	readonly cause?: string;
	/** IDs of the causes that must follow it. */
	readonly causesAfter?: readonly string[];
	/** What the text must also say. */
	readonly advises?: readonly RegExp[];
	/** The first line. */
	readonly says: RegExp;
	/** Checks whose findings are folded under the first cause if there are any. */
	readonly folds: readonly string[];
}

export interface Happened {
	readonly endpoints?: readonly string[];
	/** Further arguments of the command line. */
	readonly args?: readonly string[];
	/** Variables in the user's shell. */
	readonly env?: NodeJS.ProcessEnv;
	/** Flags of etcdctl with which the test reads and writes. */
	readonly rootFlags?: readonly string[];
	/** The action ends with another diagnosis, whose action must also be followed. */
	readonly diagnosesAgain?: true;
	/** What a person does for the first manual step. */
	byHand?(): Promise<void> | void;
	/** Throws unless the client that was affected works after the action. */
	isCured?(): Promise<void>;
	/** Undoes what the next incident does not expect. */
	end?(): Promise<void> | void;
}

export const settle = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms));

export async function membersByRole(cluster: Cluster, leads: boolean): Promise<Member[]> {
	const pages = await Promise.all(cluster.members.map(member => member.get('/metrics')));
	const metric = `\netcd_server_is_leader ${leads ? 1 : 0}\n`;
	return cluster.members.filter((_, index) => pages[index]?.body.includes(metric));
}

export async function followerOf(cluster: Cluster, which: 0 | 1): Promise<Member> {
	const follower = (await membersByRole(cluster, false))[which];
	if (!follower) {
		throw new Error('The cluster has no such follower.');
	}
	return follower;
}

export async function leaderOf(cluster: Cluster): Promise<Member> {
	const [leader] = await membersByRole(cluster, true);
	if (!leader) {
		throw new Error('The cluster has no leader.');
	}
	return leader;
}

export async function until(what: string, isTrue: () => Promise<boolean>): Promise<void> {
	const deadline = Date.now() + 30_000;
	while (!(await isTrue())) {
		if (Date.now() > deadline) {
			throw new Error(`This did not happen within 30 s: ${what}`);
		}
		await settle(100);
	}
}

/** Waits until another member reports that it has no connection to a peer. */
export function untilPeerIsLost(cluster: Cluster, lost: Member): Promise<void> {
	return until(`the peers lose ${lost.name}`, async () => {
		const others = cluster.members.filter(member => member !== lost);
		const pages = await Promise.all(others.map(member => member.get('/metrics')));
		return pages.every(page => /^etcd_network_active_peers\{.*\} 0$/m.test(page?.body ?? ''));
	});
}

export async function startAgain(member: Member): Promise<void> {
	await member.kill();
	member.launch([]);
	await member.ready();
}

/** Starts a follower with other flags. */
export const restartedWith =
	(flagsFor: (cluster: Cluster, follower: Member) => Promise<readonly string[]> | readonly string[]) =>
	async (cluster: Cluster, which: 0 | 1): Promise<Happened> => {
		const follower = await followerOf(cluster, which);
		const flags = await flagsFor(cluster, follower);
		await follower.stop();
		follower.launch(flags);
		await untilPeerIsLost(cluster, follower);
		// A member that has just started has not had the time to connect.
		await settle(2500);
		// For the next start.
		return { end: () => follower.removeFlags(flags.map(flag => flag.replace(/=.*/, ''))) };
	};

export function wipe({ dataDir }: Member): void {
	rmSync(dataDir, { recursive: true });
}

/** Starts a follower with an empty data directory, as after the loss of its disk. */
export const wipedWith =
	(flagsFor: (cluster: Cluster, follower: Member) => readonly string[]) =>
	async (cluster: Cluster, which: 0 | 1): Promise<void> => {
		const follower = await followerOf(cluster, which);
		await follower.stop();
		wipe(follower);
		const rejections = () => follower.log().split('cluster ID mismatch').length;
		const before = rejections();
		follower.launch(['--initial-cluster-state=new', ...flagsFor(cluster, follower)]);
		await until(`${follower.name} rejects its former peers`, async () => rejections() > before);
		await untilPeerIsLost(cluster, follower);
	};

export const initialOf = (members: readonly Member[]) =>
	`--initial-cluster=${members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',')}`;

export function pkiOf({ pki }: Cluster): NonNullable<Cluster['pki']> {
	if (!pki) {
		throw new Error('This incident needs a cluster with TLS.');
	}
	return pki;
}

/** Ignores the error of the write that is rejected. */
export async function fillUp(cluster: Cluster, options: Parameters<Cluster['fill']>[0]): Promise<void> {
	await cluster.fill(options).catch(error => {
		if (!String(error).includes('database space exceeded')) {
			throw error;
		}
	});
}

export const rootPassword = 'secret-of-root';

/** Not /health, which also fails while an alarm is active. */
export function untilJoined(member: Member): Promise<void> {
	return until(`${member.name} has a leader`, async () => {
		assert.ok(member.running, `${member.name} has ended:\n${member.log().slice(-3000)}`);
		return (await member.get('/metrics'))?.body.includes('\netcd_server_has_leader 1\n') === true;
	});
}

const acknowledged = new WeakMap<Cluster, number>();

/** Writes keys that every member must have after the action. */
export async function acknowledgeKeys(cluster: Cluster, count = 20): Promise<void> {
	const before = acknowledged.get(cluster) ?? 0;
	const member = cluster.members.findIndex(({ running }) => running);
	await cluster.fill({ bytes: count * 10, valueBytes: 10, prefix: `acknowledged/${before}`, member });
	acknowledged.set(cluster, before + count);
}

export async function assertKeysAndWrites(cluster: Cluster, flags: readonly string[]): Promise<void> {
	const voters = cluster.members.filter(({ learner }) => !learner);
	const check = async (member: Member) => {
		await member.ready();
		// Without pre-vote, as in etcd 3.4, a member that returns forces an election, which can drop a write or a read.
		const request = (...args: string[]) => {
			const send = () => cluster.etcdctl([...flags, ...args], { endpoint: member.clientUrl });
			return send().catch(error => {
				if (!String(error).includes('context deadline exceeded')) {
					throw error;
				}
				return send();
			});
		};
		await request('put', 'cured', 'yes');
		const keys = await request('get', '--prefix', '--keys-only', 'acknowledged/');
		assert.equal(keys.match(/^acknowledged/gm)?.length, acknowledged.get(cluster), `keys of ${member.name}`);
	};
	await Promise.all(voters.map(check));
}

export async function idOf(cluster: Cluster, { name }: Member): Promise<string> {
	const list = await cluster.etcdctl(['member', 'list']);
	return new RegExp(`^([0-9a-f]+), \\w+, ${name},`, 'm').exec(list)?.[1] ?? '';
}
