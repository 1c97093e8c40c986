import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { findFixedTopic, type FixedTopic } from '../../config/kubeadm/changed-fields.ts';
import { lowersSafety } from '../../host/changes/propose/safe-corrections.ts';
import type { SettingChange } from './setting-change.ts';
import { isFlag, isSame, readSettings, valueOfFlag, type Setting, type Settings } from './settings.ts';

type Topic = Exclude<FixedTopic, 'lasting' | 'tokens'> | 'version' | 'other';

function explain(topic: Topic): string {
	return {
		version: t('Versions and images change with kubeadm upgrade.'),
		subnets: t('Pods, Services and nodes keep the addresses and names that they have.'),
		endpoint: t('The kubeconfigs of all nodes and users name the present endpoint.'),
		data: t('etcd would start without its data. To move a member to another disk, replace it.'),
		certificates: t('The existing certificates and keys would not be moved or reissued.'),
		identity: t('Each node needs its own value.'),
		etcd: t('The API servers would start with other data, or with none.'),
		drain: t('Each node must be drained and prepared for it. Follow the Kubernetes documentation of this setting.'),
		other: t('A rollout covers extraArgs, extraEnvs, extraVolumes, apiServer.certSANs and the KubeletConfiguration.'),
	}[topic];
}

const covered =
	/^(?:(?:apiServer|controllerManager|scheduler|etcd\.local)\.extra(?:Args|Envs|Volumes)\b|apiServer\.certSANs$)/;

/** Fields of a ClusterConfiguration. */
const topicsOfFields: readonly (readonly [RegExp, Topic])[] = [
	[/^kubernetesVersion$|(?:^|\.)image(?:Tag|Repository)$/, 'version'],
	[/^networking\./, 'subnets'],
	[/^controlPlaneEndpoint$/, 'endpoint'],
	[/^etcd\.local\.dataDir$/, 'data'],
	[/^(?:certificatesDir|encryptionAlgorithm)$/, 'certificates'],
	[/^etcd\.external\./, 'etcd'],
];

/** Why no rollout changes a field of a ClusterConfiguration. Undefined if it covers the field. */
export function whyFieldIsFixed(key: string): string | undefined {
	const [, topic = 'other'] = topicsOfFields.find(([fields]) => fields.test(key)) ?? [];
	return covered.test(key) ? undefined : explain(topic);
}

/** Why no rollout changes a flag, or a field of the kubelet. `reviewEdits` judges those whose effect stays in the cluster. */
export function whySettingIsFixed(component: string, key: string): string | undefined {
	const topic = findTopic(component, key);
	return topic && topic !== 'lasting' && topic !== 'tokens' ? explain(topic) : undefined;
}

/** Both texts are as kubeadm prints them, with all defaults. Throws `ExpectedError` for a difference that no rollout can make. */
export function refuseFixedFields(old: string, wanted: string): void {
	const [before, after] = [readSettings(old, ''), readSettings(wanted, '')];
	const changed = [...new Set([...after.keys(), ...before.keys()])].filter(
		key => !covered.test(key) && !isSame(before.get(key), after.get(key)),
	);
	const lines = changed.map(key => {
		const difference = t(
			'{0} is {1} in the file and {2} in the cluster.',
			key,
			show(after.get(key)),
			show(before.get(key)),
		);
		return `${difference} ${whyFieldIsFixed(key)}`;
	});
	if (lines.length > 0) {
		throw new ExpectedError([t('This cannot be rolled out. No changes were made.'), ...lines].join('\n'));
	}
}

function show(setting: Setting | undefined): string {
	return setting ? withoutSecretsIn(JSON.stringify(setting.value)) : t('not set');
}

function findTopic(component: string, key: string): FixedTopic | undefined {
	return isFlag(key) || component === 'kubelet' ? findFixedTopic(component, key.replace(/^--/, '')) : undefined;
}

/** Whether each node has its own value, whatever the configuration says. */
export function isOfNode(component: string, key: string): boolean {
	return findTopic(component, key) === 'identity';
}

export interface AllowedChanges {
	readonly changes: readonly SettingChange[];
	/** The keys of settings that the node has missed, and does not get now. */
	readonly skipped: readonly string[];
}

/**
 * The changes of a file that a rollout makes. Throws `ExpectedError` if the user asks for one that it cannot make. One that the
 * node has only missed is skipped then, so that it does not block all others.
 */
export function allowChanges(
	all: readonly SettingChange[],
	real: Settings,
	{ component, host }: { readonly component: string; readonly host: string },
): AllowedChanges {
	const missed = all.filter(({ reason }) => reason === 'missed');
	const skipped = missed.filter(change => mayBeLeftOutOnPurpose(change, real, component)).map(({ key }) => key);
	// kubeadm derives probes and ports from flags, and they fit only if these come too.
	const followsFlags = skipped.length === 0 && missed.some(({ key }) => isFlag(key));
	const isDerived = (key: string): boolean => component !== 'kubelet' && !/^(?:--|env |volume)/.test(key);
	const changes = all.filter(
		({ key, reason }) => reason !== 'missed' || (isDerived(key) ? followsFlags : !skipped.includes(key)),
	);
	for (const { key, to } of changes) {
		const reason = whySettingIsFixed(component, key);
		if (reason !== undefined) {
			const refusal = t('A rollout cannot change {0} of {1} on {2}.', key, component, host);
			throw new ExpectedError(`${refusal} ${reason}`);
		}
		if (to && hasPlaceholder(to)) {
			throw new ExpectedError(t('{0} of {1} has a placeholder. Enter the real value.', key, component));
		}
	}
	return { changes, skipped };
}

function mayBeLeftOutOnPurpose({ key, to }: SettingChange, real: Settings, component: string): boolean {
	const present = real.get(key);
	const isValue = isFlag(key) || component === 'kubelet';
	return (
		findTopic(component, key) !== undefined ||
		(isValue && to !== undefined && lowersSafety(key, present && valueOfFlag(present), valueOfFlag(to)))
	);
}

/** The kubelet replaces `$(NAME)` with a variable of the container. Names in capitals are valid values, too. */
function hasPlaceholder({ value }: Setting): boolean {
	return [value].flat().some(each => typeof each === 'string' && /\$\{|\{\{|<|__/.test(each) && isPlaceholder(each));
}
