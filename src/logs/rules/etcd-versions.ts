import { about, ofDowngrade, ofPeer, withError } from './counting.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';

const versionTooOld: Explanation = {
	id: 'etcd-version-too-old',
	because: '{0} runs an older etcd version than the cluster',
	remedy:
		'Start {0} with the same version as the other members, or with the one that it ran before. To go back to an older minor version, run `etcdctl downgrade enable VERSION` first.',
};

/** Observed: etcd 3.6 with the data of 3.4. */
const versionSkipped: Explanation = {
	id: 'etcd-version-skipped',
	because: '{0} cannot use its data with this etcd version',
	remedy: 'Start {0} with its previous version again, and upgrade by one minor version at a time.',
};

/** Upgrades, downgrades, and members of different versions. */
export const etcdVersionRules: readonly LogRule[] = rulesOf(
	['etcd'],
	[
		{ pattern: 'removed all voters', topic: 'raft-broken', ...versionSkipped },
		{ pattern: /cluster cannot be downgraded \(current version/, ...versionTooOld },
		...about('versions-incompatible', [
			{ pattern: 'request sent was ignored by remote peer due to server version incompatibility', ...ofPeer },
			{
				pattern: 'failed version compatibility check',
				fields: ['local-member-server-version', 'remote-peer-server-version'],
			},
			{
				pattern: /^cluster version of remote member is not compatible; too (?:high|low)$/,
				name: 'cluster version of remote member is not compatible; …',
				fields: ['remote-member-id'],
			},
			{
				pattern: 'remotes server has mismatching etcd version',
				fields: ['remote-member-id', 'remote-member-server-version'],
			},
			{ pattern: 'leader found higher-versioned member', severity: 'warning', fields: ['remote-member-version'] },
			{
				pattern: /^the (?:running )?cluster version\(.*\) is (?:not compatible|lower)/,
				name: 'the running cluster version is not compatible (3.4)',
			},
		]),
		...about('member-stores-differ', [
			{ pattern: /^Syncing member in v3store/, name: 'Syncing member in v3store', severity: 'info' },
			{
				pattern: /^Removing zombie member from v3store/,
				name: 'Removing zombie member from v3store',
				severity: 'info',
			},
			{
				pattern: /^checking and cleaning up zombie members/,
				name: 'checking and cleaning up zombie members …',
				severity: 'info',
			},
		]),
		...about('v2-content', [
			{
				pattern: /detected (?:disallowed )?custom (?:v2store )?content|illegal v2store content/,
				name: 'detected disallowed custom content in v2store',
				isLeading: true,
				variants: [
					{
						pattern: /disallowed custom content|illegal/,
						id: 'etcd-v2-data',
						because: '{0} has keys of the v2 API, with which this etcd version does not start',
						remedy:
							'Start {0} with its previous version again. Before the next upgrade, move the clients of these keys and their data to the v3 API. Then delete the v2 keys.',
					},
				],
			},
			{
				pattern: /--v2-deprecation=write-only-skip-check is enabled/,
				name: '--v2-deprecation=write-only-skip-check is enabled',
				severity: 'warning',
			},
		]),
		...about('version-refused', [
			{
				pattern: /membership: too many learner members in cluster/,
				name: 'membership: too many learner members in cluster',
				inError: true,
				findingRemedy: remedies.learnersAfterUpgrade,
				id: 'etcd-learners-after-upgrade',
				layer: 'etcd',
				because: 'the data of {0} lists voters as learners',
				remedy: remedies.learnersAfterUpgrade,
			},
			{
				pattern: 'invalid downgrade; server version is lower than determined cluster version',
				fields: ['current-server-version', 'determined-cluster-version'],
				...versionTooOld,
			},
			{
				pattern: 'Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster.',
				severity: 'warning',
			},
			{ pattern: 'Failed to validate schema', ...withError },
			// A healthy member logs these once when it joins. If the error stays, it repeats them.
			{ pattern: 'failed to update storage version', severity: 'warning', often: 3, fields: ['error'] },
			{
				pattern: /missing (?:term|confstate) information/,
				name: 'missing term information',
				often: 3,
				severity: 'warning',
				inError: true,
			},
			{ pattern: 'reject downgrade request', ...ofDowngrade, fields: ['error'] },
			{ pattern: 'failed to cancel downgrade', ...ofDowngrade, fields: ['error'] },
			{ pattern: /^Cannot downgrade from/, name: 'Cannot downgrade from … to …', ...ofDowngrade },
		]),
	],
);
