import { t } from '../../base/localize.ts';
import type { Facts } from '../../model/facts.ts';
import { fieldOf, textOf } from '../../model/kubernetes.ts';
import { hostCheck } from '../analysis/fault.ts';
import type { Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';

/** A node must forward the packets of its pods. Without that, they stay ready, but reach no other node. */
export default hostCheck({
	id: 'host/forwarding-blocked',
	title: 'Node does not forward the packets of its pods',
	remedy: 'Set net.ipv4.ip_forward to 1.',
	severity: 'warning',
	layer: 'controllers',
	reads: ['files'],
	cluster: { uses: ['pods'], allows: needsForwarding },
	*faults(machine) {
		const { name, state } = machine;
		if (state.kernel?.['/proc/sys/net/ipv4/ip_forward'] === '0') {
			const text = t('Turn it on. Also set it in /etc/sysctl.d, so that it stays on after a boot.');
			yield {
				message: t('net.ipv4.ip_forward is 0 on {0}.', name),
				because: t('IP forwarding is off on their node'),
				effect: t('Connections of pods fail'),
				steps: [byHand(machine, text, ['sysctl', '-w', 'net.ipv4.ip_forward=1'])],
			};
		}
	},
});

/** Whether a pod runs there with an IPv4 address of its own. Cilium can forward its packets without the kernel's routing. */
function needsForwarding({ state }: Machine, { pods }: Partial<Pick<Facts, 'pods'>>): boolean {
	const running = (pods?.objects ?? []).filter(
		pod => textOf(pod, 'spec', 'nodeName') === state.nodeName && textOf(pod, 'status', 'phase') === 'Running',
	);
	return (
		running.some(
			pod => fieldOf(pod, 'spec', 'hostNetwork') !== true && textOf(pod, 'status', 'podIP')?.includes('.'),
		) && !running.some(({ metadata }) => metadata.name.startsWith('cilium-'))
	);
}
