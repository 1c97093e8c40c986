import { t } from '../../base/localize.ts';
import { compareVersions, formatVersion, minorOf, parseVersion, type Version } from '../../base/version.ts';
import { etcdTagFor } from '../../config/schema/kubernetes-versions.ts';
import { isWrittenByKubeadm } from '../../config/upgrade/own-configuration.ts';
import { knownBugsOf, upgradeSteps } from '../../etcd/analysis/known-bugs.ts';
import { answersOf } from '../../model/reply.ts';
import type { Upgrade, UpgradeResult } from './upgrade.ts';

/** The etcd that comes with the new release, and the way there. */
export function* checkEtcd(upgrade: Upgrade): Generator<UpgradeResult> {
	const { etcdTag, etcdPin, to } = upgrade;
	const next = parseVersion(etcdTag ?? '');
	if (!next) {
		yield etcdPin === undefined
			? t('The next version of etcd: nothing shows that kubeadm runs it.')
			: t('The next version of etcd: the value of etcd.local.imageTag is not known.');
		return;
	}
	const running = findOldestRunning(upgrade);
	if (!running) {
		yield t('The present version of etcd: this needs the cluster, or the etcd manifest of a node.');
	}
	yield* running ? checkStep(running, next) : checkPossibleStep(upgrade, next);
	const remedy =
		etcdPin === undefined
			? t('A later patch release of kubeadm can bring a newer one. `kubeadm upgrade plan` shows it.')
			: t(
					'To update etcd, change imageTag in the ClusterConfiguration, and check again. Without it, kubeadm {0} uses etcd {1}.',
					minorOf(to),
					etcdTagFor(to) ?? '',
				);
	// kubeadm never installs an older etcd.
	const stays = running && compareVersions(running, next) >= 0;
	const comes = stays
		? t('etcd stays at {0}.', formatVersion(running))
		: t('The upgrade to {0} installs etcd {1}.', minorOf(to), formatVersion(next));
	const message = etcdPin === undefined ? comes : t('etcd.local.imageTag pins etcd to {0}.', etcdPin);
	const [worst] = stays ? [] : knownBugsOf(next).bugs.filter(({ severity }) => severity !== 'info');
	yield {
		stage: 'etcd',
		severity: worst?.severity === 'error' ? 'warning' : 'info',
		message: worst ? `${message} ${t('Its most serious known bug: {0}.', worst.what())}` : message,
		remedy,
	};
}

function findOldestRunning({ facts, components }: Upgrade): Version | undefined {
	const versions = [
		...answersOf(facts.statuses ?? []).flatMap(({ answer }) => parseVersion(answer.version) ?? []),
		...components.flatMap(
			({ name, root, version }) => (name === 'etcd' && isWrittenByKubeadm(root.document) && version) || [],
		),
	];
	return versions.sort(compareVersions)[0];
}

function* checkStep(running: Version, next: Version): Generator<UpgradeResult> {
	const step = running.minor < next.minor ? upgradeSteps[minorOf(running)] : undefined;
	if (step && compareVersions(running, step.needs) < 0) {
		const versions = [formatVersion(running), minorOf(next), formatVersion(step.needs)];
		yield {
			stage: 'etcd',
			severity: 'error',
			message: t('etcd goes from {0} to {1}, which is safe only from {2} on.', ...versions),
			remedy: adviseUpdate(step.advised),
		};
	}
}

/** No member was seen. kubeadm upgrades from the release before, whose default shows the minor version of etcd. */
function* checkPossibleStep({ from, to, etcdPin }: Upgrade, next: Version): Generator<UpgradeResult> {
	const release = from ?? { ...to, minor: to.minor - 1 };
	const before = etcdPin === undefined ? parseVersion(etcdTagFor(release) ?? '') : undefined;
	const step = before && before.minor < next.minor ? upgradeSteps[minorOf(before)] : undefined;
	if (before && step) {
		yield {
			stage: 'etcd',
			severity: 'warning',
			message: t(
				'kubeadm {0} installs etcd {1}. The step to {2} is safe only from {3} on.',
				minorOf(release),
				minorOf(before),
				minorOf(next),
				formatVersion(step.needs),
			),
			remedy: adviseUpdate(step.advised),
		};
	}
}

function adviseUpdate(version: string): string {
	return t(
		'First update each older member to {0} or later, one at a time and only while the cluster tolerates a failure.',
		version,
	);
}
