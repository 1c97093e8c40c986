import type { Topic } from './topic.ts';

export const etcdVersionTopics = [
	/** Members more than one minor version apart reject each other. */
	{
		id: 'log/versions-incompatible',
		title: 'Member versions are not compatible',
		because: 'the members run etcd versions that are not compatible',
		remedy:
			'Bring all members to the same minor version, one minor version at a time. Restart one member at a time, and only while the cluster tolerates a failure.',
		severity: 'error',
	},
	/** After the upgrade, members that were removed long ago may reappear. */
	{
		id: 'log/member-stores-differ',
		title: 'Member lists of v2 store and database differ',
		because: 'the v2 store and the database of {0} list different members',
		remedy:
			'Upgrade every member to the latest 3.5 patch release before you upgrade to 3.6, and compare the member lists afterwards. Restart one member at a time, and only while the cluster tolerates a failure.',
		severity: 'warning',
	},
	/** etcd 3.6 does not start while v2 keys exist. */
	{
		id: 'log/v2-content',
		title: 'etcd v2 data blocks the upgrade',
		because: '{0} has v2 data, which blocks the upgrade',
		remedy:
			'Migrate or delete the v2 data with etcd 3.5 or older. Export the keys first: a snapshot does not contain v2 data.',
		severity: 'error',
	},
	/** An older etcd can misinterpret data that a newer one wrote. */
	{
		id: 'log/version-refused',
		title: 'etcd rejected the data version or a downgrade',
		because: 'etcd does not accept the version of its data',
		remedy:
			'Start the same version of etcd that wrote the data. To go back to an older minor version, run `etcdctl downgrade enable VERSION` first.',
		severity: 'error',
	},
	/** 3.7 does not start with flags that 3.6 only warned about. */
	{
		id: 'log/flags-deprecated',
		title: 'Flags are deprecated or ignored',
		remedy: 'Replace the flags before the next upgrade. `quorum lint FILE` shows their new names.',
		severity: 'info',
	},
] as const satisfies readonly Topic[];
