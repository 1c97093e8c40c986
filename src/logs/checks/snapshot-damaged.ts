import { logCheck } from '../log-check.ts';

/** A member cannot start from a damaged snapshot, or from one that does not match its database. */
export default logCheck({
	id: 'log/snapshot-damaged',
	title: 'Snapshot could not be read',
	remedy: 'Replace the member while the other members have quorum.',
	severity: 'error',
});
