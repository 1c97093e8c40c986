import { parseQuantity } from '../../base/formats/kubernetes-quantity.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { parseVersion } from '../../base/version.ts';
import { rootOf, textsAt } from '../../config/analysis/config-tree.ts';
import { positionIn } from '../../config/parse/location.ts';
import type { ParsedFile } from '../../config/parse/manifest-set.ts';
import { settingOf, type Component } from '../../config/schema/components.ts';
import { isGateSet } from '../../config/schema/flags/gate-setting.ts';
import { adviseOnIpvs, findIpvsModes, ipvsDeprecatedIn } from '../../config/schema/flags/ipvs-mode.ts';
import { kubeletVersionOf } from '../../kubernetes/analysis/nodes.ts';
import { byUid, topOwnerOf } from '../../kubernetes/analysis/owners.ts';
import { phaseOf } from '../../kubernetes/analysis/pods.ts';
import type { Facts } from '../../model/facts.ts';
import { locateLine, type Location } from '../../model/finding.ts';
import {
	fieldOf,
	itemsOf,
	jsonEntriesOf,
	objectLabel,
	referenceOf,
	type Json,
	type KubeObject,
} from '../../model/kubernetes.ts';
import type { UpgradeItem } from '../../report/upgrade/upgrade-report.ts';
import { isExample, locateSite, withReleaseTests, type Upgrade } from './upgrade.ts';

interface Note {
	/** The minor version of Kubernetes 1.x that brings the change. */
	readonly minor: number;
	/** Also for a cluster that already has that version. */
	readonly isLasting?: true;
	readonly find: (upgrade: Upgrade) => UpgradeItem[];
}

/** The notes that require action, and that the tables of flags, gates and APIs do not show. Source: the changelogs of Kubernetes. */
const notes: readonly Note[] = [
	{ minor: 33, find: findGitRepos },
	{ minor: ipvsDeprecatedIn, isLasting: true, find: findIpvs },
	// From here on, no feature gate brings them back.
	{ minor: 36, find: findGitRepos },
	{ minor: 36, find: findFlexVolumes },
	{ minor: 37, find: findUnlimitedEvents },
	{ minor: 37, find: describeSelinuxMount },
	{ minor: 38, find: findOidcIssuers },
	{ minor: 38, find: findInitLimits },
	{ minor: 38, find: describeIdRange },
	{ minor: 38, find: findEnvFiles },
];

/** These have an item of their own. */
export const gatesWithNotes: readonly string[] = ['SELinuxMount'];

/** Without a known version, each note up to the new release can apply. Kubelets can be older than the control plane. */
export function checkReleaseNotes(upgrade: Upgrade): UpgradeItem[] {
	const { from, to, facts, files } = upgrade;
	const kubelets = (facts.nodes?.objects ?? []).map(node => parseVersion(kubeletVersionOf(node)));
	const [oldest = 0] = [from, ...kubelets].flatMap(each => each?.minor ?? []).sort((a, b) => a - b);
	const reached = notes.filter(({ minor, isLasting }) => (isLasting || oldest < minor) && minor <= to.minor);
	return [...new Set(reached.map(({ find }) => find))]
		.flatMap(find => find(upgrade))
		.flatMap(item => withReleaseTests(item, files, to));
}

function named({ components }: Upgrade, name: string): Component[] {
	return components.filter(each => each.name === name);
}

const hasVolume = (type: string) => (spec: Json | undefined) =>
	itemsOf(spec, 'volumes').some(volume => fieldOf(volume, type));

/** The workloads and pods whose pod spec passes a test, by their names. */
function listUsers(facts: Partial<Facts>, test: (spec: Json | undefined) => boolean): string[] {
	const { pods, deployments, statefulSets, daemonSets, cronJobs, replicaSets, jobs } = facts;
	const workloads = [deployments, statefulSets, daemonSets, cronJobs].flatMap(each => each?.objects ?? []);
	const owners = byUid(workloads, replicaSets?.objects ?? [], jobs?.objects ?? []);
	const specs = [['spec'], ['spec', 'template', 'spec'], ['spec', 'jobTemplate', 'spec', 'template', 'spec']];
	const isUser = (object: KubeObject): boolean => specs.some(path => test(fieldOf(object, ...path)));
	const active = (pods?.objects ?? []).filter(pod => !['Succeeded', 'Failed'].includes(phaseOf(pod)));
	const users = [...workloads, ...active].filter(isUser).map(each => topOwnerOf(each, owners));
	return [...new Set(users.map(each => objectLabel(referenceOf(each))))];
}

function findGitRepos(upgrade: Upgrade): UpgradeItem[] {
	if (upgrade.to.minor < 36 && isGateSet(named(upgrade, 'kubelet'), 'GitRepoVolumeDriver', true)) {
		return [];
	}
	const item = {
		stage: 'removed',
		severity: 'error',
		message: t('The kubelet refuses gitRepo volumes by default from Kubernetes 1.33, and always from 1.36.'),
		remedy: t('Clone the repository with an init container into an emptyDir volume.'),
	} as const;
	const users = listUsers(upgrade.facts, hasVolume('gitRepo'));
	return [
		...(users.length > 0 ? [{ ...item, message: `${item.message} ${t('Used by: {0}.', namesOf(users))}` }] : []),
		...upgrade.files.flatMap(locateGitRepos).map(location => ({ ...item, location })),
	];
}

/** Reads only the text, so it also works for templates. The values of a chart and the schema of a CRD have that key too. */
function locateGitRepos(file: ParsedFile): Location[] {
	const { source } = file;
	if (isExample(file) || !/^kind:/m.test(source.text) || !/^ +volumes:/m.test(source.text)) {
		return [];
	}
	const volumes = source.text.matchAll(/^[ -]{2,80}gitRepo:[\s{]{1,200}(?:repository|revision|directory): *\S/gm);
	return [...volumes].map(({ index }) => locateLine({ file: source.path, line: positionIn(source, index).line }));
}

/** Installers such as Kubespray set the flag without using a driver, so only a volume makes it a warning. */
function findFlexVolumes(upgrade: Upgrade): UpgradeItem[] {
	const { facts } = upgrade;
	const users = [
		...(facts.persistentVolumes?.objects ?? [])
			.filter(each => fieldOf(each, 'spec', 'flexVolume'))
			.map(each => objectLabel(referenceOf(each))),
		...listUsers(facts, hasVolume('flexVolume')),
	];
	const managers = named(upgrade, 'kube-controller-manager').filter(({ origin }) => origin === 'kubeadm');
	const settings = managers.flatMap(each => settingOf(each, 'flex-volume-plugin-dir') ?? []);
	const mounts = managers.flatMap(({ root }) => textsAt(root, 'controllerManager.extraVolumes.*.mountPath'));
	const unmounted = settings.find(setting => !mounts.some(({ text }) => setting.text?.startsWith(text)));
	const usesDefault = settings.length === 0 && users.length > 0 && facts.kubeadmConfig?.config !== undefined;
	if (!unmounted && !usesDefault) {
		return [];
	}
	const message = t(
		'From 1.36, kubeadm no longer mounts the folder of FlexVolume drivers into kube-controller-manager.',
	);
	return [
		{
			stage: 'undone',
			severity: users.length > 0 ? 'warning' : 'info',
			message: users.length > 0 ? `${message} ${t('Used by: {0}.', namesOf(users))}` : message,
			remedy: t(
				'If a FlexVolume driver attaches your volumes, move to CSI. Until then, set flex-volume-plugin-dir, and add that folder to controllerManager.extraVolumes.',
			),
			...locateSite(unmounted?.site, upgrade),
		},
	];
}

function findUnlimitedEvents(upgrade: Upgrade): UpgradeItem[] {
	const settings = named(upgrade, 'kubelet').flatMap(each => settingOf(each, 'event-qps') ?? []);
	return settings
		.filter(({ text }) => text === '0')
		.map(({ written, site }) => ({
			stage: 'defaults',
			severity: 'warning',
			message: t(
				'From Kubernetes 1.37, 0 in {0} lets the kubelet send events without a limit. Now the limit is 5 per second.',
				written,
			),
			remedy: t('To keep a limit, set it to 5, or to the default of 50.'),
			...locateSite(site, upgrade),
		}));
}

/** A CSI driver takes part only if it declares `seLinuxMount`. */
function describeSelinuxMount(upgrade: Upgrade): UpgradeItem[] {
	if ([true, false].some(value => isGateSet(named(upgrade, 'kubelet'), 'SELinuxMount', value))) {
		return [];
	}
	const hasDriver = upgrade.facts.csiDrivers?.objects.some(each => fieldOf(each, 'spec', 'seLinuxMount') === true);
	return [
		{
			stage: 'defaults',
			severity: hasDriver ? 'warning' : 'info',
			message: t(
				'SELinuxMount turns on in Kubernetes 1.37. On nodes with SELinux, pods with different SELinux labels can then no longer share a volume.',
			),
			remedy: t(
				'If your nodes use SELinux, enable selinux-warning-controller in kube-controller-manager first. Set securityContext.seLinuxChangePolicy: Recursive in the pods that it reports.',
			),
		},
	];
}

function findIpvs(upgrade: Upgrade): UpgradeItem[] {
	return [...upgrade.clusterFiles, ...upgrade.files]
		.flatMap(({ configs }) => configs.filter(({ doubts }) => !doubts))
		.flatMap(document => findIpvsModes(rootOf(document)))
		.map(site => ({ stage: 'removed', severity: 'info', ...adviseOnIpvs(), ...locateSite(site, upgrade) }));
}

/** Quorum does not contact the issuer, so it does not know the size of its keys. */
function findOidcIssuers(upgrade: Upgrade): UpgradeItem[] {
	const [setting] = named(upgrade, 'kube-apiserver').flatMap(
		server => settingOf(server, 'oidc-issuer-url') ?? settingOf(server, 'authentication-config') ?? [],
	);
	const item = {
		stage: 'removed',
		severity: 'warning',
		message: t('From Kubernetes 1.38, logins fail if their OIDC issuer has an RSA key of more than 4096 bits.'),
		remedy: t('Check the keys at the jwks_uri of each issuer, and replace larger ones first.'),
	} as const;
	return setting ? [{ ...item, ...locateSite(setting.site, upgrade) }] : [];
}

function findInitLimits(upgrade: Upgrade): UpgradeItem[] {
	const amountOf = (value: Json | undefined): number =>
		(typeof value === 'string' || typeof value === 'number' ? parseQuantity(value) : undefined) ?? NaN;
	const users = listUsers(upgrade.facts, spec =>
		jsonEntriesOf(spec, 'resources', 'limits').some(([name, limit]) =>
			itemsOf(spec, 'initContainers').some(
				each => amountOf(fieldOf(each, 'resources', 'limits', name)) > amountOf(limit),
			),
		),
	);
	const message = t(
		'Kubernetes 1.38 refuses new pods whose init container or sidecar has a higher limit than the pod.',
	);
	const remedy = t('Lower the limit of the container, or raise spec.resources.limits of the pod.');
	return users.length > 0
		? [{ stage: 'removed', severity: 'error', message: `${message} ${t('Used by: {0}.', namesOf(users))}`, remedy }]
		: [];
}

/** Quorum does not read these files. */
function describeIdRange(): UpgradeItem[] {
	return [
		{
			stage: 'removed',
			severity: 'info',
			message: t(
				'The kubelet 1.38 does not start if its range in /etc/subuid or /etc/subgid includes the ID 4294967295, or if a pod was given that ID.',
			),
			remedy: t(
				'If these files have a line for the user kubelet that reaches this ID, reduce its count. Drain each node before you upgrade its kubelet.',
			),
		},
	];
}

function findEnvFiles({ facts }: Upgrade): UpgradeItem[] {
	const users = listUsers(facts, spec =>
		[...itemsOf(spec, 'initContainers'), ...itemsOf(spec, 'containers')]
			.flatMap(container => itemsOf(container, 'env'))
			.some(variable => fieldOf(variable, 'valueFrom', 'fileKeyRef')),
	);
	const message = t(
		'From Kubernetes 1.38, a container does not start if its env file has "#" directly after a closing quote.',
	);
	const remedy = t('In the files that fileKeyRef names, put a space before each comment.');
	return users.length > 0
		? [{ stage: 'removed', severity: 'info', message: `${message} ${t('Used by: {0}.', namesOf(users))}`, remedy }]
		: [];
}
