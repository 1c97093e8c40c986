import { t } from '../../../base/localize.ts';
import { memoize } from '../../../base/memoize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { nearest } from '../../../base/nearest.ts';
import { fieldOf, isRow, isWhole, itemsOf, jsonEntriesOf, numberOf, textOf } from '../../../model/kubernetes.ts';
import type { Json, KubeObject } from '../../../model/kubernetes.ts';
import { keyOf, namedOf, topWorkload, type Lists, type Named } from '../lookup.ts';
import { labelsOf } from '../nodes.ts';
import { containersOf } from '../pods.ts';
import { isFinished, isPodReady } from '../recovery.ts';
import { inNamespace, podsSelected, selects } from '../selectors.ts';
import { declaredPortsOf, probedPortOf, probeFields, type DeclaredPort } from './container-fault.ts';

export function selectorOf(service: KubeObject): Json | undefined {
	const entries = jsonEntriesOf(service, 'spec', 'selector');
	return entries.length === 0 ? undefined : { matchLabels: Object.fromEntries(entries) };
}

/** A table without labels shows only the hash, which is part of the name. */
export function lacksLabels(pod: KubeObject): boolean {
	const isShown = !isRow(pod) || fieldOf(pod, 'status', 'printed', 'showsLabels') === true;
	return !isShown && Object.keys(labelsOf(pod)).every(key => key === 'pod-template-hash');
}

function findServicesOf(lists: Lists, pod: KubeObject): KubeObject[] {
	return inNamespace(lists.services?.objects ?? [], pod.metadata.namespace).filter(service => {
		const selector = selectorOf(service);
		return selector !== undefined && selects(selector, labelsOf(pod));
	});
}

/** The workload that a Service would select, if one label of its selector were different. */
export interface NearMiss {
	readonly workload: Named;
	readonly key: string;
	readonly wanted: string;
	/** The label of the pods in its place, if they have one. */
	readonly found: readonly [key: string, value: string] | undefined;
}

/** One running pod of each workload. */
const findSamples = memoize((pods: readonly KubeObject[], lists: Lists) => [
	...new Map(pods.filter(pod => !isFinished(pod)).map(pod => [keyOf(topWorkload(lists, namedOf(pod))), pod])).values(),
]);

/** For a Service that selects nothing. Pods that have another Service can lack a label on purpose, such as the role `replica`. */
export function findNearMiss(lists: Lists, service: KubeObject): NearMiss | undefined {
	const selector = jsonEntriesOf(service, 'spec', 'selector');
	const samples = findSamples(inNamespace(lists.pods?.objects ?? [], service.metadata.namespace), lists);
	const misses = samples.flatMap(pod => {
		const [labels, workload] = [labelsOf(pod), topWorkload(lists, namedOf(pod))];
		const [[key, value] = [], second] = selector.filter(([name, each]) => labels[name] !== each);
		if (key === undefined || second || lacksLabels(pod)) {
			return [];
		}
		const wanted = String(value);
		const found = Object.entries(labels).find(([name, each]) => (key in labels ? name === key : each === wanted));
		const isNamesake = workload.name === service.metadata.name;
		const isAlike =
			selector.length > 1 ||
			wanted === workload.name ||
			(found !== undefined && nearest(wanted, [found[1]]) !== undefined);
		const isMeant =
			(isNamesake && selector.length === 1) || ((isNamesake || isAlike) && findServicesOf(lists, pod).length === 0);
		return isMeant ? [{ workload, key, wanted, found, isNamesake }] : [];
	});
	return misses.find(({ isNamesake }) => isNamesake) ?? (misses.length === 1 ? misses[0] : undefined);
}

/** A port of a Service that leads to no port of its pods. */
export interface PortMiss {
	readonly index: number;
	readonly field: 'targetPort' | 'protocol';
	/** Completes "connections fail because". */
	readonly because: string;
	readonly present: string | number;
	/** The value that fits, if there is only one. */
	readonly fitting: string | number | undefined;
	/** A container can listen on a port that it does not declare. */
	readonly isCertain: boolean;
}

/** A number counts only if no port of the Service leads to the pods, and they declare one that no Service uses. */
export function findPortMisses(lists: Lists, service: KubeObject): PortMiss[] {
	const selector = selectorOf(service);
	const ports = itemsOf(service, 'spec', 'ports').map(targetOf);
	const all = lists.pods?.objects ?? [];
	const pods = selector && !isRow(service) ? podsSelected(all, service.metadata.namespace, selector) : [];
	const pod = pods.find(each => !isFinished(each) && !isRow(each));
	if (!pod) {
		return [];
	}
	// Pods of several workloads or versions can be behind one Service.
	const open = ports.filter(port => !pods.some(each => reaches(port, each)));
	const declared = open.length > 0 ? containersOf(pod.spec).flatMap(declaredPortsOf) : [];
	if (declared.length === 0 && open.every(({ target }) => typeof target === 'number')) {
		return [];
	}
	const targets = findServicesOf(lists, pod).flatMap(each => itemsOf(each, 'spec', 'ports').map(targetOf));
	const spare = declared.filter(each => !targets.some(port => isPort(port, each)));
	const isMain = topWorkload(lists, namedOf(pod)).name === service.metadata.name;
	const isJudged =
		open.length === ports.length &&
		(isMain || (targets.length === ports.length && !/metrics/.test(service.metadata.name))) &&
		textOf(service, 'spec', 'clusterIP') !== 'None' &&
		fieldOf(pod, 'spec', 'hostNetwork') !== true;
	return open.flatMap((port): PortMiss[] => {
		const { index, target, protocol } = port;
		const fitting = spare.length === 1 ? spare[0]?.number : undefined;
		if (typeof target === 'string') {
			// Before 1.34, `kubectl describe` does not print the names of ports.
			const isShown = isWhole(pod) || declared.some(({ name }) => name !== undefined);
			const isLeftOut = isPodReady(pod) && numberOf(service, 'status', 'printed', 'endpoints') === 0;
			const because = t('its targetPort is "{0}", but its pods have no port with that name', target);
			return isShown || isLeftOut
				? [{ index, field: 'targetPort', because, present: target, fitting, isCertain: true }]
				: [];
		}
		const same = spare.find(({ number }) => number === target);
		const isProbed = (each: DeclaredPort): boolean => isPodReady(pod) && listProbed(pod).includes(each.number);
		if (same && isJudged) {
			const because = t('it forwards {0} to port {1}, which its pods declare for {2}', protocol, target, same.protocol);
			return [
				{ index, field: 'protocol', because, present: protocol, fitting: same.protocol, isCertain: isProbed(same) },
			];
		}
		const numbers = namesOf(spare.map(({ number }) => String(number)));
		const because = t('its targetPort is {0}, but its pods declare {1}', target, numbers);
		const isCertain =
			isMain && spare.length === 1 && spare.every(each => isProbed(each) && !/health|probe/.test(each.name ?? ''));
		return isJudged && spare.length > 0
			? [{ index, field: 'targetPort', because, present: target, fitting, isCertain }]
			: [];
	});
}

interface Target {
	readonly index: number;
	readonly target: string | number;
	readonly protocol: string;
}

function targetOf(port: Json, index: number): Target {
	const target = textOf(port, 'targetPort') ?? numberOf(port, 'targetPort') ?? numberOf(port, 'port') ?? 0;
	return { index, target, protocol: textOf(port, 'protocol') ?? 'TCP' };
}

function isPort({ target, protocol }: Target, port: DeclaredPort): boolean {
	return target === port.name || (target === port.number && protocol === port.protocol);
}

function listProbed(pod: KubeObject): number[] {
	return containersOf(pod.spec).flatMap(container =>
		probeFields.flatMap(field => probedPortOf(container, field) ?? []),
	);
}

/** A probe or an argument also shows that a container listens on a port. */
function reaches(port: Target, pod: KubeObject): boolean {
	const containers = containersOf(pod.spec);
	const declared = containers.flatMap(declaredPortsOf);
	if (declared.some(each => isPort(port, each))) {
		return true;
	}
	if (typeof port.target === 'string' || declared.some(({ number }) => number === port.target)) {
		return false;
	}
	const words = containers.flatMap(each => [...itemsOf(each, 'command'), ...itemsOf(each, 'args')]).join(' ');
	return listProbed(pod).includes(port.target) || words.split(/\D+/).includes(String(port.target));
}
