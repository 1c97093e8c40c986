import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { HostComponent, Listener } from '../../model/host.ts';
import { hostCheck } from '../analysis/fault.ts';
import { byHand } from '../analysis/steps.ts';
import { integerFlag } from '../../model/flags.ts';

const usualPorts: Readonly<Record<string, number>> = {
	'kube-apiserver': 6443,
	'kube-controller-manager': 10257,
	'kube-scheduler': 10259,
	kubelet: 10250,
};

/** A component exits if another program has its port, such as a load balancer on the same host, or K3s or MicroK8s beside kubeadm. */
export default hostCheck({
	id: 'host/port-in-use',
	title: 'Port is in use by another program',
	remedy: 'Stop the other program, or move it to another port.',
	severity: 'error',
	layer: 'host',
	reads: ['ports'],
	*faults(machine) {
		const { name, state } = machine;
		for (const one of state.components) {
			const wanted = socketsOf(one);
			const isRival = ({ port, address, program }: Listener): boolean =>
				program !== undefined &&
				program !== one.component.slice(0, 15) &&
				wanted.some(each => each.port === port && (isAny(each.host) || isAny(address) || each.host === address));
			const isListening = (port: number): boolean =>
				state.listeners.some(each => each.port === port && each.pid !== undefined && each.pid === one.process?.pid);
			const { program = '', port = 0, pid = '?' } = state.listeners.find(isRival) ?? {};
			if (port !== 0 && !isListening(port)) {
				const text = t('Find out what {0} is for. Then stop it, or move it to another port.', program);
				yield {
					message: t('{0} (PID {1}) on {2} listens on port {3} of {4}.', program, pid, name, port, one.component),
					because: t('{0} is using its port {1}', program, port),
					breaks: [one],
					steps: [byHand(machine, text, ['ss', '-ltnp', `sport = :${port}`])],
				};
			}
		}
	},
});

function isAny(host: string): boolean {
	return ['*', '0.0.0.0', '::'].includes(host);
}

function socketsOf({ component, flags }: HostComponent): { readonly host: string; readonly port: number }[] {
	if (component === 'etcd') {
		return ['listen-client-urls', 'listen-peer-urls', 'listen-metrics-urls']
			.flatMap(flag => flags[flag]?.split(',') ?? [])
			.map(url => ({ host: hostOf(url), port: Number(URL.parse(url)?.port) }));
	}
	const usual = usualPorts[component];
	const port = integerFlag(flags, component === 'kubelet' ? 'port' : 'secure-port') ?? usual ?? 0;
	return usual === undefined || Object.keys(flags).length === 0 ? [] : [{ host: flags['bind-address'] ?? '*', port }];
}
