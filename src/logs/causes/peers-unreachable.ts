import { namesOf } from '../../base/name-list.ts';
import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual } from '../../model/action.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { nameOfLog } from '../log-name.ts';
import { currentGroups, reasonsOf, textsOf } from '../log-reasons.ts';
import { findingsIn, isAboutPeers, symptoms } from './log-findings.ts';

/** The log of an etcd member shows that its connections to peers fail, and why. */
export default manualCause({
	id: 'log/peers-unreachable',
	title: 'Peers are not reachable',
	needs: ['logs'],
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors'],
	*find({ logs }, findings) {
		for (const log of logs) {
			const failures = currentGroups(log)
				.filter(isAboutPeers)
				.flatMap(textsOf)
				.flatMap(text => [...text.matchAll(/dial tcp ([^ ]+:\d+): (?:connect: )?([\w/ ]+)/g)]);
			for (const [reason, alike] of Map.groupBy(failures, ([, , why = '']) => why.trim())) {
				const peers = [...new Set(alike.map(([, address = '']) => nameAt(address, log)))];
				yield {
					because:
						peers.length === 1
							? t('{0} is not reachable: {1}', namesOf(peers), reason)
							: t('{0} are not reachable: {1}', namesOf(peers), reason),
					evidence: [t('{0} logs this about its peers.', nameOfLog(log.document).replace(/^.*[/\\]/, ''))],
					action: [
						manual(
							t('Check whether etcd runs on these hosts, then the network path and the firewall to their peer ports.'),
						),
					],
					// What stops another member comes first.
					impact: logs.some(
						each =>
							reasonsOf(each).some(({ reason }) => reason.isSymptom !== true && reason.layer !== 'workloads') &&
							each !== log,
					)
						? 'redundancy'
						: 'outage',
					explains: findingsIn(log, findings),
				};
			}
		}
	},
});

/** The name of the member with this peer address, if the log contains it. */
function nameAt(address: string, { initialCluster = '' }: LogDigest): string {
	const own = initialCluster.split(',').find(entry => entry.endsWith(`//${address}`));
	return own?.split('=')[0] ?? address;
}
