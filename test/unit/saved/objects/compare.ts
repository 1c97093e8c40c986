import { dump } from 'js-yaml';
import type { Report } from '../../../../src/engine/report.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { kubernetesResources, resourceNames, type ResourceName } from '../../../../src/model/kubernetes-resources.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { parseRecording } from '../../../../src/report/recording.ts';
import { readObjects } from '../../../../src/saved/objects/read-objects.ts';
import { joinSaved, type Saved } from '../../../../src/saved/saved.ts';
import { collectSaved, judge, origin } from './judge.ts';

/** Lists of metadata do not name their kind. */
const kinds: Partial<Record<ResourceName, string>> = {
	secrets: 'Secret',
	serviceAccounts: 'ServiceAccount',
	configMapNames: 'ConfigMap',
};

/** The lists of a recording, saved as YAML and read again. */
function save(facts: Partial<Facts>): Saved {
	return joinSaved(
		resourceNames.flatMap(name => {
			const [listing, kind, { group, plural }] = [facts[name], kinds[name], kubernetesResources[name]];
			if (!listing?.served || name === 'configMaps') {
				return [];
			}
			const items = listing.objects.map(each => (kind ? { ...each, apiVersion: 'v1', kind } : each));
			const text = dump({ apiVersion: 'v1', items, kind: 'List' }, { noRefs: true, lineWidth: -1 });
			const singular = plural.replace(/ies$/, 'y').replace(/(?<=ss)es$|s$/, '');
			const listings = [{ group, kind: items[0]?.kind ?? singular, namespace: undefined }];
			return { ...readObjects(text, origin), listings };
		}),
	);
}

function onlyKinds(saved: Saved, pattern: RegExp): Saved {
	return {
		...saved,
		objects: saved.objects.filter(({ object }) => pattern.test(object.kind)),
		listings: saved.listings.filter(({ kind }) => pattern.test(kind)),
	};
}

function onlyNamespace(saved: Saved, namespace: string): Saved {
	const isKept = ({ metadata }: KubeObject): boolean => (metadata.namespace ?? namespace) === namespace;
	const isGlobal = (kind: string): boolean =>
		saved.objects.some(({ object }) => object.kind === kind && object.metadata.namespace === undefined);
	return {
		...saved,
		objects: saved.objects.filter(({ object }) => isKept(object)),
		listings: saved.listings.map(each => (isGlobal(each.kind) ? each : { ...each, namespace })),
	};
}

const parts: Readonly<Record<string, (saved: Saved) => Saved>> = {
	'only nodes': saved => onlyKinds(saved, /^Node$/),
	'only pods': saved => onlyKinds(saved, /^Pod$/),
	'no pods': saved => onlyKinds(saved, /^(?!Pod$)/i),
	'no Services and events': saved => onlyKinds(saved, /^(?!Service$|Event$|EndpointSlice$)/i),
	'only kube-system': saved => onlyNamespace(saved, 'kube-system'),
	'every second object, and all events': saved => ({
		...saved,
		objects: saved.objects.filter(({ object }, at) => at % 2 || object.kind === 'Event'),
		listings: [],
	}),
};

const causesOf = ({ causes = [] }: Report): string[] => [...new Set(causes.map(({ cause }) => cause))].sort();

/** Without the objects that show the whole fault, these say what is left of it. */
function isPartOf(cause: string, expected: readonly string[], name: string): boolean {
	switch (cause) {
		case 'kubernetes/container-fails':
			return expected.length > 0;
		case 'kubernetes/no-node-fits':
			return expected.includes('kubernetes/storage-fails');
		default:
			// This kubelet reports to the other cluster.
			return cause === 'kubernetes/kubelet-stopped' && name === 'split-brain/node';
	}
}

/** Returns what differs. A recording also has logs and hosts, so the reference is the diagnosis of its lists. */
export function compare(name: string, recording: string): string[] {
	// Some scenarios are folders with a recording.
	const { facts } = parseRecording(JSON.parse(recording)['recording.json'] ?? recording);
	if (!facts.pods || facts.pods.cached || facts.now === undefined) {
		return [];
	}
	const lists = Object.fromEntries(resourceNames.flatMap(each => (facts[each] ? [[each, facts[each]]] : [])));
	const references = facts.clusterApiReferences && { clusterApiReferences: facts.clusterApiReferences };
	const objects = facts.clusterApiReferences?.objects.map(object => ({ object, origin, detail: 'whole' as const }));
	const saved = joinSaved([save(facts), { objects: objects ?? [], collectedAt: facts.now }]);
	// A collection takes time, so saved Leases are judged at their last renewal.
	if (facts.leases) lists['leases'] = { ...facts.leases, readAt: collectSaved(saved).facts.leases?.readAt };
	const expected = causesOf(judge({ facts: { ...lists, ...references, now: facts.now }, gaps: {} }));
	const find = (part: Saved): string[] => {
		const report = judge(collectSaved(part));
		return [...causesOf(report), ...(report.crashed ?? [])];
	};
	const whole = find(saved);
	return [
		...(whole.join() === expected.join() ? [] : [`${name}: ${whole} instead of ${expected}`]),
		...Object.entries(parts).flatMap(([part, leaveOut]) =>
			find(leaveOut(saved)).flatMap(cause =>
				expected.includes(cause) || isPartOf(cause, expected, name) ? [] : `${name}, ${part}: ${cause} (${expected})`,
			),
		),
	];
}
