/** Every call that changes a member or a cluster, or saves its data. The executor has one entry for each. */
export type EtcdCall =
	| {
			readonly name: 'snapshot';
			/** Destination file on this machine. */
			readonly path: string;
	  }
	| {
			/** Resends the writes in a WAL after a given entry. */
			readonly name: 'reapply';
			/** A copy of a data directory on this machine. */
			readonly path: string;
			readonly after: number;
			/** Keys that changed after this revision are not overwritten. */
			readonly revision: number;
	  }
	| {
			readonly name: 'put';
			readonly key: string;
			readonly value: string;
			/** The revision of the key that is replaced; 0 if it did not exist. */
			readonly revision: number;
			readonly unless: readonly string[];
	  }
	| {
			readonly name: 'delete';
			readonly key: string;
			readonly isPrefix: boolean;
			/** No key that changed after this revision is deleted. */
			readonly revision: number;
			/** Nothing is changed if there are keys with one of these prefixes: those of running API servers. */
			readonly unless: readonly string[];
	  }
	| { readonly name: 'defragment' }
	| {
			readonly name: 'compact';
			readonly revision: number;
			/** Waits until the space is free within the database. */
			readonly physical: boolean;
	  }
	| { readonly name: 'disarm'; readonly memberId: string; readonly alarm: 'NOSPACE' | 'CORRUPT' }
	| { readonly name: 'member-add'; readonly peerUrls: readonly string[]; readonly isLearner: boolean }
	| { readonly name: 'member-promote'; readonly member: MemberRef }
	| { readonly name: 'member-update'; readonly memberId: string; readonly peerUrls: readonly string[] }
	| { readonly name: 'member-remove'; readonly memberId: string }
	| { readonly name: 'move-leader'; readonly targetId: string }
	/** Checks whether a downgrade is allowed. The same RPC also starts and cancels it. */
	| { readonly name: 'downgrade-validate'; readonly version: string }
	| { readonly name: 'downgrade-cancel' };

/** A member that is not yet added has no ID and is identified by its peer URL. */
export type MemberRef = { readonly id: string } | { readonly peerUrl: string };

/** Read-only queries before and after a step. */
export type EtcdQuestion =
	/** Every endpoint answers a linearizable read, and there are no errors except the expected alarms. */
	| { readonly name: 'healthy'; readonly despite?: readonly ('NOSPACE' | 'CORRUPT')[] }
	/** The cluster has a leader, which is not the member at the endpoint. */
	| { readonly name: 'not-leader' }
	| { readonly name: 'leader'; readonly memberId: string }
	| { readonly name: 'compacted'; readonly revision: number }
	/** The alarm is not active, on any member or on the given one. */
	| { readonly name: 'no-alarm'; readonly alarm: 'NOSPACE' | 'CORRUPT'; readonly memberId?: string }
	| { readonly name: 'member-listed'; readonly member: MemberRef; readonly isLearner?: boolean }
	| { readonly name: 'member-gone'; readonly memberId: string }
	| { readonly name: 'peer-urls'; readonly memberId: string; readonly peerUrls: readonly string[] }
	/** The learner has applied at least this share of the leader's entries and, unless the share is 0, receives new ones. */
	| { readonly name: 'caught-up'; readonly member: MemberRef; readonly ratio: number }
	/** Without the member, enough voters can vote for a quorum. If it stays a member, the quorum does not shrink. */
	| { readonly name: 'quorum-without'; readonly memberId: string; readonly staysMember?: boolean }
	/** The member at each endpoint has at least this quota. */
	| { readonly name: 'quota-at-least'; readonly bytes: number }
	/** All endpoints have the same hash at the newest common revision. */
	| { readonly name: 'same-data' }
	| { readonly name: 'no-downgrade' }
	/** No etcd responds at any of the endpoints. */
	| { readonly name: 'silent' };
