const masked = `["']?__removed__["']?`;

/** A variable, a key of etcd's file, an item of a pod's command, and a flag in a unit that more of the command follows. */
const tokenLines = [
	`ETCD_INITIAL_CLUSTER_TOKEN=${masked}`,
	`initial-cluster-token: +${masked}`,
	`- --initial-cluster-token=${masked}`,
	`--initial-cluster-token[= ]${masked} +\\\\`,
];

const tokenLine = new RegExp(`^[ \\t]*(?:${tokenLines.join('|')})\\n`, 'm');

/**
 * The earlier text without its masked `initial-cluster-token`, if the present text has lost that setting. etcd reads it only when it
 * founds a cluster, and a plan starts no member that would do so. Undefined if there is nothing to leave out.
 */
export function omitLostToken(earlier: string, present: string): string | undefined {
	const isLost = tokenLine.test(earlier) && !/initial.cluster.token/i.test(present);
	return isLost ? earlier.replace(tokenLine, '') : undefined;
}
