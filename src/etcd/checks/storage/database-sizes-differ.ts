import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { formatBytes, MiB } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { compared } from '../../analysis/cluster.ts';
import type { Status } from '../../../model/facts.ts';
import { labelOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation, composed } from '../../../procedures/remedy.ts';
import { defragmentInSet } from '../../../procedures/member-remedies.ts';

/** A member that is further behind has less data for that reason. Source: DefaultSnapshotCatchUpEntries of etcd. */
const caughtUpEntries = 5000;

/**
 * Voters have the same keys, so the size in use must be similar. A large difference means that a member is not
 * compacted or has different data. The file size is not compared, because defragmentation reduces it.
 */
export default check({
	id: 'etcd/database-sizes-differ',
	title: 'Database sizes differ between members',
	remedy: byInstallation({
		usual:
			'Compare the members at one revision with `quorum diagnose --deep`. If the hashes match, run `quorum defrag NAME` for the larger database.',
		statefulSet: composed(
			'Compare the members at one revision with `quorum diagnose --deep`.',
			'If the hashes match, the larger database is only fragmented.',
			defragmentInSet,
		),
	}),
	severity: 'info',
	needs: ['statuses'],
	helps: ['memberLists'],
	params: {
		ratio: {
			default: 2,
			unit: 'ratio',
			description: 'Ratio of the largest to the smallest size in use',
			source: 'Quorum default: pages of a database that was never defragmented can be half full',
		},
		warnRatio: {
			default: 4,
			unit: 'ratio',
			description: 'Ratio of the largest to the smallest size in use that causes a warning',
			source: 'Quorum default: twice the ratio that half-full pages can cause',
		},
		minDifferenceBytes: {
			default: 100 * MiB,
			unit: 'bytes',
			description: 'Minimum difference in size',
			source: 'Minimum size for the fragmentation alert of the etcd mixin',
		},
	},
	*run(facts, { ratio, warnRatio, minDifferenceBytes }) {
		const seen = (yield* compared(facts.statuses, 'statuses', facts)).filter(
			({ answer }) => !answer.isLearner && answer.dbSizeInUseBytes > 0,
		);
		const newest = Math.max(...seen.map(({ answer }) => answer.raftIndex));
		const sizes = seen
			.filter(({ answer }) => newest - answer.raftAppliedIndex <= caughtUpEntries)
			.sort((a, b) => inUseOf(a) - inUseOf(b));
		const [smallest, largest] = [sizes[0], sizes.at(-1)];
		if (!smallest || !largest || inUseOf(largest) - inUseOf(smallest) < minDifferenceBytes) {
			return;
		}
		const times = inUseOf(largest) / Math.max(1, inUseOf(smallest));
		if (times >= ratio) {
			yield {
				message: t(
					'{0} uses {1} and {2} uses {3}, although both should have the same keys.',
					labelOf(largest),
					formatBytes(inUseOf(largest)),
					labelOf(smallest),
					formatBytes(inUseOf(smallest)),
				),
				severity: times >= warnRatio ? 'warning' : 'info',
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['data-dir'], largest),
			};
		}
	},
});

function inUseOf({ answer }: Answered<Status>): number {
	return answer.dbSizeInUseBytes;
}
