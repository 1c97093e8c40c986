import { slowness } from './counting.ts';
import { inK3s } from './k3s.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type LogRule } from './rule.ts';
import { composed, onlyIf, overwriting } from '../../procedures/remedy.ts';

/** Applications use SQLite, too. The API server quotes the errors of its datastore. */
const ofSqlite = { ...inK3s, components: [...inK3s.components, 'kube-apiserver'] } as const;

/** Source: messages of kine, through which K3s uses SQLite, MySQL or PostgreSQL, and the result codes of SQLite. */
export const kineRules: readonly LogRule[] = rulesOf(
	['K3s/RKE2'],
	[
		{
			...ofSqlite,
			id: 'sqlite-damaged',
			pattern: /database disk image is malformed|file is not a database/,
			because: 'the SQLite datastore of {0} is damaged',
			remedy: composed(
				'Stop the service, and copy server/db and server/token from the data directory to another disk. Read `dmesg` for disk errors. Without a backup, try `.recover` of sqlite3 on a copy. Do not delete state.db: the server would start an empty cluster.',
				onlyIf(
					'Read state.db and your latest backup with `quorum inspect`. Continue only if it finds damage in the first, and none in the backup.',
					overwriting('For that backup, `quorum snapshot restore state.db --hosts hosts.json` prints the steps.'),
				),
			),
			includesStart: true,
		},
		{
			...ofSqlite,
			id: 'sqlite-full',
			pattern: /database or disk is full/,
			layer: 'host',
			because: '{0} cannot write its SQLite datastore, because a disk is full',
			remedy:
				'Check `df -h` and `df -i` for the data directory and /var/tmp, and free space, for example old logs and unused images. Do not delete state.db-wal: it has the newest data.',
		},
		{
			...ofSqlite,
			id: 'sqlite-locked',
			pattern: /database is locked/,
			counts: 'if-lasting',
			because: 'the SQLite datastore of {0} stays locked for too long',
			remedy: remedies.slowDatastore,
		},
		{
			id: 'kine-not-opened',
			pattern: /creating storage endpoint: (?:building kine: )?(.+)/,
			because: '{0} cannot open its datastore: {1}',
			remedy:
				'With an external database, check that it runs, and the address, user and password in `datastore-endpoint`. Keep that setting: without it, the server starts an empty cluster. With SQLite, check the disk of server/db in the data directory.',
		},
		{ pattern: /^Compact failed: /, topic: 'kine-compaction-failing', name: 'Compact failed' },
		{ pattern: /^Slow SQL\b/, topic: 'kine-slow', name: 'Slow SQL', ...slowness },
		{ pattern: /^COMPACT compacted from \d/, topic: 'normal', name: 'COMPACT compacted from …' },
	],
);
