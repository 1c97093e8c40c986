import { t } from '../../base/localize.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, filesOf } from '../analysis/machine.ts';
import { byHand, run } from '../analysis/steps.ts';
import { switchOf } from '../../config/analysis/go-scalar.ts';
import { booleanFlag } from '../../model/flags.ts';

/** The field of the configuration file, or the flag in a file of variables. */
const setting = /(?:failSwapOn"?: *|--fail-swap-on=)(\w+)/g;

/** The kubelet looks for swap only at its start. */
const checkedMs = 30_000;

/** By default, the kubelet does not start while swap is on. Swap that was only turned off by a command returns with the next boot. */
export default hostCheck({
	id: 'host/swap-on',
	title: 'Swap is on',
	remedy: 'Run `swapoff -a` and remove swap from /etc/fstab, or set failSwapOn: false in KubeletConfiguration.',
	severity: 'warning',
	layer: 'host',
	reads: ['memory', 'files'],
	*faults(machine) {
		const { name, state } = machine;
		const kubelet = componentIn(state, 'kubelet');
		if (!kubelet || state.swaps.length === 0 || state.distribution !== 'kubeadm') {
			return;
		}
		const files = filesOf(kubelet, state);
		const { flags, process } = kubelet;
		const inFiles = files.flatMap(({ text }) => [...text.replace(/#.*/g, '').matchAll(setting)]);
		// The flag overrides the files.
		const fails = booleanFlag({ ...flags, ...process?.flags }, 'fail-swap-on');
		const isAllowed = fails === undefined ? inFiles.some(([, value]) => switchOf(value) === false) : !fails;
		if (files.some(({ use }) => use === 'kubelet-config') && !isAllowed) {
			yield {
				message: t('{0} uses swap ({1}), which keeps the kubelet from starting.', name, state.swaps.join(', ')),
				because: t('swap is on, which keeps the kubelet from starting'),
				breaks: process && state.now - process.startedAt > checkedMs ? [] : [kubelet],
				steps: [
					run(machine, t('Turn swap off.'), ['swapoff', '-a']),
					byHand(machine, t('Remove swap from /etc/fstab, or it returns with the next boot.')),
				],
			};
		}
	},
});
