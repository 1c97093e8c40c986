import { logCheck } from '../log-check.ts';

/** A member without its WAL does not know which entries it acknowledged, so etcd does not start. */
export default logCheck({
	id: 'log/wal-damaged',
	title: 'WAL could not be read',
	remedy:
		'If the other members have quorum, run `quorum member replace NAME`. Do not delete WAL files. After a repair, check the disk.',
	severity: 'error',
});
