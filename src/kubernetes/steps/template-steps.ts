import type { Step } from '../../model/action.ts';
import type { ObjectPatch } from '../../model/changes/object-change.ts';
import { fieldOf, itemsOf, numberOf, referenceOf, type KubeObject } from '../../model/kubernetes.ts';
import { handlerOf, probeFields } from '../analysis/applications/container-fault.ts';
import { containerAnchor } from '../analysis/applications/template-anchor.ts';
import { lookUp, namedOf, topWorkload, type Lists, type Named } from '../analysis/lookup.ts';
import { onObject } from './object-steps.ts';

type Calls = Pick<Step, 'calls'>;

/** Undefined if the pods cannot be changed through a template, or if a webhook may have added the container. */
function findTemplate(lists: Lists, pod: KubeObject, container: string): Named | undefined {
	const workload = topWorkload(lists, namedOf(pod));
	const isChangeable = /^(?:Deployment|StatefulSet|DaemonSet)$/.test(workload.kind);
	return isChangeable && containerAnchor(lists, pod, container) ? workload : undefined;
}

/** Gives another port to all probes of a container that have `wrong`, in the workload of the pod. */
export function findPortPatch(
	lists: Lists,
	pod: KubeObject,
	name: string,
	wrong: number,
	port: number,
): ObjectPatch | undefined {
	const named = findTemplate(lists, pod, name);
	const workload = named && lookUp(lists, named);
	const anchor = containerAnchor(lists, pod, name);
	if (!workload || anchor?.kind !== 'object-field') {
		return undefined;
	}
	const container = anchor.path;
	const edits = probeFields
		.map(probe => [...container, probe, handlerOf(fieldOf(workload, ...container, probe)) ?? '', 'port'])
		.filter(path => numberOf(workload, ...path) === wrong)
		.map(path => ({ path, from: wrong, to: port }));
	// The template can be newer than the pod.
	const declared = itemsOf(workload, ...container, 'ports').findIndex(each => numberOf(each, 'containerPort') === port);
	if (edits.length === 0 || declared < 0) {
		return undefined;
	}
	return {
		kind: 'patch-object',
		object: referenceOf(workload),
		uid: workload.metadata.uid,
		edits,
		expects: [
			{ path: [...container, 'name'], value: name },
			{ path: [...container, 'ports', declared, 'containerPort'], value: port },
		],
	};
}

/** Sets the limit to the variable LIMIT. */
export function setMemoryLimit(lists: Lists, pod: KubeObject, container: string): Calls {
	const workload = findTemplate(lists, pod, container);
	const limit = { before: '--limits=memory=', variable: 'LIMIT' };
	return workload ? { calls: [onObject(['set', 'resources'], workload, `--containers=${container}`, limit)] } : {};
}
