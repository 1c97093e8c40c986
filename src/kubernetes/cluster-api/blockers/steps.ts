import { t } from '../../../base/localize.ts';
import { kubectl, manual, type Call, type Step, type Word } from '../../../model/action.ts';
import { groupOf } from '../../../model/anchor.ts';
import type { Anchor } from '../../../model/finding.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { fieldAnchor } from '../../analysis/problem.ts';
import { isFromTopology, type Family } from '../fleet.ts';
import type { ClusterApiReference } from '../objects.ts';
import { controllerFor } from '../providers.ts';

export function referenceTo({ apiVersion, kind, metadata: { name, namespace = '' } }: KubeObject): ClusterApiReference {
	return { group: groupOf(apiVersion), kind, name, namespace };
}

/** With the group, because other APIs also have a Cluster or a Machine. */
export function resourceOf({ kind, group }: ClusterApiReference): string {
	return group === '' ? kind.toLowerCase() : `${kind.toLowerCase()}.${group}`;
}

export function onObject(verb: string, object: KubeObject | ClusterApiReference, ...args: readonly Word[]): Call {
	const reference = 'metadata' in object ? referenceTo(object) : object;
	return kubectl(
		`--namespace=${reference.namespace ?? ''}`,
		verb,
		`${resourceOf(reference)}/${reference.name}`,
		...args,
	);
}

/** Sets one field: to JSON, or to the text of a variable. */
export function setField(object: KubeObject, path: readonly string[], value: string | { variable: string }): Call {
	const [open, close] = [path.map(step => `{"${step}":`).join(''), '}'.repeat(path.length)];
	const patch = typeof value === 'string' ? open + value + close : { ...value, before: `${open}"`, after: `"${close}` };
	return onObject('patch', object, '--type=merge', '--patch', patch);
}

/** Shows an object with its events, and the log of its controller. */
export function inspect({ facts }: Family, reference: ClusterApiReference): Step {
	const controller = controllerFor(facts, reference);
	const calls = [onObject('describe', reference)];
	if (controller) {
		calls.push(onObject('logs', controller, '--all-containers', '--tail=200'));
	}
	const text = t('Read the events of {0} {1} and the log of its controller.', reference.kind, reference.name);
	return { kind: 'run', text, calls };
}

/** For a controller whose pod is ready, but which does nothing. */
export function wakeSteps({ facts }: Family, reference: ClusterApiReference): Step[] {
	const controller = controllerFor(facts, reference);
	if (controller === undefined) {
		return [manual(t('Check that the provider for {0} is installed and runs.', reference.kind))];
	}
	return [
		manual(
			t(
				'Check that --namespace and --watch-filter of the controller include this object, and that its log has no errors about permissions or leader election.',
			),
			{ calls: [onObject('get', controller, '--output=jsonpath={.spec.template.spec.containers[*].args}')] },
		),
		manual(t('Fix that. If it began with a change of the Deployment, undo the change.'), {
			calls: [
				kubectl(
					`--namespace=${controller.metadata.namespace ?? ''}`,
					'rollout',
					'undo',
					`deployment/${controller.metadata.name}`,
				),
			],
			warning: t('Do not undo an upgrade of Cluster API in this way: its definitions are already newer.'),
		}),
	];
}

export function fixByHand(): Step {
	return manual(t('Fix what they report. The controllers then continue by themselves.'));
}

/** Objects that a ClusterClass generates are in no manifest: their settings are in the topology of the Cluster. */
export function anchorIn({ cluster }: Family, object: KubeObject, path: readonly (string | number)[]): Anchor {
	return isFromTopology(object) ? fieldAnchor(cluster, 'spec', 'topology') : fieldAnchor(object, ...path);
}
