import { t } from '../../base/localize.ts';
import { isMasked } from '../../base/masks.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { isObject } from '../../base/shapes.ts';
import { rootOf } from '../../config/analysis/config-tree.ts';
import { createDocument, toPlain } from '../../config/analysis/plain-tree.ts';
import {
	findFixedTopic,
	isEqualField,
	isVersionLabel,
	listDefaultFields,
	parseExtraPath,
} from '../../config/kubeadm/changed-fields.ts';
import { readConfiguration } from '../../config/kubeadm/configuration.ts';
import { buildStaticPods } from '../../config/kubeadm/static-pods.ts';
import { parseFile, type ParsedFile, type Range } from '../../config/parse/index.ts';
import { unknownFieldsOf } from '../../config/schema/unknown-fields.ts';
import { isWrittenAnyway } from '../../config/upgrade/kubelet-settings.ts';
import { isSecretFlag } from '../../config/upgrade/lost-settings.ts';
import { rebuildConfiguration } from '../../config/upgrade/rebuild-configuration.ts';
import { isListedKubeadmValue } from '../../kubernetes/analysis/listed/listed-kubeadm-fields.ts';
import { readSystemConfig } from '../../kubernetes/analysis/upgrade/node-settings.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { PlainValue } from '../../model/fix.ts';
import type { KubeadmConfig, KubeObject } from '../../model/kubernetes.ts';
import { kubeadmConfigMaps } from './config-step.ts';
import { whyFieldIsFixed, whySettingIsFixed } from './refusals.ts';
import { fieldIn, isSame, readSettings, type Setting, type Settings } from './settings.ts';

/** A setting in which a file differs from the ConfigMaps of its cluster. */
export interface FileDifference {
	/** Such as `networking.serviceSubnet`, `apiServer.extraArgs.profiling` or `maxPods`. */
	readonly key: string;
	/** For a setting that the file lacks, the key of its section. */
	readonly range: Range;
	readonly isInFile: boolean;
	/** Without secrets. Undefined if the cluster does not set it. */
	readonly inCluster: string | undefined;
	/** Why a rollout refuses the file for it. */
	readonly refusal: string | undefined;
}

const kinds = { cluster: 'kubeadm/ClusterConfiguration', kubelet: 'kubelet/KubeletConfiguration' } as const;

/** The documents in the ConfigMaps of a cluster. */
export interface PresentConfiguration {
	readonly documents: readonly ConfigDocument[];
	/** They are made from the fields that a stored diagnosis has. */
	readonly isRebuilt: boolean;
}

/** `config` stands in for ConfigMaps whose text was not kept. */
export function readPresent(configMaps: readonly KubeObject[], config?: KubeadmConfig): PresentConfiguration {
	const documents = Object.values(kubeadmConfigMaps)
		.map(({ name, key }) => ({ path: name, text: readSystemConfig(configMaps, name, key) ?? '' }))
		.flatMap(source => parseFile(source).configs);
	if (!config || documents.some(({ kind }) => kind === kinds.cluster)) {
		return { documents, isRebuilt: false };
	}
	const { fields, kubeletFields } = config;
	const head = { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' };
	const kubelet = kubeletFields
		? [createDocument(kinds.kubelet, { ...rebuildConfiguration(kubeletFields), ...head })]
		: [];
	return { documents: [createDocument(kinds.cluster, rebuildConfiguration(fields)), ...kubelet], isRebuilt: true };
}

/** Compares as a rollout does, with a table in place of kubeadm's defaults. It needs no node. Undefined while the YAML is not valid. */
export function listFileDifferences(file: ParsedFile, present: PresentConfiguration): FileDifference[] | undefined {
	if (file.problems.some(({ kind }) => kind === 'invalid')) {
		return undefined;
	}
	return Object.values(kinds).flatMap(kind => {
		const [own, second] = file.configs.filter(each => each.kind === kind && !each.isPart);
		const stored = present.documents.find(each => each.kind === kind && each.errors.length === 0);
		return own && !second && stored && file.problems.length === 0
			? compareDocuments(file, own, stored, present.isRebuilt)
			: [];
	});
}

function compareDocuments(
	file: ParsedFile,
	own: ConfigDocument,
	stored: ConfigDocument,
	isRebuilt: boolean,
): FileDifference[] {
	const [wanted, old] = [readDocument(own), readDocument(stored)];
	const isKubelet = own.kind === kinds.kubelet;
	const defaults = listDefaultFields(toText(old.get('kubernetesVersion')) ?? '');
	const isEqual = (key: string, inFile: string | undefined, inCluster: string | undefined): boolean => {
		if (isKubelet && (inFile === undefined || inCluster === undefined)) {
			return isWrittenAnyway(key, inFile ?? inCluster ?? '');
		}
		const [a = '', b = ''] = [inFile, inCluster].map(text => text ?? defaults[key]);
		// v1beta4 has this timeout in another document.
		const hasMoved = key === 'apiServer.timeoutForControlPlane' && own.apiVersion !== stored.apiVersion;
		const isOpen = isPlaceholder(a) || isMasked(b) || (key === 'kubernetesVersion' && isVersionLabel(a));
		return hasMoved || isOpen || (parseExtraPath(key) ? inFile === inCluster : isEqualField(key, a, b));
	};
	const document = file.documents.find(({ id }) => id === own.id);
	return [...new Set([...wanted.keys(), ...old.keys()])].flatMap(key => {
		const [to, from] = [wanted.get(key), old.get(key)];
		const isUnknown = isRebuilt && to !== undefined && isLostInFields(to, isKubelet);
		if (!document || isUnknown || isSame(to, from) || isEqual(key, toText(to), toText(from))) {
			return [];
		}
		// The number of an item in the ConfigMap says nothing about the file.
		const path = to?.places[0]?.path ?? from?.places[0]?.path.filter(step => typeof step === 'string') ?? [];
		const { start, end } = document.find(path[0] !== undefined && hasKey(own, path[0]) ? path : ['kind'], 'key');
		const reason = isKubelet ? whySettingIsFixed('kubelet', key) : whyRefused(key, own, stored);
		return {
			key,
			range: { start, end },
			isInFile: to !== undefined,
			inCluster: from && showValue(from, isKubelet),
			refusal: reason && `${t('A rollout cannot change {0}.', key)} ${reason}`,
		};
	});
}

/** The fields have no secret or empty value, only the last one of a repeated flag, and lists of objects in another form. */
function isLostInFields(setting: Setting, isKubelet: boolean): boolean {
	const { key, value, places } = setting;
	const text = toText(setting) ?? '';
	return isKubelet
		? /^(?:staticPodURL|containerRuntimeEndpoint)/.test(key) || [value].flat(2).some(isObject)
		: places.length > 1 || text === '' || isSecretFlag(parseExtraPath(key)?.rest ?? '', text);
}

function hasKey({ root }: ConfigDocument, key: string | number): boolean {
	return root.kind === 'map' && root.entries.some(entry => entry.key === key);
}

function whyRefused(key: string, own: ConfigDocument, stored: ConfigDocument): string | undefined {
	const { component = '', list, rest: flag = '' } = parseExtraPath(key) ?? {};
	if (list !== 'Args') {
		return whyFieldIsFixed(key.replace(/ .*/, ''));
	}
	const [wanted, old] = [own, stored].map(document =>
		buildStaticPods(readConfiguration([document], {}))
			.find(({ name }) => name === component)
			?.flags.flatMap(({ name, value }) => (name === flag ? value.text : []))
			.join(),
	);
	// An argument can repeat what kubeadm writes anyway.
	if (wanted === old) {
		return undefined;
	}
	return findFixedTopic(component, flag) === 'lasting'
		? t('Its effect would stay in the data of the cluster, so the old file could not undo it.')
		: whySettingIsFixed(component, `--${flag}`);
}

/** Without the fields that kubeadm ignores, and with a setting for each item of the lists that a rollout covers. */
function readDocument(document: ConfigDocument): Settings {
	const unknown = [...unknownFieldsOf(rootOf(document))].map(({ site }) => `${site.path.join('.')}.`);
	const settings = [...readSettings(JSON.stringify(toPlain(document.root)), '').values()]
		.filter(({ key }) => !/^(?:apiVersion|kind)$/.test(key) && !unknown.some(each => `${key}.`.startsWith(each)))
		.filter(setting => toText(setting) !== '' || parseExtraPath(setting.key))
		.flatMap(splitItems);
	return new Map(
		[...Map.groupBy(settings, ({ key }) => key)].map(([key, same]) => [
			key,
			{ key, value: same.map(({ value }) => value), places: same.flatMap(({ places }) => places) },
		]),
	);
}

function splitItems(setting: Setting): Setting[] {
	const { key, value, places: [{ path = [] } = {}] = [] } = setting;
	if (!Array.isArray(value) || whyFieldIsFixed(key) !== undefined) {
		return [setting];
	}
	return value.flatMap((item: PlainValue, index): Setting[] => {
		const name = isObject(item) ? fieldIn(item, 'name') : item;
		if (typeof name !== 'string') {
			return [];
		}
		const at = (...below: string[]) => [{ path: [...path, index, ...below], written: item }];
		if (!isObject(item)) {
			return [{ key: `${key} ${name}`, value: name, places: at() }];
		}
		// kubeadm leaves out `readOnly: false`.
		const fields = Object.entries(item).filter(([field, each]) => field !== 'name' && each !== false && each !== null);
		const text = fields.length === 1 && fields[0]?.[0] === 'value' ? fields[0][1] : Object.fromEntries(fields);
		return [
			{ key: `${key}.${name}`, value: fields.length === 0 ? '' : text, places: at('value' in item ? 'value' : 'name') },
		];
	});
}

function toText(setting: Setting | undefined): string | undefined {
	const write = (value: unknown): string => {
		if (isObject(value)) {
			return write(
				Object.entries(value)
					.map(([name, inner]) => `${name}: ${write(inner)}`)
					.sort(),
			);
		}
		return Array.isArray(value) ? value.map(write).join(', ') : String(value);
	};
	return setting && write(setting.value);
}

function showValue(setting: Setting, isKubelet: boolean): string {
	const { key } = setting;
	const text = toText(setting) ?? '';
	const isShown = isKubelet
		? !key.startsWith('staticPodURL')
		: !/\.extra(?:Args|Envs)\./.test(key) || isListedKubeadmValue(key, text);
	return isShown ? withoutSecretsIn(text) : t('(hidden)');
}
