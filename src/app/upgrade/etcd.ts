import { t } from '../../base/localize.ts';
import { compareVersions, minorOf, parseVersion, type Version } from '../../base/version.ts';
import { knownBugsOf, upgradeSteps } from '../../etcd/analysis/known-bugs.ts';
import { answersOf } from '../../model/reply.ts';
import { type Upgrade, type UpgradeResult } from './upgrade.ts';

/** The etcd that comes with the new release, and the way there. */
export function* checkEtcd({ etcdTag, components, facts, to }: Upgrade): Generator<UpgradeResult> {
	const next = parseVersion(etcdTag ?? '');
	if (!next) {
		yield t('The next version of etcd: nothing shows that kubeadm runs it.');
		return;
	}
	const running = [
		...answersOf(facts.statuses ?? []).flatMap(({ answer }) => parseVersion(answer.version) ?? []),
		...components.flatMap(({ name, origin, version }) => (name === 'etcd' && origin === 'static-pod' && version) || []),
	];
	const assumed = components.flatMap(({ name, version }) => (name === 'etcd' && version) || []);
	const [present] = (running.length > 0 ? running : assumed).sort(compareVersions);
	const step = present && present.minor < next.minor ? upgradeSteps[minorOf(present)] : undefined;
	if (present && step && compareVersions(present, step.needs) < 0) {
		yield {
			stage: 'etcd',
			severity: running.length > 0 ? 'error' : 'warning',
			message: t(
				'etcd goes from {0} to {1}, which is safe only from {2} on.',
				running.length > 0 ? format(present) : minorOf(present),
				minorOf(next),
				format(step.needs),
			),
			remedy: t(
				'First update each older member to {0} or later, one at a time and only while the cluster tolerates a failure.',
				step.advised,
			),
		};
	}
	// kubeadm never installs an older etcd.
	if (present && compareVersions(present, next) >= 0) {
		const remedy = t('A later patch release of kubeadm can bring a newer one. `kubeadm upgrade plan` shows it.');
		yield { stage: 'etcd', severity: 'info', message: t('etcd stays at {0}.', format(present)), remedy };
		return;
	}
	const [worst] = knownBugsOf(next).bugs.filter(({ severity }) => severity !== 'info');
	const comes = t('The upgrade to {0} installs etcd {1}.', minorOf(to), format(next));
	yield {
		stage: 'etcd',
		severity: worst?.severity === 'error' ? 'warning' : 'info',
		message: worst ? `${comes} ${t('Its most serious known bug: {0}.', worst.what())}` : comes,
		remedy: t('A later patch release of kubeadm can bring a newer one. `kubeadm upgrade plan` shows it.'),
	};
}

function format(version: Version): string {
	return `${minorOf(version)}.${version.patch}`;
}
