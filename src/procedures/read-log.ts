import { t } from '../base/localize.ts';
import { manual, onHost, type Call, type ManualStep } from '../model/action.ts';
import { nodeUnitOf } from './installation.ts';
import { procedure } from './procedure.ts';
import { logStep, podOf } from './stateful-set.ts';
import { at, crictlOf, forContainer, isPod, talosctl, type Target } from './target.ts';
import { fromOwnMachine } from './local-nodes.ts';
import { askProvider } from './provider-steps.ts';

export function journalOf(unit: string): Call {
	return onHost('journalctl', `--unit=${unit}`, '--lines=50', '--no-pager');
}

function read(target: Target, ...calls: readonly Call[]): ManualStep[] {
	return [at(target, t('Read the end of the {0} log.', target.component), ...calls)];
}

function onNode(_installation: unknown, target: Target): ManualStep[] {
	return read(target, isPod(target) ? forContainer(target, 'logs') : journalOf(target.component));
}

/** Shows the end of the log of a component, also without an API server. Always one step. */
export const readLog = procedure<[Target], ManualStep[]>({
	kubeadm: onNode,
	openshift: onNode,
	unit: ({ unit }, target) => read(target, journalOf(target.component === 'etcd' ? unit : target.component)),
	rancher(rancher, target) {
		const { program, dataDir } = rancher;
		const unit = isPod(target) ? rancher.unit : nodeUnitOf(rancher);
		const tail = (path: string) => onHost('tail', '-n', '50', `${dataDir}/agent/${path}`);
		if (target.component === 'containerd') {
			return read(target, tail('containerd/containerd.log'));
		}
		if (program === 'k3s') {
			return read(target, journalOf(unit));
		}
		const own = isPod(target) ? forContainer(target, 'logs', crictlOf(rancher)) : tail('logs/kubelet.log');
		return read(target, journalOf(unit), own);
	},
	talos(_talos, target) {
		const { component } = target;
		const text = t('Read the end of the {0} log.', component);
		if (!component.startsWith('kube-')) {
			const service = component === 'containerd' ? 'cri' : component;
			return [manual(text, { calls: [talosctl(target, 'logs', service, '--tail=50')] })];
		}
		const next = t('Find the ID of its container, and pass that to `talosctl logs --kubernetes`.');
		return [manual(`${text} ${next}`, { calls: [talosctl(target, 'containers', '--kubernetes')] })];
	},
	statefulSet({ set }, target) {
		const { pod, container } = podOf(set, target);
		return [logStep(set, pod, container)];
	},
	unknown: (_unknown, target) =>
		read(target, journalOf(target.component)).map(step =>
			isPod(target)
				? {
						...step,
						text: `${step.text} ${t('The command is for systemd. For a static pod, use `crictl logs` instead.')}`,
					}
				: step,
		),
	provider: (provider, target) => (isPod(target) ? askProvider(provider) : onNode(provider, target)),
	local: (local, target) =>
		(local.tool === 'k3d' ? read(target, journalOf('k3s')) : onNode(local, target)).map(step =>
			fromOwnMachine(local, target, step),
		),
});
