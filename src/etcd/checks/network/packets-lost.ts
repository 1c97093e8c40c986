import { windowWords } from '../../analysis/counters.ts';
import { hasCleanPath } from '../../analysis/pauses.ts';
import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { byInstallation } from '../../../procedures/remedy.ts';

/**
 * Each lost packet delays a request by 200 ms or more, and etcd does not count them. Quorum repeats a late request over a
 * new connection: if that overtakes it or is not accepted in time, the network has delayed it.
 */
export default check({
	id: 'etcd/packets-lost',
	title: 'Network path to a member loses packets',
	remedy: byInstallation({
		usual: 'Check the network interface of its host and the path to it for packet loss and congestion (`ss -ti`).',
		talos: 'Check the network interface of its host and the path to it for packet loss and congestion.',
	}),
	severity: 'warning',
	needs: ['pauses'],
	uses: ['peerConnections'],
	params: {
		warnCount: {
			default: 4,
			unit: 'count',
			description: 'Requests that the network delays in 10 s that cause a warning',
			source: 'Quorum default: 2 % of its requests',
		},
	},
	*run({ pauses, peerConnections = [] }, { warnCount }) {
		const tested = answersOf(peerConnections).filter(({ answer }) => answer.version !== undefined);
		const losing = tested.filter(({ answer }) => answer.losesLargeRequests);
		// If all lose them, it can be the network of this machine.
		for (const peer of losing.length < tested.length ? losing : []) {
			yield {
				message: t('The peer port of {0} responds to small requests, but not to large ones.', labelOf(peer)),
				remedy: t('Compare the MTU of its host with that of the network path, for example of a tunnel.'),
				subject: subjectOf(peer),
			};
		}
		for (const reply of yield* answered(pauses, 'pauses')) {
			const { networkDelays, watchedMs } = reply.answer;
			if (networkDelays < warnCount * Math.max(1, watchedMs / 10_000)) {
				continue;
			}
			const values = [labelOf(reply), networkDelays, windowWords(watchedMs)];
			yield hasCleanPath(pauses)
				? {
						message: t('The network delayed {1} {1|request|requests} to {0} {2}.', ...values),
						subject: subjectOf(reply),
					}
				: {
						message: t(
							'The network delayed {1} {1|request|requests} to {0} {2}. It can be the network of this machine.',
							...values,
						),
						severity: 'info',
						subject: subjectOf(reply),
					};
		}
	},
});
