import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { nameOfLog } from '../log-name.ts';
import { reasonsOf } from '../log-reasons.ts';
import { findWriter } from '../log-writer.ts';
import { nameOf } from '../reason.ts';
import { explainUnreachablePeers, findUnreachablePeers } from '../unreachable-peers.ts';
import { findingsIn, joinLogs, lacksQuorum, symptoms } from './log-findings.ts';
import { followStoppedPeers } from './stopped-members.ts';

/** The log of an etcd member shows that its connections to peers fail, and why. */
export default manualCause({
	id: 'log/peers-unreachable',
	title: 'Peers are not reachable',
	needs: ['logs'],
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors', 'log/etcd-unreachable'],
	uses: ['etcdAccess', 'hosts', 'disks'],
	*find(facts, findings) {
		const { logs } = facts;
		for (const log of logs) {
			const found = explainUnreachablePeers(log, nameOf(findWriter(log)));
			if (!found) {
				continue;
			}
			const { because, steps, mayBeAlone } = found;
			const evidence = [t('{0} logs this about its peers.', nameOfLog(log.document).replace(/^.*[/\\]/, ''))];
			const peers = findUnreachablePeers(log).map(({ address, why }) => `${address} ${why}`);
			yield {
				because,
				evidence,
				sameFault: joinLogs([peers.toSorted(), lacksQuorum(log)], log, { because, evidence }),
				...followStoppedPeers(log, logs),
				action: steps(installationOf(facts)),
				// What stops another member comes first.
				impact: logs.some(
					each =>
						reasonsOf(each).some(({ reason }) => reason.isSymptom !== true && reason.layer !== 'workloads') &&
						each !== log,
				)
					? 'redundancy'
					: 'outage',
				explains: findingsIn(log, findings).filter(({ check }) => mayBeAlone || check !== 'log/etcd-unreachable'),
			};
		}
	},
});
