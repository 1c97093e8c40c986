import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { compareVersions, minorOf, parseVersion, type Version } from '../../base/version.ts';
import { hasKubeadmKind } from '../../config/analysis/config-signs.ts';
import { rootOf } from '../../config/analysis/config-tree.ts';
import { readScalar } from '../../config/kubeadm/value.ts';
import { uncheckedFilesOf } from '../../config/lint/place.ts';
import { targetVersion } from '../../config/lint/target-version.ts';
import type { ParsedFile } from '../../config/parse/manifest-set.ts';
import { parseFile } from '../../config/parse/parse.ts';
import { componentsOf } from '../../config/schema/components.ts';
import { newestMinor, oldestMinor } from '../../config/schema/flags/kubernetes-flags.ts';
import { etcdTagFor } from '../../config/schema/kubernetes-versions.ts';
import type { Component } from '../../config/schema/settings.ts';
import { isWrittenByKubeadm } from '../../config/upgrade/own-configuration.ts';
import type { CheckSettings } from '../../engine/check.ts';
import type { Facts } from '../../model/facts.ts';
import { severities } from '../../model/severity.ts';
import type { SnapshotOnNode } from '../../model/snapshot-on-node.ts';
import { upgradeStages, type UpgradeReport } from '../../report/upgrade/upgrade-report.ts';
import type { Run } from '../diagnosis.ts';
import { checkAddOns } from './add-ons.ts';
import { checkBackup } from './backup.ts';
import { listClusterFiles } from './cluster-files.ts';
import { checkDefaults } from './defaults.ts';
import { checkEtcd } from './etcd.ts';
import { checkHealth } from './health.ts';
import { checkPending } from './pending.ts';
import { checkReleaseNotes } from './release-notes.ts';
import { checkRemoved } from './removed.ts';
import { checkUndone } from './undone.ts';
import { listUnjudgedApis } from './unjudged-apis.ts';
import { type Upgrade } from './upgrade.ts';
import { checkVersions } from './versions.ts';

export interface UpgradeInput {
	/** With a `run`, only those of its cluster. */
	readonly files: readonly ParsedFile[];
	/** The reasons why further files were not read. */
	readonly skipped: readonly string[];
	readonly run: Pick<Run, 'report' | 'collected'> | undefined;
	/** Of all clusters. */
	readonly nodeSnapshots?: readonly SnapshotOnNode[];
}

/** Throws `ExpectedError` for a release that the tables do not have. */
export function parseUpgradeTarget(text: string): Version {
	const version = parseVersion(targetVersion(text) ?? '');
	if (version?.major !== 1 || version.minor <= oldestMinor || version.minor > newestMinor) {
		throw new ExpectedError(
			t('Quorum can check an upgrade to Kubernetes 1.{0} to 1.{1}.', oldestMinor + 1, newestMinor),
		);
	}
	return version;
}

/** What runs now. */
export function readPresent({
	files,
	run,
}: UpgradeInput): Pick<Upgrade, 'facts' | 'clusterFiles' | 'components' | 'from'> {
	const facts = run?.collected.facts ?? {};
	const clusterFiles = listClusterFiles(facts).map(source => parseFile(source));
	const components = (run ? clusterFiles : files).flatMap(listComponents);
	const servers = components.filter(({ name }) => name === 'kube-apiserver');
	const running = [
		...servers.filter(({ origin }) => origin === 'static-pod'),
		{ version: parseVersion(facts.apiServerVersion?.gitVersion ?? '') },
	];
	const [from] = [running, servers].flatMap(each => each.flatMap(({ version }) => version ?? []).sort(compareVersions));
	return { facts, clusterFiles, components, from };
}

function listComponents({ configs }: ParsedFile): Component[] {
	const bundles = Map.groupBy(
		configs.filter(({ doubts }) => !doubts),
		({ bundle }) => bundle,
	);
	return [...bundles.values()].flatMap(bundle =>
		bundle.flatMap(each => componentsOf(rootOf(each), { bundle, documents: configs, targets: {} })),
	);
}

const steps = [
	checkHealth,
	checkVersions,
	checkUndone,
	checkPending,
	checkAddOns,
	checkRemoved,
	checkReleaseNotes,
	checkEtcd,
	checkDefaults,
	checkBackup,
];

/** Says whether files or a diagnosed cluster can go to a release. Sends nothing. Throws `ExpectedError` for an older release. */
export function checkUpgrade(input: UpgradeInput, to: Version, settings: CheckSettings): UpgradeReport {
	const present = readPresent(input);
	const { from, components, facts } = present;
	if (from && to.minor < from.minor) {
		throw new ExpectedError(t('{0} is older than the present version, {1}.', minorOf(to), minorOf(from)));
	}
	const upgrade = {
		...present,
		to,
		settings,
		files: input.files,
		diagnosis: input.run?.report,
		nodeSnapshots: input.nodeSnapshots ?? [],
		...findEtcdTag(components, facts, to),
	};
	const results = steps.flatMap(step => [...step(upgrade)]);
	const items = results
		.filter(each => typeof each !== 'string')
		.sort(
			(a, b) =>
				upgradeStages.indexOf(a.stage) - upgradeStages.indexOf(b.stage) ||
				severities.indexOf(a.severity) - severities.indexOf(b.severity),
		);
	const unjudged = listUnjudgedApis(input.files, to, items);
	const unread = uncheckedFilesOf(
		{ files: input.files.filter(({ source }) => source.doubt?.sign !== 'test-data') },
		input.skipped,
	);
	const otherwise = unjudged.length + unread.length > 0 ? 'unknown' : decideWithoutErrors(input, upgrade);
	return {
		answer: items.some(({ severity }) => severity === 'error') ? 'no' : otherwise,
		...(from && { from: minorOf(from) }),
		to: minorOf(to),
		items,
		unseen: [...new Set([...results.filter(each => typeof each === 'string'), ...unjudged, ...input.skipped])],
	};
}

function decideWithoutErrors(
	{ run, files }: UpgradeInput,
	{ facts, components, from }: Upgrade,
): UpgradeReport['answer'] {
	if (files.some(({ problems, source }) => problems[0]?.kind === 'invalid' && hasKubeadmKind(source.text))) {
		return 'unknown';
	}
	if (!run) {
		return components.length > 0 ? 'files-only' : 'unknown';
	}
	const { verdicts, crashed, anomalies } = run.report;
	const isCompared = verdicts.some(
		({ check, verdict }) => check === 'kubernetes/upgrade-undoes-setting' && verdict.kind !== 'unknown',
	);
	const isOfKubeadm = facts.etcdAccess?.distribution === 'kubeadm' || facts.kubeadmConfig?.config !== undefined;
	const hasBothSides =
		facts.kubeadmConfig?.config !== undefined && components.some(({ origin }) => origin === 'static-pod');
	return from && facts.nodes && isCompared && (hasBothSides || !isOfKubeadm) && !crashed && !anomalies
		? 'yes'
		: 'unknown';
}

/** The tag that the configuration pins, or else that of the release. Undefined unless kubeadm runs etcd. */
function findEtcdTag(
	components: readonly Component[],
	{ kubeadmConfig, etcdAccess }: Partial<Facts>,
	to: Version,
): Pick<Upgrade, 'etcdTag' | 'etcdPin'> {
	const members = components.filter(
		({ name, origin, root }) => name === 'etcd' && (origin === 'kubeadm' || isWrittenByKubeadm(root.document)),
	);
	const pins = members.flatMap(({ origin, versionSite }) =>
		origin === 'kubeadm' && versionSite ? readScalar(versionSite) : [],
	);
	const isOfKubeadm =
		members.length > 0 && (!etcdAccess || etcdAccess.distribution === 'kubeadm' || kubeadmConfig?.config !== undefined);
	const etcdPin =
		kubeadmConfig?.config?.fields['etcd.local.imageTag'] ??
		pins.find(({ text, isUnknown }) => text !== '' || isUnknown)?.text;
	return isOfKubeadm ? { etcdTag: etcdPin ?? etcdTagFor(to), etcdPin } : { etcdTag: undefined, etcdPin: undefined };
}
