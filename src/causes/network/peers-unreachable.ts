import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { manualCause } from '../../engine/cause.ts';
import { listLinksOf, type Component } from '../../engine/component.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import { nameFile, nameWriter, type NamingFacts } from '../../logs/peers/member-names.ts';
import {
	explainUnreachablePeers,
	findUnreachablePeers,
	type UnreachablePeer,
	type UnreachablePeers,
} from '../../logs/peers/unreachable-peers.ts';
import { findingsIn, lacksQuorum, symptoms } from '../../logs/log-findings.ts';
import { findStoppedPeers, hasOwnExit } from '../components/stopped-members.ts';

/** The log of an etcd member shows that its connections to peers fail, and why. */
export default manualCause({
	id: 'log/peers-unreachable',
	title: 'Peers are not reachable',
	needs: ['logs'],
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors', 'log/etcd-unreachable'],
	uses: ['etcdAccess', 'hosts', 'disks', 'statuses', 'memberLists', 'linearizableReads'],
	*find(facts, findings) {
		const { logs } = facts;
		// A member that has ended no longer misses anyone. The one that misses most is closest to the fault.
		const views = logs
			.filter(log => logs.length === 1 || !hasOwnExit(log))
			.flatMap(log => readView(log, facts))
			.sort((a, b) => Number(lacksQuorum(b.log)) - Number(lacksQuorum(a.log)) || b.peers.length - a.peers.length);
		for (const view of views) {
			const { log, file, stopped, because, steps, mayBeAlone } = view;
			const action = steps(installationOf(facts));
			const evidence = [t('{0} logs this about its peers.', file)];
			const others = views.filter(other => other !== view && other.stopped.join() === stopped.join());
			// What stops another member comes first.
			const hasOtherReason = logs.some(
				other =>
					other !== log && reasonsOf(other).some(({ reason }) => !reason.isSymptom && reason.layer !== 'workloads'),
			);
			yield {
				because,
				evidence,
				action,
				impact: lacksQuorum(log) && stateOf(facts)?.reads !== 'work' ? 'outage' : 'redundancy',
				isFallback: hasOtherReason,
				sameFault: {
					key: stopped,
					place: log.document,
					describe: () => ({ action, evidence: [...evidence, ...describeOthers(others, because)] }),
				},
				misses: listMissed(view, [view, ...others]),
				breaks: [...(lacksQuorum(log) ? [{ program: 'etcd' }] : []), ...listLinksOf(log.missedPeers ?? [])],
				span: { until: log.last },
				explains: findingsIn(log, findings).filter(({ check }) => mayBeAlone || check !== 'log/etcd-unreachable'),
			};
		}
	},
});

/** What one member says about its peers. */
interface View extends UnreachablePeers {
	readonly log: LogDigest;
	readonly file: string;
	readonly peers: readonly UnreachablePeer[];
	/** Their addresses, if their own logs show that all of them have ended. */
	readonly stopped: readonly string[];
}

function readView(log: LogDigest, facts: NamingFacts): View[] {
	const { logs = [] } = facts;
	const found = explainUnreachablePeers(log, nameWriter(log, facts), facts);
	const stopped = findStoppedPeers(log, logs).sort();
	return found ? [{ ...found, log, file: nameFile(log, logs), peers: findUnreachablePeers(log, facts), stopped }] : [];
}

/** Only a closed port follows from an exit. Silence follows from a broken link. */
function listMissed({ log, peers }: View, alike: readonly View[]): Component[] {
	if (alike.every(each => each.peers.every(({ why }) => why === 'connection refused'))) {
		return peers.map(({ address }) => ({ program: 'etcd', node: address }));
	}
	return listLinksOf(log.missedPeers ?? []);
}

function describeOthers(views: readonly View[], first: string): string[] {
	return [...Map.groupBy(views, ({ because }) => because)].map(([because, alike]) => {
		const files = namesOf(alike.map(({ file }) => file));
		return because === first ? t('The same error is in {0}.', files) : t('In {0}: {1}.', files, because);
	});
}
