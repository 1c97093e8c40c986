import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { newestOf, sampleValue } from '../../analysis/counters.ts';
import type { Sample } from '../../../model/facts.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation } from '../../../procedures/remedy.ts';

/** Without free file descriptors, etcd cannot accept clients or open WAL files: it exits or hangs. */
export default check({
	id: 'etcd/file-descriptors-low',
	title: 'Member is running out of file descriptors',
	remedy: byInstallation({
		usual: 'Raise the limit (LimitNOFILE in the systemd unit), and find the clients that keep opening connections.',
		talos: 'Find the clients that keep opening connections. If they are needed, raise the limit of the container.',
		statefulSet:
			'Find the clients that keep opening connections. If they are needed, raise the limit of the container.',
	}),
	needsRestart: true,
	severity: 'warning',
	needs: ['metrics'],
	params: {
		warnPercent: {
			default: 80,
			unit: 'percent',
			description: 'Share of the limit that causes a warning',
			source: 'etcd log "80% of file descriptors are used"',
		},
	},
	*run({ metrics }, { warnPercent }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const use = useOf(newestOf(reply));
			if (!use) {
				yield { unknown: t('{0} does not report its file descriptors.', labelOf(reply)) };
			} else if ((use.open / use.limit) * 100 >= warnPercent) {
				yield {
					message: t('{0} uses {1} of its {2} file descriptors.', labelOf(reply), use.open, use.limit),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
	},
});

/** The Prometheus process metrics are current; etcd updates its own only periodically. */
function useOf(samples: readonly Sample[]): { readonly open: number; readonly limit: number } | undefined {
	for (const [used, most] of [
		['process_open_fds', 'process_max_fds'],
		['os_fd_used', 'os_fd_limit'],
	] as const) {
		const [open, limit] = [sampleValue(samples, used), sampleValue(samples, most)];
		if (open !== undefined && limit !== undefined && limit > 0) {
			return { open, limit };
		}
	}
	return undefined;
}
