import { ExpectedError } from '../../base/errors.ts';
import { parseVersion } from '../../base/version.ts';
import type { Collected } from '../../engine/collect.ts';
import { componentSpecsOf } from '../../kubernetes/analysis/component-specs.ts';
import { isCustomGroup, isKept, summarizeResource } from '../../kubernetes/analysis/managers/custom-resources.ts';
import { isControlPlane, kubeletVersionOf } from '../../kubernetes/analysis/nodes.ts';
import { controlPlanePods, imageOf } from '../../kubernetes/analysis/pods.ts';
import { kindsIn } from '../../kubernetes/client/custom/cluster-api-references.ts';
import { bundleCertificates, certificatesIn, secretTypes } from '../../kubernetes/client/object-certificates.ts';
import { kubeadmConfigIn } from '../../kubernetes/client/probes.ts';
import { readListedObject } from '../../kubernetes/client/read-object.ts';
import type { ComponentSpec } from '../../model/facts.ts';
import {
	covers,
	isWhole,
	textOf,
	type ApiServerVersion,
	type KubeObject,
	type Listing,
	type Listings,
	type ObjectCertificate,
} from '../../model/kubernetes.ts';
import type { SavedObject } from '../saved.ts';
import { briefOf } from './join-objects.ts';
import { findFactNames, isChecked } from './kinds.ts';
import { isMaskedByCollector } from '../../base/masks.ts';
import { groupOf } from '../../model/anchor.ts';

/** The facts that are read from objects, as of a running cluster. */
export function deriveFacts(listings: Partial<Listings>, all: readonly SavedObject[]): Collected {
	const { pods, secrets, configMaps } = listings;
	const withBundles = [
		listings.validatingWebhookConfigurations,
		listings.mutatingWebhookConfigurations,
		listings.apiServices,
		listings.customResourceDefinitions,
	].filter(each => each !== undefined);
	const [apiServerVersion, clusterApiReferences] = [findVersion(listings), findReferences(listings, all)];
	const customResources = findCustomResources(all);
	const kubeadm = configMaps && readKubeadmConfig(configMaps);
	return {
		facts: {
			...(pods && { manifests: componentSpecsOf(pods.objects.filter(isWhole)).map(withoutMasks) }),
			...(secrets && { secretCertificates: all.flatMap(readCertificates) }),
			...(withBundles.length > 0 && {
				bundleCertificates: bundleCertificates(withBundles.flatMap(({ objects }) => objects)),
			}),
			...(apiServerVersion && { apiServerVersion }),
			...(clusterApiReferences && { clusterApiReferences }),
			...(customResources && { customResources }),
			...kubeadm?.facts,
		},
		gaps: { ...kubeadm?.gaps },
	};
}

/** Saved output does not show which kinds it lacks. */
function findCustomResources(all: readonly SavedObject[]): Listing | undefined {
	const custom = all.filter(each => !isChecked(briefOf(each)) && isCustomGroup(groupOf(briefOf(each).apiVersion)));
	const objects = custom.filter(each => isKept(briefOf(each))).map(({ object }) => summarizeResource(object));
	return custom.length > 0 ? { served: true, objects, partial: { namespaces: [] } } : undefined;
}

function withoutMasks(spec: ComponentSpec): ComponentSpec {
	const known = Object.entries(spec.flags).filter(([, value]) => !isMaskedByCollector(value));
	const isMasked = known.length < Object.keys(spec.flags).length;
	return isMasked ? { ...spec, flags: Object.fromEntries(known), isPartial: true } : spec;
}

function readKubeadmConfig(configMaps: Listing): Collected {
	try {
		const kubeadmConfig = kubeadmConfigIn(configMaps.objects);
		const isKnown = kubeadmConfig.config !== undefined || (covers(configMaps) && configMaps.objects.every(isWhole));
		return { facts: isKnown ? { kubeadmConfig } : {}, gaps: {} };
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { facts: {}, gaps: { kubeadmConfig: error.message } };
		}
		throw error;
	}
}

/** "-----BEGIN" in base64. Collectors replace private keys, and a replacement matches no certificate. */
const pemStart = 'LS0tLS1CRUdJT';

function readCertificates(saved: SavedObject): ObjectCertificate[] {
	const brief = briefOf(saved);
	if (brief.kind !== 'Secret' || !secretTypes.includes(textOf(brief, 'type') ?? '')) {
		return [];
	}
	const hasKey = textOf(saved.object, 'data', 'tls.key')?.startsWith(pemStart);
	return certificatesIn(saved.object).map(({ keyFits, ...found }) =>
		hasKey && keyFits !== undefined ? { ...found, keyFits } : found,
	);
}

/** From the image of an API server. Otherwise that of the newest kubelet, if possible of the control plane. */
function findVersion({ pods, nodes }: Partial<Listings>): ApiServerVersion | undefined {
	const images = controlPlanePods(pods?.objects ?? [], 'kube-apiserver').map(imageOf);
	const sources = [
		images.map(image => /:(v\d[^:@/]*)(?:@|$)/.exec(image)?.[1] ?? ''),
		nodes?.objects.filter(isControlPlane).map(kubeletVersionOf) ?? [],
		nodes?.objects.map(kubeletVersionOf) ?? [],
	];
	const versions = sources.map(texts =>
		texts.flatMap(gitVersion => {
			const version = parseVersion(gitVersion);
			return version ? [{ gitVersion, major: version.major, minor: version.minor }] : [];
		}),
	);
	return versions.find(each => each.length > 0)?.toSorted((a, b) => b.minor - a.minor)[0];
}

/** Complete only if objects of each kind that is referred to were saved. */
function findReferences(listings: Partial<Listings>, all: readonly SavedObject[]): Listing | undefined {
	const { clusters, machines, machineDeployments, machinePools, kubeadmControlPlanes } = listings;
	const sources = [clusters, machines, machineDeployments, machinePools, kubeadmControlPlanes];
	if (sources.every(each => each === undefined)) {
		return undefined;
	}
	const referred = sources.flatMap(each => each?.objects.flatMap(kindsIn) ?? []);
	const kinds = new Set(referred.filter(each => findFactNames(...each).length === 0).map(each => each.join('/')));
	const kindOf = ({ apiVersion, kind }: KubeObject): string => `${groupOf(apiVersion)}/${kind}`;
	const objects = all
		.filter(each => each.detail === 'whole' && kinds.has(kindOf(briefOf(each))))
		.flatMap(({ object }) => readListedObject(object) ?? []);
	const isComplete = new Set(objects.map(kindOf)).size === kinds.size;
	return { served: true, objects, ...(!isComplete && { partial: { namespaces: [] } }) };
}
