import { newestOf, sampleValue } from '../../../etcd/analysis/counters.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { requestsByResource } from '../../../etcd/analysis/load-by-resource.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { manualCause } from '../../../engine/cause.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { findClient } from '../../../etcd/steps/client-steps.ts';
import { starvedCauses } from './client-overload.ts';

/** The number of watchers only grows: a client opens watches and never closes them. */
export default manualCause({
	id: 'etcd/watches-not-closed',
	title: 'Client is not closing its watches',
	needs: ['metrics'],
	uses: ['apiServerMetrics'],
	explains: [
		'etcd/watchers-growing',
		'etcd/slow-watchers',
		'etcd/file-descriptors-low',
		'etcd/slow-apply',
		'etcd/slow-read',
		'etcd/slow-requests',
		'etcd/heartbeats-late',
	],
	*find({ metrics, apiServerMetrics }, findings) {
		for (const found of findings.filter(({ check }) => check === 'etcd/watchers-growing')) {
			const { subject } = found;
			const reply = answersOf(metrics).find(each => subject.kind === 'member' && each.endpoint === subject.endpoint);
			if (reply) {
				const samples = newestOf(reply);
				const streams = sampleValue(samples, 'etcd_debugging_mvcc_watch_stream_total');
				const memory = sampleValue(samples, 'process_resident_memory_bytes');
				const watchers = sampleValue(samples, 'etcd_debugging_mvcc_watcher_total') ?? 0;
				yield {
					because: t('{0} has {1} {1|watcher|watchers}, which a client does not close', nameOf(reply), watchers),
					evidence: [
						found.message,
						...(streams === undefined || memory === undefined
							? []
							: [t('Watch streams: {0}. The process uses {1} of memory.', streams, formatBytes(memory))]),
						...requestsByResource(apiServerMetrics),
					],
					action: [
						findClient(reply),
						manual(
							t(
								'Restart this client, and make it cancel the watches that it no longer needs. One connection can have all of them.',
							),
						),
					],
					impact: 'load',
					leadsTo: starvedCauses,
					anchor: etcdFlagAnchor(['listen-client-urls'], reply),
					explains: findingsAbout(findings, [reply]),
				};
			}
		}
	},
});
