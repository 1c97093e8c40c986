import { t } from '../../base/localize.ts';
import { certificateAt, kubeconfigOf } from '../analysis/certificates.ts';
import { brokenOn } from '../analysis/condition.ts';
import { hostCheck } from '../analysis/fault.ts';
import { presentLines } from '../analysis/last-log.ts';
import { componentIn, placeOfFlag } from '../analysis/machine.ts';
import { byHand, startAgain } from '../analysis/steps.ts';

/** The API server lets a kubelet change only the node that its certificate names. The name is that of the host, unless a flag overrides it. */
export default hostCheck({
	id: 'host/node-renamed',
	title: 'Node name does not match its certificate',
	remedy: 'Restore the previous host name, or set --hostname-override to the name in the certificate.',
	severity: 'error',
	layer: 'kubelet',
	reads: ['certificates', 'logs'],
	*faults(machine) {
		const { state } = machine;
		const { nodeName } = state;
		const kubelet = componentIn(state, 'kubelet');
		const own = kubelet && certificateAt(state, kubeconfigOf(kubelet, state)?.clientCertificate);
		const [, issuedTo] = /CN=system:node:([\w.-]+)/.exec(own?.certificate?.subject ?? '') ?? [];
		// A cloud provider can choose the name, and a running kubelet keeps its old one.
		const usesName = kubelet && presentLines(kubelet, state).some(line => line.includes(`node="${nodeName}"`));
		if (!kubelet || nodeName === undefined || issuedTo === undefined || issuedTo === nodeName || !usesName) {
			return;
		}
		const place = placeOfFlag(kubelet, state, 'hostname-override');
		const text = place
			? t('Set --hostname-override to {0}.', issuedTo)
			: t('Set the host name to {0} again, or give the kubelet --hostname-override={0}.', issuedTo);
		yield {
			message: t('The kubelet uses the name {0}, but its certificate is for {1}.', nodeName, issuedTo),
			because: t('the node is now named {0}, but its certificate is for {1}', nodeName, issuedTo),
			place,
			disables: [kubelet],
			explains: ['host/api-access-fails'],
			breaks: brokenOn(state).filter(({ supervisor, log }) => supervisor === 'static-pod' && !log),
			steps: [byHand(machine, text), ...startAgain(kubelet, machine)],
		};
	},
});
