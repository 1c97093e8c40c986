import { t } from '../../base/localize.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';

/** The kubelet then fails its probes, and restarts an API server that has no fault. Quorum reads iptables, but not nftables. */
export default hostCheck({
	id: 'host/port-blocked',
	title: 'Firewall is blocking the API server port',
	remedy: 'Allow this port in the firewall of the node.',
	severity: 'error',
	layer: 'host',
	reads: ['files'],
	*faults(machine) {
		const { blockingRules = [] } = machine.state;
		const server = componentIn(machine.state, 'kube-apiserver');
		const port = server?.flags['secure-port'] ?? '6443';
		const rules = blockingRules.filter(rule => !rule.startsWith('FORWARD') && rule.includes(`tcp --dport ${port} `));
		if (server && server.health?.outcome !== 'ok' && rules.length > 0) {
			const text = t(
				'Unless this node was cut off on purpose, delete the rules, also from the file or tool that sets them.',
			);
			yield {
				message: t('These iptables rules on {0} have dropped packets: {1}.', machine.name, rules.join('; ')),
				because: t('the firewall blocks port {0}', port),
				steps: [byHand(machine, text, ...rules.map(rule => ['iptables', '-D', ...rule.split(' ')]))],
				disables: [server],
				explains: ['host/endpoint-unreachable'],
			};
		}
	},
});
