import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { check } from '../../engine/check.ts';
import { ofCluster } from '../analysis/cluster.ts';
import { parseDuration } from '../../base/duration.ts';
import { parseVersion } from '../../base/version.ts';
import type { ComponentSpec, Facts, From } from '../../model/facts.ts';
import { answered, answersOf, labelOf, memberNames } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

const gates = ['InitialCorruptCheck', 'CompactHashCheck'];

/** etcd can compare its members' data at startup and after each compaction, at little cost. By default, it does not. */
export default check({
	id: 'etcd/corruption-check-off',
	title: 'Data corruption checks are disabled',
	remedy:
		'Set --feature-gates=InitialCorruptCheck=true,CompactHashCheck=true. Before 3.6, set --experimental-initial-corrupt-check and --experimental-compact-hash-check-enabled. Restart one member at a time, and only while the cluster tolerates a failure.',
	// Source: etcd's operations guide on data corruption.
	severity: 'info',
	isHygiene: true,
	needs: ['metrics'],
	helps: ['statuses', 'manifests'],
	*run(facts) {
		const off: From[] = [];
		for (const reply of yield* answered(ofCluster(facts.statuses, facts.statuses), 'statuses')) {
			const reported = [byMetrics(reply, facts.metrics), byManifest(reply, facts.manifests)];
			const isOn = reported.find(each => each === true) ?? reported.find(each => each !== undefined);
			if (isOn === undefined) {
				yield {
					unknown: t(
						'{0} does not report its feature gates, and no file in the workspace sets its flags.',
						labelOf(reply),
					),
					missing: ['metrics', 'manifests'],
				};
			} else if (!isOn) {
				off.push(reply);
			}
		}
		if (off.length > 0) {
			yield {
				message: t(
					'Data corruption checks are disabled on {0}.',
					off.map(from => from.memberName ?? from.endpoint).join(', '),
				),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(
					['feature-gates', 'experimental-initial-corrupt-check', 'data-dir'],
					off.length === 1 ? off[0] : {},
				),
				proposal: { component: 'etcd', members: memberNames(off), flags: flagsFor(facts.statuses) },
			};
		}
	},
});

/** The feature gates exist since 3.6. */
function flagsFor(statuses: Facts['statuses'] = []): Readonly<Record<string, string>> {
	const hasGates = answersOf(statuses).every(({ answer }) => (parseVersion(answer.version)?.minor ?? 0) >= 6);
	return hasGates
		? { 'feature-gates': gates.map(gate => `${gate}=true`).join(',') }
		: { 'experimental-initial-corrupt-check': 'true', 'experimental-compact-hash-check-enabled': 'true' };
}

/** Reported by etcd 3.6 and newer. The flag for periodic checks has no feature gate, so `false` is not conclusive. */
function byMetrics(from: From, metrics: Facts['metrics']): boolean | undefined {
	const own = answersOf(metrics).find(reply => reply.endpoint === from.endpoint);
	const reported = own?.answer.first.filter(
		({ name, labels }) => name === 'etcd_server_feature_enabled' && gates.includes(labels['name'] ?? ''),
	);
	return reported && reported.length > 0 ? reported.some(({ value }) => value === 1) : undefined;
}

function byManifest(from: From, manifests: readonly ComponentSpec[]): boolean | undefined {
	const etcd = manifests.filter(spec => spec.component === 'etcd');
	// A file that names a member applies only to that member.
	const own = etcd.filter(spec => spec.memberName === undefined || spec.memberName === from.memberName);
	const isOn = own.some(({ flags }) => isChecking(flags));
	// kubeadm enables the check although its configuration does not contain it.
	return isOn || own.some(({ isPartial }) => !isPartial) ? isOn : undefined;
}

function isChecking(flags: ComponentSpec['flags']): boolean {
	const given = (name: string) => flags[name] ?? flags[`experimental-${name}`];
	const isTrue = (value: string | undefined) => value === '' || value === 'true';
	const gated = (flags['feature-gates'] ?? '').split(',').map(gate => gate.trim());
	return (
		gates.some(gate => gated.includes(`${gate}=true`)) ||
		isTrue(given('initial-corrupt-check')) ||
		isTrue(given('compact-hash-check-enabled')) ||
		(parseDuration(given('corrupt-check-time') ?? '0') ?? 0) > 0
	);
}
