import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { compareVersions, parseVersion } from '../../../base/version.ts';
import type { ComponentSpec, Facts, From, Status } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';
import { answered, answersOf, labelOf, memberNames, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { booleanFlag, durationFlag, featureGate } from '../../../model/flags.ts';

const gates = ['InitialCorruptCheck', 'CompactHashCheck'];

/** etcd can compare its members' data at startup and after each compaction, at little cost. By default, it does not. */
export default check({
	id: 'etcd/corruption-check-off',
	title: 'Data corruption checks are disabled',
	remedy:
		'Set --feature-gates=InitialCorruptCheck=true,CompactHashCheck=true. Before 3.6, set --experimental-initial-corrupt-check and --experimental-compact-hash-check-enabled.',
	needsRestart: true,
	// Source: etcd's operations guide on data corruption.
	severity: 'info',
	isHygiene: true,
	needs: ['metrics'],
	helps: ['statuses', 'manifests'],
	*run(facts) {
		const off: Answered<Status>[] = [];
		const offInFile: Answered<Status>[] = [];
		for (const reply of yield* answered(ofCluster(facts.statuses, facts.statuses), 'statuses')) {
			const isOn = byMetrics(reply, facts.metrics);
			const files = filesOf(reply, facts.manifests);
			if (isOn === true) {
				continue;
			}
			// No member reports the periodic check, and none before 3.6 the others.
			if (files.some(({ flags }) => isPeriodic(flags) || (isOn === undefined && isGated(flags)))) {
				yield {
					unknown: t(
						'A file enables a corruption check on {0}, which does not report whether it runs.',
						labelOf(reply),
					),
					missing: ['metrics'],
				};
			} else if (isOn === false) {
				off.push(reply);
			} else if (files.some(({ isPartial }) => !isPartial)) {
				// kubeadm enables the check although its configuration does not contain it.
				offInFile.push(reply);
			} else {
				yield {
					unknown: t(
						'{0} does not report its feature gates, and no file in the workspace sets its flags.',
						labelOf(reply),
					),
					missing: ['metrics', 'manifests'],
				};
			}
		}
		if (off.length > 0) {
			yield problemOf(off, t('Data corruption checks are disabled on {0}.', namesOf(off)));
		}
		if (offInFile.length > 0) {
			yield problemOf(
				offInFile,
				t('No file enables data corruption checks on {0}. The running settings are not reported.', namesOf(offInFile)),
			);
		}
	},
});

function namesOf(replies: readonly From[]): string {
	return replies.map(from => from.memberName ?? from.endpoint).join(', ');
}

function problemOf(off: readonly Answered<Status>[], message: string): Problem {
	const running = [...new Set(off.map(({ answer }) => answer.version))];
	return {
		message,
		subject: { kind: 'cluster' },
		anchor: etcdFlagAnchor(['feature-gates', 'experimental-initial-corrupt-check'], off.length === 1 ? off[0] : {}),
		proposal: { component: 'etcd', members: memberNames(off), flags: flagsFor(running), running },
	};
}

/** The feature gates exist since 3.6, and the check after each compaction since 3.5.5. */
function flagsFor(running: readonly string[]): Readonly<Record<string, string>> {
	const isSince = (minor: number, patch: number): boolean =>
		running.every(text => {
			const version = parseVersion(text);
			return version !== undefined && compareVersions(version, { major: 3, minor, patch }) >= 0;
		});
	if (isSince(6, 0)) {
		return { 'feature-gates': gates.map(gate => `${gate}=true`).join(',') };
	}
	const initial = { 'experimental-initial-corrupt-check': 'true' };
	return isSince(5, 5) ? { ...initial, 'experimental-compact-hash-check-enabled': 'true' } : initial;
}

/** Reported by etcd 3.6 and newer. The flag for periodic checks has no feature gate, so `false` is not conclusive. */
function byMetrics(from: From, metrics: Facts['metrics']): boolean | undefined {
	const own = answersOf(metrics).find(reply => reply.endpoint === from.endpoint);
	const reported = own?.answer.first.filter(
		({ name, labels }) => name === 'etcd_server_feature_enabled' && gates.includes(labels['name'] ?? ''),
	);
	return reported && reported.length > 0 ? reported.some(({ value }) => value === 1) : undefined;
}

/** A file that names a member applies only to that member. */
function filesOf(from: From, manifests: readonly ComponentSpec[]): ComponentSpec[] {
	return manifests.filter(
		({ component, memberName = from.memberName }) => component === 'etcd' && memberName === from.memberName,
	);
}

function isPeriodic(flags: ComponentSpec['flags']): boolean {
	return (durationFlag(flags, 'corrupt-check-time') ?? durationFlag(flags, 'experimental-corrupt-check-time') ?? 0) > 0;
}

function isGated(flags: ComponentSpec['flags']): boolean {
	const former = ['experimental-initial-corrupt-check', 'experimental-compact-hash-check-enabled'];
	return gates.some(gate => featureGate(flags, gate)) || former.some(flag => booleanFlag(flags, flag));
}
