import { formatBytes } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import type { KnownSnapshot } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { endpointTag, isOfCluster, seenCluster, type SeenCluster } from '../../../model/cluster-identity.ts';
import { answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { formatRoughly } from '../../../base/rough-duration.ts';

/** A snapshot can restore lost quorum or deleted data. Only info, because Quorum knows only its own snapshots. */
export default check({
	id: 'etcd/no-recent-snapshot',
	title: 'No recent snapshot found',
	remedy:
		'Run `quorum snapshot save`, or schedule snapshots with `quorum snapshot cronjob` or `quorum snapshot timer`.',
	severity: 'info',
	isHygiene: true,
	needs: ['snapshots', 'statuses', 'now'],
	helps: ['memberLists'],
	params: {
		ageDays: {
			default: 1,
			unit: 'days',
			description: 'Maximum age of the newest valid snapshot',
			source: 'Quorum default: twice the 12-hour snapshot interval of K3s and RKE2',
		},
	},
	*run({ snapshots, statuses, memberLists, now }, { ageDays }) {
		if (snapshots.length === 0) {
			yield {
				notApplicable: t('No snapshots were saved from this machine. Snapshots taken elsewhere are not visible.'),
			};
			return;
		}
		const cluster = seenCluster({ statuses, memberLists, now });
		if (cluster.clusterId === '') {
			yield* answered(statuses, 'statuses');
			return;
		}
		const alike = snapshots.filter(snapshot => isAlike(snapshot, cluster));
		const own = alike.filter(snapshot => !isSavedElsewhere(snapshot, cluster));
		const limitMs = ageDays * 86_400_000;
		const outcomes = own.length === 0 ? [noneKnown()] : [...judge(own, now, limitMs)];
		const recent = alike.find(({ state, takenAt }) => state === 'good' && now - takenAt <= limitMs);
		yield* recent && outcomes.length > 0 ? [notProven(recent)] : outcomes;
	},
});

function isAlike({ clusterId, memberIds, revision = 0, takenAt }: KnownSnapshot, cluster: SeenCluster): boolean {
	return isOfCluster({ clusterId, memberIds: memberIds ?? cluster.memberIds, revision }, takenAt, cluster);
}

function isSavedElsewhere({ endpointTags = [] }: KnownSnapshot, { endpoints }: SeenCluster): boolean {
	return endpointTags.length > 0 && !endpoints.some(url => endpointTags.includes(endpointTag(url)));
}

function notProven({ file }: KnownSnapshot): Outcome {
	return {
		unknown: t('{0} was saved from another address. It can be of another cluster with the same ID.', file),
		missing: ['snapshots'],
	};
}

function noneKnown(): Outcome {
	return {
		unknown: t('No snapshots of this cluster were saved from this machine. Snapshots taken elsewhere are not visible.'),
		missing: ['snapshots'],
	};
}

function* judge(own: readonly KnownSnapshot[], now: number, limitMs: number): Iterable<Outcome> {
	const subject = { kind: 'cluster' } as const;
	const good = own.filter(({ state }) => state === 'good').sort((a, b) => b.takenAt - a.takenAt);
	const [newest] = good;
	if (!newest) {
		yield {
			message: t(
				'All {0} snapshots saved from this machine are missing or have changed since they were verified.',
				own.length,
			),
			subject,
		};
	} else if (now - newest.takenAt > limitMs) {
		const { file, sizeBytes, takenAt } = newest;
		const age = formatRoughly(now - takenAt);
		yield {
			message: t(
				'The newest valid snapshot saved from this machine, {0} ({1}), is {2} old.',
				file,
				formatBytes(sizeBytes),
				age,
			),
			subject,
		};
	}
}
