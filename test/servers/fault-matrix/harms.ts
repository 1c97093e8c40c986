import { join } from 'node:path';
import type { Cluster, Member } from '../../support/etcd-cluster.ts';
import { makePki } from '../../support/pki.ts';
import { fillUp, pkiOf, settle, until, untilJoined } from './scene.ts';
import { slowDown } from './slowness.ts';

/** A fault of one member that can be combined with others. */
export interface Harm {
	readonly name: string;
	/** Needs writes that succeed, so it is applied before other faults. */
	readonly isEarly?: true;
	apply(cluster: Cluster, member: Member): Promise<Undo | void>;
}

/** Ends what would outlive the cluster. */
export type Undo = () => Promise<void> | void;

export const quotaBytes = 16 * 1024 ** 2;

const dayMs = 86_400_000;

export const killed: Harm = { name: 'killed', apply: (_, member) => member.kill() };

export const frozen: Harm = { name: 'frozen', apply: async (_, member) => member.pause() };

/** The process runs for `runMs` after each pause, as under a tight CPU limit or on a host that swaps. */
export function starved(pauseMs: number, runMs = 20): Harm {
	return {
		name: `paused for ${pauseMs} ms at a time`,
		async apply(_, member) {
			const timers: NodeJS.Timeout[] = [];
			const pause = () => {
				member.pause();
				timers[0] = setTimeout(resume, pauseMs);
			};
			const resume = () => {
				member.resume();
				timers[0] = setTimeout(pause, runMs);
			};
			pause();
			return () => {
				clearTimeout(timers[0]);
				member.resume();
			};
		},
	};
}

/** Longer than any test. */
export const foreverMs = 600_000;

export function slowDisk(delayMs: number, part: 'disk' | 'database' = 'disk'): Harm {
	return {
		name: delayMs === foreverMs ? `${part} hangs` : `${part} syncs in ${delayMs} ms`,
		async apply(cluster, member) {
			const file = part === 'database' ? join(member.dataDir, 'member', 'snap', 'db') : undefined;
			return (await slowDown(cluster, cluster.members.indexOf(member), delayMs, file)).end;
		},
	};
}

/** Delays the connections to its peer port, which carry all that it sends. */
export function slowPeer(delayMs: number): Harm {
	return {
		name: `peer traffic takes ${delayMs} ms`,
		async apply(_, { peerProxy }) {
			if (!peerProxy) throw new Error('This fault needs a proxy in front of the peer port.');
			peerProxy.delayMs = delayMs;
			return () => void (peerProxy.delayMs = 0);
		},
	};
}

export const peerPortClosed: Harm = { name: 'peer port closed', apply: async (_, member) => member.peerProxy?.close() };

async function restartWith(member: Member, flags: readonly string[]): Promise<void> {
	const starts = () => member.log().split('now serving peer/client').length;
	await member.kill();
	const before = starts();
	member.launch(flags);
	await until(`${member.name} listens`, async () => starts() > before);
}

export function serverCertificate(daysLeft: number): Harm {
	return {
		name: `server certificate has ${daysLeft} days left`,
		isEarly: true,
		async apply(cluster, member) {
			const { cert, key } = await pkiOf(cluster).issue(`server-${member.name}-${daysLeft}`, {
				notBefore: new Date(Date.now() - 365 * dayMs),
				notAfter: new Date(Date.now() + daysLeft * dayMs),
			});
			await restartWith(member, [`--cert-file=${cert}`, `--key-file=${key}`]);
			await untilJoined(member);
		},
	};
}

export const foreignPeerCertificate: Harm = {
	name: 'peer certificate from another CA',
	async apply({ dir }, member) {
		const { peer } = await makePki(join(dir, `other-pki-${member.name}`));
		await restartWith(member, [`--peer-cert-file=${peer.cert}`, `--peer-key-file=${peer.key}`]);
	},
};

export function filled(share: number): Harm {
	return {
		name: `database at ${share * 100} % of its quota`,
		isEarly: true,
		async apply(cluster, member) {
			const options = { prefix: `filled/${share}`, member: cluster.members.indexOf(member) };
			// In steps, because the size counts only after a commit, and pages that a commit frees add to it.
			for (let step = 0; ; step++) {
				await settle(250);
				const page = (await member.get('/metrics'))?.body ?? '';
				const size = Number(/^etcd_mvcc_db_total_size_in_bytes (\S+)/m.exec(page)?.[1]);
				const missing = share * quotaBytes - size;
				if (missing <= 0) return;
				if (Number.isNaN(missing)) continue;
				await fillUp(cluster, {
					...options,
					prefix: `${options.prefix}/${step}`,
					bytes: share > 1 ? missing : missing / 2,
				});
				if (share > 1) return;
			}
		},
	};
}

export const corrupt: Harm = {
	name: 'changed data',
	isEarly: true,
	async apply(cluster, member) {
		const value = Buffer.alloc(1000, 'sound');
		await cluster.etcdctl(['put', 'altered', value.toString()]);
		await settle(500);
		await cluster.corruptMember(cluster.members.indexOf(member), value, Buffer.alloc(1000, 'harm!'));
	},
};
