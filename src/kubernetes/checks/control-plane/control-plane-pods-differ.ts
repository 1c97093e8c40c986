import { check } from '../../../engine/check.ts';
import { controlPlanePods, flagsOf, imageOf, nodeNameOf, staticComponents } from '../../analysis/pods.ts';
import { flagAnchor } from '../../analysis/problem.ts';
import { type KubeObject, textOf } from '../../../model/kubernetes.ts';
import { seenPods } from '../../analysis/seen-pods.ts';
import { t } from '../../../base/localize.ts';
import { isMaskedByCollector } from '../../../base/masks.ts';
import { inManifest } from '../../../procedures/node-remedies.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';

/** With different versions or flags, the result of a request depends on the node that handles it. */
export default check({
	id: 'kubernetes/control-plane-pods-differ',
	title: 'Control plane component differs between nodes',
	remedy: inManifest(
		'Finish the upgrade, or align the manifests of all nodes. Change one node at a time, and only while the cluster tolerates a failure.',
		'Finish the upgrade, or align the settings of all nodes.',
	),
	severity: 'warning',
	needs: ['pods'],
	acceptsPartial: 'kube-system',
	*run({ pods }) {
		const seen = yield* seenPods(pods.objects);
		for (const component of staticComponents) {
			const own = controlPlanePods(seen, component);
			const images = Map.groupBy(own, imageOf);
			if (images.size > 1) {
				yield {
					message: t('{0} runs with different images: {1}.', component, wordsOf(images)),
					subject: { kind: 'cluster' },
					anchor: { kind: 'image', component },
				};
			}
			const flags = [...new Set(own.flatMap(pod => Object.keys(flagsOf(pod))))].filter(flag => !ofNode.has(flag));
			for (const flag of flags) {
				const values = Map.groupBy(own, pod => valueIn(pod, flagsOf(pod)[flag]));
				if (values.size > 1 && ![...values.keys()].some(isMaskedByCollector)) {
					yield {
						message: t('--{0} of {1} differs between nodes: {2}.', flag, component, wordsOf(values)),
						subject: { kind: 'cluster' },
						anchor: flagAnchor(component, flag),
						...(isSecuritySetting(flag) && own.some(pod => !(flag in flagsOf(pod))) && { remedy: addToAll() }),
					};
				}
			}
		}
	},
});

function addToAll(): string {
	return t(
		'Add the flag on the nodes that lack it. Do not remove it from the others: it affects security. Change one node at a time, and only while the cluster tolerates a failure.',
	);
}

/** Flags that contain the node's name or address, or a list of all nodes. */
const ofNode = new Set([
	'name',
	'initial-cluster',
	'initial-cluster-state',
	'initial-advertise-peer-urls',
	'advertise-client-urls',
	'listen-client-urls',
	'listen-peer-urls',
	'listen-metrics-urls',
	'advertise-address',
	'bind-address',
	'node-name',
]);

/** Replaces the addresses of the pod's node with a placeholder. */
function valueIn(pod: KubeObject, value: string | undefined): string {
	const own = [textOf(pod, 'status', 'podIP'), textOf(pod, 'status', 'hostIP'), nodeNameOf(pod)].filter(each => each);
	return own.reduce<string>((text, each) => text.replaceAll(each ?? '', '<node>'), value ?? '–');
}

function wordsOf(groups: ReadonlyMap<string, readonly KubeObject[]>): string {
	return [...groups]
		.map(([value, pods]) => `${value} (${pods.map(pod => nodeNameOf(pod) ?? '?').join(', ')})`)
		.join('; ');
}
