import { atOnce } from '../../base/at-once.ts';
import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import type { Check } from '../../engine/check.ts';
import { latenciesOf } from '../../etcd/analysis/latency.ts';
import slowBackendCommit from '../../etcd/checks/performance/slow-backend-commit.ts';
import slowWalFsync from '../../etcd/checks/performance/slow-wal-fsync.ts';
import type { Facts } from '../../model/facts.ts';
import { marks } from './bar.ts';
import { chartTable } from './chart-table.ts';
import { html, type Html } from './html.ts';

/** The disk latencies that the checks judged, with one mark for each member. */
export function latencySection({ metrics = [], now = 0 }: Partial<Facts>): Html | undefined {
	const kinds = [
		{ name: t('WAL fsync'), family: 'etcd_disk_wal_fsync_duration_seconds', check: slowWalFsync },
		{ name: t('Backend commit'), family: 'etcd_disk_backend_commit_duration_seconds', check: slowBackendCommit },
	];
	const rows = kinds.flatMap(({ name, family, check }) => {
		const latencies = atOnce(latenciesOf({ metrics, now }, family, () => ''))
			.map(({ reply, p99 }) => ({ member: reply.memberName || reply.endpoint, ms: p99.estimate * 1000 }))
			.filter(({ ms }) => Number.isFinite(ms))
			.sort((a, b) => b.ms - a.ms);
		return latencies[0] ? [row(name, latencies, latencies[0], limitOf(check))] : [];
	});
	return rows.length === 0
		? undefined
		: chartTable(t('Disk latency (p99)'), [t('Operation'), t('Slowest member'), t('Limit')], rows);
}

interface Measured {
	readonly member: string;
	readonly ms: number;
}

function limitOf({ params }: Check): number {
	return params['warnMs']?.default ?? 0;
}

function row(name: string, all: readonly Measured[], slowest: Measured, limitMs: number): Html {
	return html`<tr>
		<th scope="row">${name}</th>
		<td class="chart">
			${marks(
				all.map(({ ms }) => ms),
				limitMs,
			)}
		</td>
		<td>${slowest.member}: ${formatDuration(slowest.ms)}</td>
		<td>${formatDuration(limitMs)}</td>
	</tr> `;
}
