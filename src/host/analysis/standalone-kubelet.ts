import { t } from '../../base/localize.ts';
import { kubeconfigOf } from './certificates.ts';
import type { Fault } from './fault.ts';
import { componentIn, filesOf, findSetting, type Machine } from './machine.ts';
import { byHand, startAgain, unitOf } from './steps.ts';

/** Each start logs one of the two. Source: Kubernetes, NewMainKubelet in pkg/kubelet/kubelet.go */
const mode = /running in standalone mode, will skip API server sync|Attempting to sync node with API server/;

/** Such a kubelet passes its health check and logs no error. On a host that has never joined, such as one of an external etcd, it is normal. */
export function findStandaloneKubelet(machine: Machine): Fault[] {
	const { name, state } = machine;
	const kubelet = componentIn(state, 'kubelet');
	if (!kubelet?.process || !kubelet.unit || kubelet.process.flags['kubeconfig']) {
		return [];
	}
	const kubeconfig = kubeconfigOf(kubelet, state);
	if (!kubeconfig || !kubelet.log?.lines.findLast(line => mode.test(line))?.includes('standalone')) {
		return [];
	}
	const units = filesOf(kubelet, state).filter(({ use }) => use === 'unit');
	// An empty drop-in leaves the bare command of the unit in effect.
	const empty = units.filter(({ text }) => text.trim() === '');
	const last = units.findLast(({ text }) => findSetting(text, 'ExecStart=/'));
	const text = t(
		'Unless this node has left the cluster, restore the drop-in 10-kubeadm.conf, and move aside any later one that replaces its ExecStart.',
	);
	return [
		{
			message: t(
				'The kubelet on {0} logs that it runs in standalone mode, although {1} exists.',
				name,
				kubeconfig.path,
			),
			because: t('the kubelet was started without --kubeconfig'),
			evidence: empty.map(({ path }) => t('{0} is empty.', path)),
			place: last && { path: last.path, text: 'ExecStart=/' },
			disables: [kubelet],
			steps: [byHand(machine, text, ['systemctl', 'cat', unitOf(kubelet)]), ...startAgain(kubelet, machine)],
		},
	];
}
