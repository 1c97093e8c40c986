/** Names of `surface.json` that went on purpose. */
export interface Removal {
	readonly group: string;
	readonly names: readonly string[];
	/** The changelog has this in backticks, in the upgrade step. */
	readonly mention: string;
}

/** Old and new ID. The old check is gone. */
export const renamedChecks = [
	['config/apiserver-flag-unknown', 'config/flag-unknown'],
	['config/cluster-api-argument-twice', 'config/flag-twice'],
	['config/etcd-flag-twice', 'config/flag-twice'],
	['config/static-pod-argument-with-blank', 'config/argument-unexpected'],
] as const;

/** Old and new ID. The old check still exists, but some of its findings have moved. */
export const movedFindings = [
	['config/apiserver-file-unmounted', 'config/flags-conflict'],
	['config/apiserver-storage-unusual', 'config/flag-value-invalid'],
	['config/component-config-invalid', 'config/flags-conflict'],
	['config/duplicate-key', 'config/separator-missing'],
	['config/etcd-flag-deprecated', 'config/flag-twice'],
	['config/etcd-flag-set-by-kubeadm', 'config/etcd-initial-cluster-invalid'],
	['config/etcd-flag-set-by-kubeadm', 'config/static-pod-volume-missing'],
	['config/talos-etcd-invalid', 'config/flag-set-by-distribution'],
] as const;

const editorCommands = ['quorum.compactEtcd', 'quorum.disarmAlarm', 'quorum.showGuide', 'quorum.showMemberLogs'];

/** No other name of a release may go. Stored fields never go. */
export const removals: readonly Removal[] = [
	...renamedChecks.map(([id]) => ({ group: 'checks', names: [id], mention: id })),
	...editorCommands.map(id => ({ group: 'editorCommands', names: [id], mention: id })),
	{ group: 'reportFields', names: ['.causes[].verify'], mention: 'verify' },
	{
		group: 'reportFields',
		names: ['', '[].because', '[].cause', '[].verify'].map(field => `.causes[].alternatives${field}`),
		mention: 'alternatives',
	},
];

export function withoutRemoved(group: string, names: readonly string[] = []): string[] {
	const removed = removals.filter(each => each.group === group).flatMap(each => each.names);
	return names.filter(name => !removed.includes(name));
}

/** The upgrade step for the suppression comments in a file. */
export function withNewIds(text: string): string {
	return [...renamedChecks, ...movedFindings].reduce((all, [old, id]) => all.replaceAll(old, `${id}, ${old}`), text);
}
