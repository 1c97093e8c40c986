import { parseFiles } from '../../config/parse/parse.ts';
import { specsOf } from '../../config/parse/specs.ts';
import type { Collected } from '../../engine/collect.ts';
import type { Found } from '../../etcd/import/found.ts';
import { brokenOn } from '../../host/analysis/condition.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { isReady } from '../../kubernetes/analysis/nodes.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import type { Facts } from '../../model/facts.ts';
import { conditionOf } from '../../model/kubernetes.ts';
import { hostFileName, type HostReply } from '../../model/host.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { Saved } from '../saved.ts';
import { readEtcdFacts } from './etcd-facts.ts';
import { gatherByNode } from './node-evidence.ts';
import { readOutput, type ReadOutput } from './read-output.ts';
import { digestRefusedWrites } from './refused-writes.ts';
import { digestPodErrors, digestRunning } from './running-logs.ts';
import { makeHosts } from './saved-hosts.ts';
import { readRowLogs, readSavedPodLogs, readSavedSystemLogs } from './saved-pod-logs.ts';
import type { ReadLog } from './read-log.ts';

/** Adds to the facts of the objects those of the outputs and files, and of the logs that have an owner. `now` is the time of collection. */
export async function addEvidence(
	collected: Collected,
	saved: Saved,
	answers: readonly Found[],
	now: number,
	signal: AbortSignal,
): Promise<Collected> {
	const outputs: ReadOutput[] = [];
	for (const output of saved.outputs) {
		outputs.push(await readOutput(output, signal));
	}
	const etcd = readEtcdFacts(outputs, answers, now);
	const apiServerMetrics = outputs.findLast(({ metrics }) => metrics?.of === 'api-server')?.metrics?.samples;
	const known: Partial<Facts> = {
		...collected.facts,
		...etcd.facts,
		...(apiServerMetrics && { apiServerMetrics }),
		now,
	};

	const hasObjects = saved.objects.length > 0;
	const evidence = await gatherByNode(saved, outputs, known, signal);
	const isDated = hasObjects || saved.collectedAt !== undefined;
	const hosts = makeHosts(evidence, known, now, isDated);
	const files = machinesOf(hosts).map(host =>
		host.state.files.map(({ path, text }) => ({ path: hostFileName(host, path), text })),
	);
	const manifests = [...(known.manifests ?? []), ...files.flatMap(own => specsOf(parseFiles(own)))];

	const podLogs =
		known.pods && saved.logs.some(({ owner }) => owner.pod ?? owner.container)
			? await readSavedPodLogs(saved.logs, known, now, signal)
			: undefined;
	const rowLogs = await readRowLogs(saved.logs, known, signal);
	const systemLogs = await readSavedSystemLogs(saved.logs, known, signal);
	const logs = [
		...(known.statuses || known.alarms ? [] : await digestRefusedWrites(saved, now, signal)),
		...(!known.pods && known.nodes?.objects.every(isReady) ? await digestPodErrors(saved, now, signal) : []),
		...digestRunning(
			machinesOf(hosts).filter(({ name }) => lacksReason(name, known)),
			saved.collectedAt === undefined,
		),
	];

	const facts: Partial<Facts> = {
		...known,
		...(hosts.length > 0 && { hosts }),
		// Logs without a year have ended at the collection, too.
		...(!isDated && hosts.length > 0 && { now: Math.max(...machinesOf(hosts).map(({ state }) => state.now)) }),
		...(manifests.length > 0 && { manifests }),
		...((podLogs ?? rowLogs[0]) && { podLogs: [...(podLogs ?? []), ...rowLogs] }),
		...(systemLogs.length > 0 && { systemLogs }),
		...(logs.length > 0 && { logs }),
	};
	const gaps = Object.entries({ ...collected.gaps, ...etcd.gaps }).filter(([name]) => !(name in facts));
	return { ...collected, facts, gaps: Object.fromEntries(gaps) };
}

/** Adds the logs that count. Each replaces the few lines that `addEvidence` has picked from it. */
export function withLogs(facts: Partial<Facts>, kept: readonly ReadLog[]): Partial<Facts> {
	const added = kept.map(({ digest }) => digest).filter(digest => !repeatsOutage(digest, facts.hosts ?? []));
	const isPartOf = ({ document, tail = [] }: LogDigest, whole: LogDigest): boolean =>
		whole.document === document &&
		tail.some(({ lineNumber }) =>
			reasonsOf(whole).some(({ messages }) => messages.some(each => each.lineNumber === lineNumber)),
		);
	const logs = [...added, ...(facts.logs ?? []).filter(part => !added.some(whole => isPartOf(part, whole)))];
	return logs.length > 0 ? { ...facts, logs } : facts;
}

/** That kubectl cannot connect adds nothing to a machine that shows its API server to be down. */
function repeatsOutage(digest: LogDigest, hosts: readonly HostReply[]): boolean {
	const reasons = digest.program === 'kubectl' ? reasonsOf(digest) : [];
	return (
		reasons.length > 0 &&
		reasons.every(({ reason }) => reason.isSymptom) &&
		machinesOf(hosts).some(({ state }) => brokenOn(state).some(({ component }) => component === 'kube-apiserver'))
	);
}

/** The objects do not show whether a node works, or why it does not, as in a table. */
function lacksReason(name: string, facts: Partial<Facts>): boolean {
	const node = lookUp(facts, { kind: 'Node', name });
	const ready = node && conditionOf(node, 'Ready');
	return ready ? ready.status !== 'True' && ready.message === '' : !facts.nodes;
}
