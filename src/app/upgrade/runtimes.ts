import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { compareVersions, formatVersion, minorOf, parseVersion, type Version } from '../../base/version.ts';
import { textOf } from '../../model/kubernetes.ts';
import type { Upgrade, UpgradeResult } from './upgrade.ts';

/** The first patch release of each branch that containerd lists for a minor version of Kubernetes 1.x. Source: its RELEASES.md. */
const recommended: Readonly<Record<number, readonly string[]>> = {
	30: ['1.6.28', '1.7.13', '2.0.0', '2.1.0'],
	31: ['1.6.34', '1.7.20', '2.0.0', '2.1.0'],
	32: ['1.6.36', '1.7.24', '2.0.1', '2.1.0'],
	33: ['1.6.36', '1.7.24', '2.0.4', '2.1.0'],
	34: ['1.6.39', '1.7.28', '2.0.6', '2.1.3'],
	35: ['1.7.28', '2.1.5', '2.2.0'],
	36: ['2.2.0', '2.3.0'],
	37: ['2.3.0', '2.4.0'],
};

const newestListed = Math.max(...Object.keys(recommended).map(Number));

/** From 1.26, the kubelet needs version 1 of the CRI. */
const firstWithCriV1: Version = { major: 1, minor: 6, patch: 0 };

/** Their upgrade replaces containerd too. */
const withOwnRuntime = ['k3s', 'rke2', 'k0s', 'talos', 'managed'];

export function* checkRuntimes({ facts, to }: Upgrade): Generator<UpgradeResult> {
	const byRuntime = Map.groupBy(
		facts.nodes?.objects ?? [],
		node => textOf(node, 'status', 'nodeInfo', 'containerRuntimeVersion') ?? '',
	);
	for (const [runtime, nodes] of byRuntime) {
		const [name, text = ''] = runtime.split('://');
		const version = parseVersion(text);
		const names = namesOf(nodes.map(({ metadata }) => metadata.name));
		const isReplaced = withOwnRuntime.includes(facts.etcdAccess?.distribution ?? '') || text.includes('-k3s');
		if (name !== 'containerd' || !version || isReplaced) {
			yield t('The container runtime of {0}.', names);
		} else {
			yield* judgeContainerd(version, names, to);
		}
	}
}

function* judgeContainerd(version: Version, nodes: string, to: Version): Generator<UpgradeResult> {
	const listedFor = Math.min(to.minor, newestListed);
	const listed = (recommended[listedFor] ?? []).flatMap(each => parseVersion(each) ?? []);
	const newer = listed.filter(each => compareVersions(each, version) > 0);
	const isListed = listed.some(each => minorOf(each) === minorOf(version) && each.patch <= version.patch);
	const choices = newer.map(each => `${formatVersion(each)}+`).join(', ') || '1.6.15+';
	const remedy = t('Update containerd before the kubelet, on one drained node at a time. Choose from: {0}.', choices);
	if (to.minor >= 26 && compareVersions(version, firstWithCriV1) < 0) {
		const message = t(
			'containerd {0} on {1} does not support Kubernetes {2}.',
			formatVersion(version),
			nodes,
			minorOf(to),
		);
		yield { stage: 'versions', severity: 'error', message, remedy };
	} else if (!isListed && newer.length > 0) {
		const message = t(
			'containerd {0} on {1} is not recommended for Kubernetes {2}.',
			formatVersion(version),
			nodes,
			`1.${listedFor}`,
		);
		yield { stage: 'versions', severity: 'warning', message, remedy };
	}
	if (recommended[to.minor] === undefined) {
		yield t('The versions of containerd for Kubernetes {0}: Quorum has no list of them.', minorOf(to));
	}
}
