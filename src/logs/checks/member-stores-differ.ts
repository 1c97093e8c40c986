import { logCheck } from '../log-check.ts';

/** After the upgrade, members that were removed long ago may reappear. */
export default logCheck({
	id: 'log/member-stores-differ',
	title: 'Member lists of v2 store and database differ',
	remedy:
		'Upgrade every member to the latest 3.5 patch release before you upgrade to 3.6, and compare the member lists afterwards. Restart one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
});
