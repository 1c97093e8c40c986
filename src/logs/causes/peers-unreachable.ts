import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { manualCause } from '../../engine/cause.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { nameOfLog } from '../log-name.ts';
import { reasonsOf } from '../log-reasons.ts';
import { findWriter } from '../log-writer.ts';
import { nameOf } from '../reason.ts';
import {
	explainUnreachablePeers,
	findUnreachablePeers,
	type UnreachablePeer,
	type UnreachablePeers,
} from '../unreachable-peers.ts';
import { findingsIn, lacksQuorum, symptoms } from './log-findings.ts';
import { findStoppedPeers, hasOwnExit, hasReturned } from './stopped-members.ts';

/** The log of an etcd member shows that its connections to peers fail, and why. */
export default manualCause({
	id: 'log/peers-unreachable',
	title: 'Peers are not reachable',
	needs: ['logs'],
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors', 'log/etcd-unreachable'],
	uses: ['etcdAccess', 'hosts', 'disks', 'statuses'],
	*find(facts, findings) {
		const { logs } = facts;
		// A member that has ended no longer misses anyone. The one that misses most is closest to the fault.
		const views = logs
			.filter(log => logs.length === 1 || !hasOwnExit(log))
			.flatMap(log => readView(log, logs))
			.sort((a, b) => Number(lacksQuorum(b.log)) - Number(lacksQuorum(a.log)) || b.peers.length - a.peers.length);
		for (const view of views) {
			const { log, peers, stopped, because, steps, mayBeAlone } = view;
			const action = steps(installationOf(facts));
			const evidence = [t('{0} logs this about its peers.', nameFile(log))];
			const others = views.filter(other => other !== view && other.stopped.join() === stopped.join());
			const areAllRefused = [view, ...others].every(each =>
				each.peers.every(({ why }) => why === 'connection refused'),
			);
			// What stops another member comes first.
			const hasOtherReason = logs.some(
				other =>
					other !== log && reasonsOf(other).some(({ reason }) => !reason.isSymptom && reason.layer !== 'workloads'),
			);
			const isSeenElsewhere = facts.statuses !== undefined || stopped.length > 0;
			const absent = peers.filter(({ address }) => !hasReturned(address, log, logs));
			yield {
				because,
				evidence,
				action,
				impact: hasOtherReason || (isSeenElsewhere && !lacksQuorum(log)) ? 'redundancy' : 'outage',
				isFallback: hasOtherReason,
				sameFault: {
					key: stopped,
					place: log.document,
					describe: () => ({ action, evidence: [...evidence, ...describeOthers(others, because)] }),
				},
				// Only a closed port follows from an exit.
				misses: areAllRefused ? absent.map(({ address }) => ({ program: 'etcd', node: address })) : [],
				breaks: lacksQuorum(log) ? [{ program: 'etcd' }] : [],
				span: { until: log.last },
				explains: findingsIn(log, findings).filter(({ check }) => mayBeAlone || check !== 'log/etcd-unreachable'),
			};
		}
	},
});

/** What one member says about its peers. */
interface View extends UnreachablePeers {
	readonly log: LogDigest;
	readonly peers: readonly UnreachablePeer[];
	/** Their addresses, if their own logs show that all of them have ended. */
	readonly stopped: readonly string[];
}

function readView(log: LogDigest, logs: readonly LogDigest[]): View[] {
	const found = explainUnreachablePeers(log, nameOf(findWriter(log)));
	return found
		? [{ ...found, log, peers: findUnreachablePeers(log), stopped: findStoppedPeers(log, logs).sort() }]
		: [];
}

function nameFile({ document }: LogDigest): string {
	return nameOfLog(document).replace(/^.*[/\\]/, '');
}

function describeOthers(views: readonly View[], first: string): string[] {
	return [...Map.groupBy(views, ({ because }) => because)].map(([because, alike]) => {
		const files = namesOf(alike.map(({ log }) => nameFile(log)));
		return because === first ? t('The same is in {0}.', files) : t('In {0}: {1}.', files, because);
	});
}
