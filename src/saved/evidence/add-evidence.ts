import { parseFiles } from '../../config/parse/parse.ts';
import { specsOf } from '../../config/parse/specs.ts';
import type { Collected } from '../../engine/collect.ts';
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
import { digestPasted, digestPodErrors, digestRunning } from './pasted-logs.ts';
import { readOutput, type ReadOutput } from './read-output.ts';
import { digestRefusedWrites } from './refused-writes.ts';
import { makeHosts } from './saved-hosts.ts';
import { readRowLogs, readSavedPodLogs, readSavedSystemLogs } from './saved-pod-logs.ts';

interface WithEvidence extends Collected {
	readonly refutedLogs: readonly string[];
	/** Those that a person has chosen, but that are in no fact. */
	readonly unrelatedLogs: readonly LogDigest[];
}

/** Adds to the facts of the objects those of the logs, outputs and files. `now` is the time of collection. */
export async function addEvidence(
	collected: Collected,
	saved: Saved,
	now: number,
	signal: AbortSignal,
	isChosen = false,
): Promise<WithEvidence> {
	const outputs: ReadOutput[] = [];
	for (const output of saved.outputs) {
		outputs.push(await readOutput(output, signal));
	}
	const etcd = readEtcdFacts(outputs, now);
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
	const hasOutputs = hosts.length > 0 || Object.keys(etcd.facts).length > 0;
	// A collector saves any log. One that a person has chosen is not refuted by a disk or a unit that works.
	const hasOtherFacts = hasObjects || outputs.some(({ metrics }) => metrics) || (hasOutputs && !isChosen);
	const { digests, otherError, refuted, unrelated } = await digestPasted(saved, known, { now, hasOtherFacts }, signal);
	const logs = [
		...digests.filter(digest => !repeatsOutage(digest, hosts)),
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
		...(known.savedObjects && otherError && { savedObjects: { ...known.savedObjects, otherError } }),
		...(logs.length > 0 && { logs }),
	};
	// The errors in the log of a running pod do count.
	const isLeftOut = (file: string): boolean => systemLogs.every(({ origin }) => origin?.file !== file);
	const refutedLogs = refuted.filter(isLeftOut);
	const unrelatedLogs = isChosen ? unrelated.filter(({ document }) => isLeftOut(document)) : [];
	const gaps = Object.entries({ ...collected.gaps, ...etcd.gaps }).filter(([name]) => !(name in facts));
	return { ...collected, facts, gaps: Object.fromEntries(gaps), refutedLogs, unrelatedLogs };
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
