import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { toldTwice, watched, windowWords } from '../../analysis/counters.ts';
import type { Health } from '../../../model/facts.ts';
import { answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Load balancers remove a member that fails health checks, and kubelets restart it. */
export default check({
	id: 'etcd/health-check-failures',
	title: 'Member failed health checks during the diagnosis',
	remedy: 'Check the etcd log from that time for a lost leader, a slow disk or CPU starvation.',
	// Source: the counter etcd_server_health_failures in etcd's health.go.
	severity: 'warning',
	symptomOf: ['outage', 'waiting'],
	needs: ['metrics'],
	helps: ['health'],
	params: {
		warnCount: {
			default: 1,
			unit: 'count',
			description: 'Failed health checks in the window that cause a warning',
			source: 'Quorum default: a healthy member fails none',
		},
	},
	*run({ metrics, health }, { warnCount }) {
		for (const watch of yield* watched(metrics)) {
			const [before, after] = (yield* toldTwice(watch, 'etcd_server_health_failures')) ?? [0, 0];
			if (after - before < warnCount) {
				continue;
			}
			const own = answersOf(health).find(({ endpoint }) => endpoint === watch.reply.endpoint);
			if (!own || !isHealthy(own.answer)) {
				// The health check also fails for us, and `etcd/health-failing` reports the reason.
				yield {
					notApplicable: t('{0} is failing its health check now. See etcd/health-failing.', labelOf(watch.reply)),
				};
			} else {
				yield {
					message: t(
						'{0} failed {1} health checks {2}, but passed the one from Quorum.',
						labelOf(watch.reply),
						after - before,
						windowWords(watch.seconds * 1000),
					),
					subject: subjectOf(watch.reply),
					anchor: etcdFlagAnchor(['data-dir'], watch.reply),
				};
			}
		}
	},
});

function isHealthy({ health, livez, readyz }: Health): boolean {
	return [health, livez, readyz].every(page => page?.ok ?? true);
}
