const timedChecks = [
	'heartbeats-late',
	'leader-changes',
	'one-slow-disk',
	'packets-lost',
	'process-pauses',
	'slow-apply',
	'slow-backend-commit',
	'slow-peer-round-trip',
	'slow-read',
	'slow-requests',
	'slow-wal-fsync',
];

/** Settings that turn off the checks which a busy machine can fail. */
export const withoutTimedChecks = {
	'quorum.severity': Object.fromEntries(timedChecks.map(name => [`etcd/${name}`, 'off'])),
};
