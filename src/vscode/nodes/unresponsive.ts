import { findingsOf } from '../../engine/report.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import type { App } from '../app.ts';
import { isBackupKey } from '../backups/backups.ts';
import type { SessionRun } from '../session.ts';
import { lacksSsh } from '../../procedures/find-place.ts';

/** Checks that show that something on a node does not respond. The reason is on that node. */
const symptoms: ReadonlySet<CheckId> = new Set([
	'etcd/member-unreachable',
	'etcd/quorum-lost',
	'kubernetes/api-server-loses-etcd',
	'kubernetes/api-server-missing',
	'kubernetes/api-server-not-ready',
	'kubernetes/control-plane-pod-crashing',
	'kubernetes/control-plane-pod-missing',
	'kubernetes/control-plane-pod-not-ready',
	'kubernetes/node-not-ready',
]);

export function isMemberUnresponsive({ asked, reachable }: MemberSummary): boolean {
	return asked && !reachable;
}

/** Whether the nodes can say more about these findings than the run does. */
export function needsNodes({ source, collected }: SessionRun, findings: readonly Finding[]): boolean {
	const isRunning = source.kind === 'connection' || (source.kind === 'kubernetes' && !isBackupKey(source.key));
	const wereRead = collected.facts.hosts?.some(host => 'state' in host) ?? false;
	return isRunning && !wereRead && findings.some(({ check }) => symptoms.has(check)) && !lacksSsh(collected.facts);
}

/** False for a local or a managed cluster, as soon as that is known. */
export function canCheckNodes({ clusters, kubernetes }: Pick<App, 'clusters' | 'kubernetes'>, key: string): boolean {
	const link = kubernetes.known(key)?.state;
	return !(link?.kind === 'unreachable' && link.lacksSsh) && !lacksSsh(clusters.stateOf(key).facts);
}

/** Whether the API server or a member of a cluster does not respond, or its nodes were checked because of that. */
export function offersNodes({ clusters, kubernetes }: Pick<App, 'clusters' | 'kubernetes'>, key: string): boolean {
	const { shown } = clusters.stateOf(key);
	const link = kubernetes.known(key)?.state;
	if (link?.kind === 'unreachable') {
		return !link.lacksSsh;
	}
	if (!shown || ['recording', 'import', 'bundle', 'nodes'].includes(shown.source.kind)) {
		return false;
	}
	return shown.collected.facts.hosts !== undefined || needsNodes(shown, findingsOf(shown.report));
}
