/**
 * A kind of fault in which a check fails although the fault is elsewhere. A cause of that kind explains the findings of
 * all such checks: `npm run generate` lists them in `checksBySymptom`.
 */
export type Symptom =
	/** A voter does not respond, or is disconnected from its peers. */
	| 'outage'
	/** The members elect a leader. */
	| 'election'
	/** A member is slow, but still works. */
	| 'delay'
	/** A member waits for the leader or for a majority. */
	| 'waiting'
	/** A member runs, but too many others do not. */
	| 'noQuorum'
	/** Clients put any kind of load on a member. */
	| 'load'
	/** Writes to the disk of a member take long. */
	| 'slowDisk'
	/** A node is down. The checks of `outage` need not declare this, too. */
	| 'nodeDown'
	/** An object lacks something that it depends on. */
	| 'dependent'
	/** The same for an object that many others need, so that the fault spreads. */
	| 'spreading'
	/** A Cluster API object waits for another. */
	| 'blocked';
