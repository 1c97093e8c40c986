/** Old IDs of merged checks by new ID: settings and comments with old IDs keep working. */
const formerIds: Readonly<Record<string, readonly string[]>> = {
	'config/argument-unexpected': ['config/static-pod-argument-with-blank'],
	'config/flag-unknown': ['config/apiserver-flag-unknown'],
	'config/flag-twice': ['config/etcd-flag-twice', 'config/cluster-api-argument-twice'],
};

/** All IDs that a user can use for a check. */
export function idsOf(check: string): readonly string[] {
	return [check, ...(formerIds[check] ?? [])];
}

/** The present ID of a check that a user names by any of its IDs. */
export function presentIdOf(id: string): string {
	return Object.keys(formerIds).find(check => idsOf(check).includes(id)) ?? id;
}
