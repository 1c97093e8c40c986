import { t } from '../../base/localize.ts';
import type { Check } from '../../engine/check.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { HostReply } from '../../model/host.ts';
import type { SqliteJudgment } from '../../storage/analysis/sqlite.ts';
import { hostCheck, type HostCheck } from './fault.ts';
import { isRead } from './machine.ts';

/** A check of the file `state.db`, for that of each host. */
export function sqliteCheck<P extends string>(
	id: CheckId,
	{ title, remedy, severity, params }: Check,
	judge: SqliteJudgment<P>,
): HostCheck {
	const judged = hostCheck<string>({
		...{ id, title, remedy, severity, params },
		layer: 'etcd',
		reads: ['data'],
		*faults({ name, state: { sqlite } }, values) {
			const message = sqlite && judge(sqlite, t('{0} on {1}', sqlite.path, name), values);
			if (message !== undefined) {
				yield { message };
			}
		},
	});
	return {
		...judged,
		run(facts, values, at) {
			const hosts = facts.hosts.filter(mayHaveSqlite);
			return hosts.length > 0
				? judged.run({ ...facts, hosts }, values, at)
				: [{ notApplicable: t('No SQLite database found.') }];
		},
	};
}

function mayHaveSqlite(host: HostReply): boolean {
	if (!('state' in host)) {
		return false;
	}
	const { datastore, distribution } = host.state;
	return datastore ? datastore === 'sqlite' : distribution === 'k3s' && !isRead(host.state, 'data');
}
