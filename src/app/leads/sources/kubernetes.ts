import { memoize } from '../../../base/memoize.ts';
import { layerOf } from '../../../host/analysis/machine.ts';
import { flagValue, listedValue, masked } from '../../../host/mask/listed.ts';
import { isPodField } from '../../../host/mask/listed-fields.ts';
import { lookUp } from '../../../kubernetes/analysis/lookup.ts';
import { isControlPlane, isReady } from '../../../kubernetes/analysis/nodes.ts';
import {
	componentOf,
	containerStatusesOf,
	controlPlanePods,
	findStart,
	flagsOf,
	nodeNameOf,
	staticComponents,
} from '../../../kubernetes/analysis/pods.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import {
	conditionOf,
	fieldOf,
	isWhole,
	itemsOf,
	objectLabel,
	referenceOf,
	textOf,
	type KubeObject,
} from '../../../model/kubernetes.ts';
import { objectStates } from '../../states/sources/objects.ts';
import { nameNode, type Change, type LeadSource, type Part, type Sheet } from '../lead-source.ts';
import { findEarliest } from '../trouble.ts';
import { readObjectErrors } from './kubernetes-errors.ts';
import { listLogAnomalies } from './log-errors.ts';
import { listObjectChanges } from './object-changes.ts';
import { listFlags, listPodFields } from './settings.ts';

/** Of each check, and of the nodes that work, only so many are looked at. Quorum defaults. */
const maxFindings = 20;
const maxPeers = 20;

/** The findings of these checks are about what a component has not done. */
const idleComponents: Readonly<Record<string, string>> = {
	'kubernetes/pods-not-created': 'kube-controller-manager',
	'kubernetes/pods-not-scheduled': 'kube-scheduler',
};

const indexByName = memoize((objects: readonly KubeObject[]) => Map.groupBy(objects, ({ metadata }) => metadata.name));

function findParts(facts: Partial<Facts>, findings: readonly Finding[]): Part[] {
	const own = findings.filter(({ check }) => check.startsWith('kubernetes/'));
	return [...Map.groupBy(own, ({ check }) => check).values()]
		.flatMap(alike => alike.slice(0, maxFindings))
		.flatMap(finding => findPart(facts, finding) ?? []);
}

function findPart(facts: Partial<Facts>, { check, subject, pods: ownPods = [] }: Finding): Part | undefined {
	const idle = idleComponents[check];
	if (idle !== undefined) {
		return { component: idle, layer: 'controllers' };
	}
	if (subject.kind !== 'object') {
		return check.startsWith('kubernetes/api-server-')
			? { component: 'kube-apiserver', layer: 'api-server' }
			: undefined;
	}
	const { apiVersion, kindName: kind, namespace, name } = subject;
	const find = (objects: readonly KubeObject[] = []) => indexByName(objects).get(name);
	if (kind === 'Node' || namespace === 'kube-node-lease') {
		const [node] = find(facts.nodes?.objects) ?? [];
		// Such a check is about a pod that the node lacks.
		const layer = check.startsWith('kubernetes/node-') ? 'kubelet' : 'controllers';
		return {
			component: 'kubelet',
			node: nameNode(facts, name),
			layer,
			since: node && readUnreadySince(node),
			object: node && referenceOf(node),
		};
	}
	if (kind === 'Lease' && staticComponents.some(each => each === name)) {
		return { component: name, layer: 'controllers' };
	}
	const object = { apiVersion, kind, ...(namespace !== undefined && { namespace }), name };
	const findPod = (pods: readonly KubeObject[]) => find(pods)?.find(({ metadata }) => metadata.namespace === namespace);
	const pods = kind === 'Pod' ? (facts.pods?.objects ?? []) : [];
	const staticPod = controlPlanePods(pods).find(
		({ metadata }) => metadata.name === name && metadata.namespace === namespace,
	);
	const pod = staticPod ?? findPod(pods);
	const component = staticPod && componentOf(staticPod);
	const node = pod && nodeNameOf(pod);
	const layer = kind.endsWith('WebhookConfiguration')
		? 'admission'
		: (namespace ?? 'kube-system') === 'kube-system'
			? 'controllers'
			: 'workloads';
	return {
		component: component ?? objectLabel(object),
		node: node && nameNode(facts, node),
		layer: component === undefined ? layer : layerOf({ component }),
		isDown: pod && component !== undefined && containerStatusesOf(pod).some(({ waiting }) => waiting),
		since: findEarliest(
			[pod, ...ownPods.slice(0, maxFindings).map(each => lookUp(facts, { kind: 'Pod', namespace, name: each }))].map(
				each => each && readUnreadySince(each),
			),
		),
		object,
	};
}

function readUnreadySince(object: KubeObject): number | undefined {
	const ready = conditionOf(object, 'Ready');
	return ready && ready.status !== 'True' ? Date.parse(ready.lastTransitionTime) : undefined;
}

function readSheets(facts: Partial<Facts>, suspects: readonly string[]): Sheet[] {
	const nodes = facts.nodes?.objects ?? [];
	const own = nodes.filter(({ metadata }) => suspects.includes(nameNode(facts, metadata.name)));
	const isServer = own.length === 0 || own.some(isControlPlane);
	const peers = nodes.filter(each => isControlPlane(each) === isServer && !own.includes(each) && isReady(each));
	const ofNodes = [...own, ...peers.slice(0, maxPeers)].map((node): Sheet => {
		const fields = ['kubeletVersion', 'containerRuntimeVersion', 'kernelVersion', 'osImage'];
		const entries = fields.map(key => [key, textOf(node, 'status', 'nodeInfo', key)] as const);
		return {
			node: nameNode(facts, node.metadata.name),
			component: '',
			kind: 'versions',
			aliases: [],
			settings: toSettings(entries),
			isPartial: true,
		};
	});
	const pods = controlPlanePods(facts.pods?.objects ?? []);
	return [...ofNodes, ...pods.filter(isWhole).flatMap(pod => readPodSheets(pod, facts))];
}

/** Keeps the values that the file of a host would keep. */
function readPodSheets(pod: KubeObject, facts: Partial<Facts>): Sheet[] {
	const [component = '', name = ''] = [componentOf(pod), nodeNameOf(pod)];
	const node = indexByName(facts.nodes?.objects ?? []).get(name)?.[0];
	const flags = flagsOf(pod);
	const addresses = itemsOf(node, 'status', 'addresses').map(each => textOf(each, 'address'));
	const aliases = [name, flags['name'], textOf(pod, 'status', 'hostIP'), ...addresses].filter(
		each => each !== undefined,
	);
	const about = { node: nameNode(facts, name), component, aliases };
	const fields = listPodFields({ spec: fieldOf(pod, 'spec') }).map(({ key, value, path }) => {
		const isListed =
			!key.startsWith('env ') && (isPodField(path.filter(step => typeof step === 'string')) || key === 'command');
		return [key, isListed ? listedValue(value) : masked] as const;
	});
	const values = listFlags(flags).map(([key, value]) => [key, flagValue(component, key.slice(2), value)] as const);
	return [
		{ ...about, kind: 'flags', settings: toSettings(values) },
		{ ...about, kind: 'manifest', settings: toSettings(fields) },
	];
}

function toSettings(entries: readonly (readonly [string, string | undefined])[]): Sheet['settings'] {
	return new Map(entries.flatMap(([key, value]) => (value === undefined ? [] : [[key, { value }]])));
}

/** A static pod gets a new container without a restart when its manifest changes. */
function listPodStarts(facts: Partial<Facts>): Change[] {
	return controlPlanePods(facts.hosts ? [] : (facts.pods?.objects ?? [])).flatMap(pod =>
		containerStatusesOf(pod)
			.filter(({ ended }) => !ended?.exitCode)
			.map((status): Change => {
				const { name } = status;
				return { kind: 'start', name, node: nodeNameOf(pod), at: findStart(status), components: [name] };
			}),
	);
}

/** What an API server shows. */
export const kubernetesSource: LeadSource = {
	findParts,
	readErrors: readObjectErrors,
	listAnomalies: listLogAnomalies,
	readSheets,
	listChanges: (facts, parts) => [...listObjectChanges(facts, parts), ...listPodStarts(facts)],
	states: objectStates,
};
