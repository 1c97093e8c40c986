import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { compareVersions, minorOf, parseVersion } from '../../base/version.ts';
import { booleanOf, fieldAt, rootOf } from '../../config/analysis/config-tree.ts';
import { locate } from '../../config/parse/locate.ts';
import { locationOf } from '../../config/parse/location.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import kubeProxySkew from '../../kubernetes/checks/nodes/kube-proxy-skew.ts';
import kubeletSkew from '../../kubernetes/checks/nodes/kubelet-skew.ts';
import { textOf } from '../../model/kubernetes.ts';
import type { UpgradeItem } from '../../report/upgrade/upgrade-report.ts';
import { describeUnseen, findAfterUpgrade, toItem, type Upgrade, type UpgradeResult } from './upgrade.ts';

export function* checkVersions(upgrade: Upgrade): Generator<UpgradeResult> {
	const { from, to } = upgrade;
	if (!from) {
		yield t('Skipped minor versions and changed defaults: the present version is not known.');
	} else if (to.minor > from.minor + 1) {
		yield {
			stage: 'versions',
			severity: 'error',
			...locateVersion(upgrade),
			message: t('An upgrade from {0} to {1} skips a minor version.', minorOf(from), minorOf(to)),
			remedy: t('Upgrade to {0} first, then one minor version at a time.', `1.${from.minor + 1}`),
		};
	}
	const apiServerVersion = { gitVersion: `v${minorOf(to)}`, major: to.major, minor: to.minor };
	for (const finding of findAfterUpgrade(upgrade, [kubeletSkew, kubeProxySkew], { apiServerVersion })) {
		yield {
			...toItem('versions', finding),
			message: t('After the upgrade: {0}', finding.message),
			remedy: t('First bring it to the minor version that the control plane has at that time.'),
		};
	}
	yield* describeUnseen(upgrade, kubeletSkew.id, t('The versions of the nodes'));
	yield* checkRuntimes(upgrade);
	yield* to.minor >= 35 ? checkCgroups(upgrade) : [];
}

/** A folder can have the files of several clusters. */
function locateVersion({ components, from, files }: Upgrade): Pick<UpgradeItem, 'location'> {
	const site = components.find(({ version }) => version === from)?.versionSite;
	const place =
		site && locate({ kind: 'field', document: site.document.id, path: site.path, part: 'value' }, { files });
	return place ? { location: locationOf(place, { files }) } : {};
}

/** The oldest containerd, from a minor version of Kubernetes on. Only the first is enforced. Source: RELEASES.md of containerd. */
const containerdNeeds = [
	{ since: 26, version: { major: 1, minor: 6, patch: 0 }, severity: 'error' },
	{ since: 36, version: { major: 2, minor: 0, patch: 0 }, severity: 'warning' },
	{ since: 35, version: { major: 1, minor: 7, patch: 0 }, severity: 'warning' },
] as const;

function* checkRuntimes({ facts, to }: Upgrade): Generator<UpgradeResult> {
	const byRuntime = Map.groupBy(
		facts.nodes?.objects ?? [],
		node => textOf(node, 'status', 'nodeInfo', 'containerRuntimeVersion') ?? '',
	);
	for (const [runtime, nodes] of byRuntime) {
		const [name, text = ''] = runtime.split('://');
		const version = parseVersion(text);
		const names = namesOf(nodes.map(({ metadata }) => metadata.name));
		const need =
			version && containerdNeeds.find(each => each.since <= to.minor && compareVersions(version, each.version) < 0);
		if (name !== 'containerd' || !version) {
			yield t('The container runtime of {0}.', names);
		} else if (need) {
			yield {
				stage: 'versions',
				severity: need.severity,
				message: t('containerd {0} on {1} does not support Kubernetes {2}.', text, names, minorOf(to)),
				remedy: t(
					'Update containerd to {0} or later before the kubelet, on one drained node at a time.',
					minorOf(need.version),
				),
			};
		}
	}
}

function* checkCgroups({ facts, clusterFiles }: Upgrade): Generator<UpgradeResult> {
	const machines = machinesOf(facts.hosts ?? []).filter(
		({ state }) => state.cgroupVersion !== undefined && state.distribution !== 'etcd',
	);
	const old = machines.filter(({ state }) => state.cgroupVersion === 1).map(({ name }) => name);
	const kept = facts.kubeadmConfig?.config?.kubeletFields;
	const isAllowed = kept
		? kept['failCgroupV1'] === 'false'
		: clusterFiles.some(({ configs }) =>
				configs.some(each => booleanOf(fieldAt(rootOf(each), 'failCgroupV1')) === false),
			);
	if (old.length > 0) {
		yield {
			stage: 'versions',
			severity: isAllowed ? 'warning' : 'error',
			message: t('cgroup v1 is in use on {0}. From Kubernetes 1.35, the kubelet refuses it by default.', namesOf(old)),
			remedy: t(
				'Move these nodes to cgroup v2. Until then, set failCgroupV1: false for the kubelet, and let kubeadm ignore the preflight error SystemVerification.',
			),
		};
	}
	if (machines.length < (facts.nodes?.objects.length ?? 1)) {
		yield t('Whether all nodes use cgroup v2, which the kubelet requires by default from 1.35.');
	}
}
