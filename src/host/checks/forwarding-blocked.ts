import { t } from '../../base/localize.ts';
import type { KernelChange } from '../../model/changes/machine-change.ts';
import type { Facts } from '../../model/facts.ts';
import { fieldOf, textOf } from '../../model/kubernetes.ts';
import { hostCheck } from '../analysis/fault.ts';
import type { Machine } from '../analysis/machine.ts';
import { stepsOfMachineChanges } from '../changes/machine-steps.ts';

/** A node must forward the packets of its pods. Without that, they stay ready, but reach no other node. */
export default hostCheck({
	id: 'host/forwarding-blocked',
	title: 'Node is not forwarding pod traffic',
	remedy: 'Set net.ipv4.ip_forward to 1.',
	severity: 'warning',
	layer: 'controllers',
	reads: ['files'],
	cluster: { uses: ['pods'], allows: needsForwarding },
	*faults(machine) {
		const { name, state } = machine;
		if (state.kernel?.['/proc/sys/net/ipv4/ip_forward'] === '0') {
			yield {
				message: t('net.ipv4.ip_forward is 0 on {0}.', name),
				because: t('IP forwarding is off on their node'),
				effect: t('Pod connections fail'),
				steps: stepsOfMachineChanges([turnOnForwarding(machine)], machine),
			};
		}
	},
});

/** The files of packages stay as they are. A new file with a later name overrides them. */
function turnOnForwarding({ name, state: { forwardingFiles } }: Machine): KernelChange {
	const own = (forwardingFiles ?? []).filter(({ path }) => path.startsWith('/etc/'));
	const wrongFiles = [...new Set(own.filter(({ value }) => value === '0').map(({ path }) => path))];
	const last = forwardingFiles?.at(-1);
	const needsFile = forwardingFiles !== undefined && last?.value !== '1' && !wrongFiles.includes(last?.path ?? '');
	return {
		kind: 'set-kernel-parameter',
		host: name,
		components: [],
		name: 'net.ipv4.ip_forward',
		value: '1',
		was: '0',
		wrongFiles,
		...(needsFile && { newFile: '/etc/sysctl.d/99-zz-ip-forward.conf' }),
	};
}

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
