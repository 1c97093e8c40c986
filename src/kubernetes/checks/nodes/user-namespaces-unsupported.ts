import { check } from '../../../engine/check.ts';
import { nodeNameOf } from '../../analysis/pods.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { fieldOf, itemsOf, type KubeObject, textOf } from '../../../model/kubernetes.ts';
import { compareVersions, parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';

/** A pod with `hostUsers: false` fails on the node, or before 1.30 runs without a user namespace. */
export default check({
	id: 'kubernetes/user-namespaces-unsupported',
	title: 'Node does not support the user namespace of a pod',
	remedy: 'Run the pod on nodes that support user namespaces: Linux 6.3 with containerd 2.0 or CRI-O 1.25, or newer.',
	severity: 'error',
	needs: ['pods', 'nodes', 'apiServerVersion'],
	*run({ pods, nodes, apiServerVersion }) {
		const known = new Map(nodes.objects.map(node => [node.metadata.name, node]));
		for (const pod of pods.objects.filter(each => fieldOf(each, 'spec', 'hostUsers') === false)) {
			const node = known.get(nodeNameOf(pod) ?? '');
			const why = node && whyNot(node, textOf(pod, 'spec', 'runtimeClassName'));
			if (why !== undefined) {
				yield problemWith(pod, t('{0} requests a user namespace, but {1}', called(pod), why));
			} else if (apiServerVersion.major === 1 && apiServerVersion.minor < 33) {
				yield problemWith(
					pod,
					t(
						'{0} requests a user namespace, but the feature gate is disabled by default before Kubernetes 1.33.',
						called(pod),
					),
					{ severity: 'warning' },
				);
			}
		}
	},
});

/** Uses the runtime features that the node reports, or else its versions. */
function whyNot(node: KubeObject, runtimeClass: string | undefined): string | undefined {
	const handlers = itemsOf(node, 'status', 'runtimeHandlers');
	const handler = handlers.find(each => (textOf(each, 'name') ?? '') === (runtimeClass ?? ''));
	if (handler !== undefined) {
		const supported = fieldOf(handler, 'features', 'userNamespaces') === true;
		return supported ? undefined : t('the runtime of {0} does not support user namespaces.', called(node));
	}
	const kernel = parseVersion(textOf(node, 'status', 'nodeInfo', 'kernelVersion') ?? '');
	const [runtime = '', version = ''] = (textOf(node, 'status', 'nodeInfo', 'containerRuntimeVersion') ?? '').split(
		'://',
	);
	const parsed = parseVersion(version);
	const isOldRuntime =
		parsed !== undefined &&
		((runtime === 'containerd' && parsed.major < 2) ||
			(runtime === 'cri-o' && parsed.major === 1 && parsed.minor < 25));
	if (kernel && compareVersions(kernel, { major: 6, minor: 3, patch: 0 }) < 0) {
		return t('{0} runs kernel {1}.', called(node), `${kernel.major}.${kernel.minor}`);
	}
	return isOldRuntime ? t('{0} runs {1} {2}.', called(node), runtime, version) : undefined;
}
