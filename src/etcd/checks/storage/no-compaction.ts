import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { formatDuration } from '../../../base/duration.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';
import { answered, answersOf, memberNames } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { compactsAutomatically } from '../../../model/flags.ts';

/** Without compaction, the database only grows. In Kubernetes, the API server compacts every five minutes. Elsewhere, compaction must be configured. */
export default check({
	id: 'etcd/no-compaction',
	title: 'Old revisions are not compacted',
	remedy:
		'With Kubernetes, check why the API server does not compact. Otherwise, set --auto-compaction-retention. Compaction permanently deletes older values of keys.',
	needsRestart: true,
	severity: 'info',
	needs: ['now', 'statuses', 'metrics'],
	helps: ['hashes', 'manifests'],
	params: {
		historyRevisions: {
			default: 100_000,
			unit: 'count',
			description: 'Revisions since the last compaction',
			source: 'Quorum default: far more than remain with hourly compaction',
		},
		kubernetesMinutes: {
			default: 15,
			unit: 'minutes',
			description: 'Time without compaction that causes a warning, if a file configures kube-apiserver',
			source: 'Quorum default: three times the default of --etcd-compaction-interval',
		},
	},
	*run(facts, { historyRevisions, kubernetesMinutes }) {
		const { statuses } = facts;
		const members = yield* answered(ofCluster(statuses, statuses), 'statuses');
		const compacted = compactRevisionOf(facts);
		if (compacted === undefined) {
			yield { unknown: t('Neither the metrics nor a hash show the last compaction.'), missing: ['metrics', 'hashes'] };
			return;
		}
		const history = Math.max(0, ...members.map(({ answer }) => answer.revision)) - Math.max(0, compacted);
		const sinceMs = facts.manifests.some(spec => spec.component === 'kube-apiserver') ? sinceCompactionMs(facts) : 0;
		const found = {
			subject: { kind: 'cluster' },
			anchor: etcdFlagAnchor(['auto-compaction-retention']),
		} as const;
		if (sinceMs > kubernetesMinutes * 60_000) {
			yield {
				...found,
				severity: 'warning',
				message: t(
					'No compaction has run for {0}. The API server should compact every 5 minutes.',
					formatDuration(sinceMs),
				),
			};
		} else if (history > historyRevisions) {
			yield {
				...found,
				message:
					compacted > 0
						? t('{0} {0|revision|revisions} {0|has|have} been written since the last compaction.', history)
						: t('etcd was never compacted and keeps all {0} {0|revision|revisions}.', history),
				...(compacted <= 0 && enabling(facts)),
			};
		}
	},
});

/** The members do not report their retention, so one that a file sets is not replaced. An API server compacts by itself. */
function enabling({
	statuses,
	manifests,
}: Pick<Facts, 'statuses' | 'manifests'>): Pick<Problem, 'proposal' | 'remedy'> {
	const flag = 'auto-compaction-retention';
	const inFile = manifests.find(({ flags }) => compactsAutomatically(flags))?.flags[flag];
	if (inFile !== undefined) {
		return {
			remedy: t(
				'A file sets --auto-compaction-retention={0}, which etcd does not report. If the file is applied, wait for the first compaction. Otherwise, apply it to one member at a time, and only while the cluster tolerates a failure.',
				inFile,
			),
		};
	}
	const proposal = {
		component: 'etcd',
		members: memberNames(ofCluster(statuses, statuses)),
		flags: { 'auto-compaction-mode': 'periodic', [flag]: '1h' },
		accepted: { flag, min: Number.MIN_VALUE },
	};
	return manifests.some(({ component }) => component === 'kube-apiserver') ? {} : { proposal };
}

type Sources = Pick<Facts, 'now' | 'metrics' | 'hashes' | 'statuses'>;

/** Compaction is replicated through raft, so the highest value applies to all members; 0 or -1 before the first one. */
function compactRevisionOf({ metrics, hashes, statuses }: Sources): number | undefined {
	const reported = [
		...valuesOf('etcd_debugging_mvcc_compact_revision', { metrics, statuses }),
		...answersOf(ofCluster(hashes, statuses)).map(({ answer }) => answer.compactRevision),
	];
	return reported.length > 0 ? Math.max(...reported) : undefined;
}

/** Time since the last compaction or, if there was none, since the first member with a known start time started. */
function sinceCompactionMs({ now, metrics, statuses }: Pick<Sources, 'now' | 'metrics' | 'statuses'>): number {
	const last = valuesOf('etcd_debugging_mvcc_db_compaction_last', { metrics, statuses });
	const starts = valuesOf('process_start_time_seconds', { metrics, statuses });
	const from = Math.max(0, ...last) || Math.min(...starts);
	return last.length > 0 && Number.isFinite(from) ? now - from * 1000 : 0;
}

function valuesOf(name: string, { metrics, statuses }: Pick<Sources, 'metrics' | 'statuses'>): number[] {
	return answersOf(ofCluster(metrics, statuses)).flatMap(({ answer }) =>
		(answer.second ?? answer.first).filter(sample => sample.name === name).map(({ value }) => value),
	);
}
