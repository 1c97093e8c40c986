/**
 * The kinds of fault in which a check fails although the fault is elsewhere. A check declares them in `symptomOf`, and
 * `npm run generate` lists the checks of each kind in symptom-checks.ts, so that a cause can name them without loading them.
 */
export const symptoms = {
	outage: 'A voter does not respond, or is disconnected from its peers.',
	election: 'The members elect a leader.',
	delay: 'A member is slow, but still works.',
	waiting: 'A member waits for the leader or for a majority.',
	noQuorum: 'A member runs, but too many others do not.',
	load: 'Clients put any kind of load on a member.',
	slowDisk: 'Writes to the disk of a member take long.',
	nodeDown: 'A node is down. The checks of `outage` need not declare this, too.',
	dependent: 'An object lacks something that it depends on. Not for a mistake in the object itself.',
	spreading: 'Like `dependent`, for an object that many others need: the finding shows how the fault spreads.',
	blocked: 'A Cluster API object waits for another. Not for a mistake in the object itself.',
} as const;

export type Symptom = keyof typeof symptoms;
