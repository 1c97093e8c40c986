import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { HostComponent } from '../../model/host.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, filesOf, isRead, placeIn, podsOf, type Machine } from '../analysis/machine.ts';
import { byHand, starting } from '../analysis/steps.ts';
import { stepsOfMachineChanges } from '../changes/machine-steps.ts';
import { isInside } from '../paths.ts';

const controlPlane = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** The kubelet stops a static pod whose manifest leaves its folder, and reports no error. */
export default hostCheck({
	id: 'host/manifest-missing',
	title: 'Static pod manifest is missing',
	remedy: 'Put the manifest back into the folder that staticPodPath names.',
	severity: 'error',
	layer: 'setup',
	reads: ['files'],
	*faults(machine) {
		const { name, state } = machine;
		const { manifestFolder: folder } = state;
		const kubelet = componentIn(state, 'kubelet');
		if (!kubelet || state.distribution !== 'kubeadm' || !isRead(state, 'files')) {
			return;
		}
		const pods = podsOf(state).filter(({ component, process }) => controlPlane.includes(component) && !process);
		const ignored = pods.filter(({ manifests: [path] }) => path && (folder === undefined || !isInside(path, folder)));
		const [found] = ignored.flatMap(({ manifests }) => manifests.map(path => path.replace(/\/[^/]*$/, '')));
		// Without a kubelet, an invalid configuration looks the same.
		const isConfigured = kubelet.health?.outcome === 'ok' && filesOf(kubelet, state).length > 0;
		if (found !== undefined && (folder !== undefined || isConfigured)) {
			yield {
				message: t('The kubelet on {0} does not read the manifests in {1}.', name, found),
				because:
					folder === undefined
						? t('the kubelet has no staticPodPath')
						: t('the staticPodPath of the kubelet is {0}, but the manifests are in {1}', folder, found),
				place: placeIn(kubelet, state, '--pod-manifest-path', 'staticPodPath', 'kind:'),
				breaks: ignored,
				steps: [byHand(machine, t('Set staticPodPath to {0} in the configuration of the kubelet.', found))],
			};
		}
		const missing = pods.filter(({ manifests }) => manifests.length === 0);
		if (missing.length > 0) {
			const names = missing.map(({ component }) => component).join(', ');
			const where = folder ?? '/etc/kubernetes/manifests';
			const text = t(
				'If a recovery or an upgrade is in progress, finish that instead. Otherwise, find the manifest of this node, and move it back to {0}. That of another node has other addresses.',
				where,
			);
			const find = ['find', '/etc/kubernetes', '/root', '/home', '/tmp', '-name', `${missing[0]?.component}.y*ml*`];
			yield {
				message: t('{0} on {1} has no manifest of {2}, which is set up on this node.', where, name, names),
				because: t('the manifest of {0} is missing in {1}', names, where),
				breaks: missing,
				steps: moveBack(missing, where, machine) ?? [starting(byHand(machine, text, find))],
			};
		}
	},
});

/** Undefined unless all of them are beside the folder. */
function moveBack(missing: readonly HostComponent[], into: string, machine: Machine): Step[] | undefined {
	const components = missing.map(({ component }) => component);
	const parked = machine.state.parkedManifests ?? [];
	const paths = components.flatMap(component => parked.find(path => path.endsWith(`/${component}.yaml`)) ?? []);
	const change = { kind: 'move-manifests', host: machine.name, components, paths, into, isReturn: true } as const;
	return paths.length === missing.length ? stepsOfMachineChanges([change], machine) : undefined;
}
