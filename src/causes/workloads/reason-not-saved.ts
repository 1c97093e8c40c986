import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { explainError, type LogReason } from '../../logs/explain.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import { manual, type ManualStep } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { isRow, isWhole, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { lastErrorIn } from '../../kubernetes/analysis/applications/last-error.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { keyOf, type Lists } from '../../kubernetes/analysis/lookup.ts';
import { staticComponents } from '../../kubernetes/analysis/pods.ts';
import { hasRecovered } from '../../kubernetes/analysis/recovery.ts';
import { eventsOf, type KubeEvent } from '../../kubernetes/events/events.ts';
import { onObject, shortName } from '../../kubernetes/steps/object-steps.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import type { Installation } from '../../procedures/installation.ts';

const ofPods: readonly CheckId[] = [
	'kubernetes/pod-not-healthy',
	'kubernetes/pod-stuck-creating',
	'kubernetes/pod-unschedulable',
];
const maxNamed = 5;
/** A quote is part of the first line of a report. */
const maxQuoted = 300;
/** These only repeat the state of the pod. */
const vague: ReadonlySet<string> = new Set(['pod-image-backoff', 'pod-crash-loop']);

interface Failing {
	readonly pod: KubeObject;
	readonly finding: Finding;
	readonly reason: LogReason | undefined;
	/** The last one that says more than the table. */
	readonly warning: KubeEvent | undefined;
	/** The last one in its own log. */
	readonly error: string | undefined;
}

/**
 * A table or a description of kubectl shows a pod or a node that fails, but not the objects that prove why. If an event has a
 * known message, that is the reason. Otherwise the cause quotes the last warning or error, and says which output would show more.
 */
export default manualCause({
	id: 'kubernetes/reason-not-saved',
	title: 'Failing in the kubectl output',
	needs: ['now'],
	uses: [...dependencyFacts, 'logs', 'podLogs', 'savedObjects'],
	acceptsPartial: true,
	explains: dependentChecks,
	isFallback: true,
	explainsAny: true,
	*find(facts, all) {
		const findings = all.filter(({ check }) => dependentChecks.includes(check));
		const explain = (broken: readonly KubeObject[]) => dependentsOf(facts, findings, broken).findings;
		const unready = new Set(
			findings.flatMap(({ check, subject }) =>
				check === 'kubernetes/node-not-ready' && subject.kind === 'object' ? [subject.name] : [],
			),
		);
		// A log in the same output says more than a table.
		const showsWhy = (facts.logs ?? []).some(log => reasonsOf(log).some(({ reason }) => !vague.has(reason.id)));
		const nodes =
			facts.nodes?.objects.filter(node => !showsWhy && isRow(node) && unready.has(node.metadata.name)) ?? [];
		const otherError = facts.savedObjects?.otherError;
		yield* ofNodes(nodes, otherError).map(each => ({ ...each, explains: explain(nodes) }));
		const failing = findFailing(facts, findings).filter(({ reason }) => reason ?? !showsWhy);
		const groups = Map.groupBy(failing, ({ pod, reason }) => `${isOfControlPlane(pod)} ${reason?.because}`);
		for (const own of groups.values()) {
			yield* ofFailing(own, otherError, installationOf(facts)).map(each => ({
				...each,
				explains: explain(own.map(({ pod }) => pod)),
			}));
		}
	},
});

function findFailing(lists: Lists & Partial<Pick<Facts, 'podLogs'>>, findings: readonly Finding[]): Failing[] {
	const { pods, kubeEvents, podLogs = [] } = lists;
	const rebuilt = new Map(pods?.objects.filter(pod => !isWhole(pod)).map(pod => [keyOf(pod), pod]));
	const warnings = eventsOf(rebuilt.size > 0 ? (kubeEvents?.objects ?? []) : []).filter(
		({ type }) => type === 'Warning',
	);
	// In a transcript, a pod can have been replaced between two commands.
	const byPod = Map.groupBy(
		warnings.toSorted((a, b) => b.last - a.last),
		({ object }) => (rebuilt.has(keyOf(object)) ? keyOf(object) : stemOf(keyOf(object))),
	);
	return findings
		.filter(({ check }) => ofPods.includes(check))
		.flatMap(finding => {
			const { subject, pods: names = [], severity } = finding;
			const namespace = subject.kind === 'object' ? subject.namespace : undefined;
			return names.flatMap(name => {
				const key = keyOf({ kind: 'Pod', namespace, name });
				const pod = rebuilt.get(key);
				// The error of a probe is about the application, and an effect of what its log shows.
				const told = (byPod.get(key) ?? []).filter(each => each.reason !== 'Unhealthy').map(({ message }) => message);
				// The column STATUS has the reason that a description gives for the end of a container.
				const status = textOf(pod, 'status', 'printed', 'status')?.replace(/^Init:/, '');
				const reason = [...told, ...(status === undefined ? [] : [`Reason: ${status}`])]
					.map(message => explainError(message, 'kubelet') ?? explainError(message, 'kubectl'))
					.find(each => each !== undefined && !vague.has(each.id));
				const warning = [
					...(byPod.get(key) ?? []).filter(each => each.reason === 'Unhealthy' || !hasRecovered(each, lists)),
					...((stemOf(key) !== key && byPod.get(stemOf(key))) || []),
				].find(each => each.reason !== 'BackOff' && !/^Error: \w+$/.test(each.message));
				const log = podLogs.find(each => each.pod === name && each.namespace === (namespace ?? ''));
				const error = log && lastErrorIn(log.lines, log.container);
				return pod && (reason || (isRow(pod) && severity === 'error'))
					? [{ pod, finding, reason, warning, error }]
					: [];
			});
		});
}

/** By its name, because a row has no labels. Its fault can be the reason for those of other pods. */
function isOfControlPlane({ metadata: { namespace = 'kube-system', name } }: KubeObject): boolean {
	return namespace === 'kube-system' && staticComponents.some(component => name.startsWith(`${component}-`));
}

/** What the pods of a controller have in common. */
function stemOf(key: string): string {
	return key.replace(/-[bcdf-hj-np-tv-z\d]{5}$/, '-');
}

function quote(message: string): string {
	return wholeMessage(withoutSecretsIn(message.replace('(combined from similar events): ', '')), maxQuoted);
}

/** An error that no rule knows can be the reason, so the cause does not deny that there is one. */
function describeLastError(error: string | undefined): string[] {
	return error === undefined ? [] : [t('The last error in this output, which may be the reason: {0}', quote(error))];
}

function listOf(names: readonly string[]): string {
	return [...names.slice(0, maxNamed), ...(names.length > maxNamed ? ['…'] : [])].join(', ');
}

function ofNodes(nodes: readonly KubeObject[], error: string | undefined): Omit<Proposed<ManualStep>, 'explains'>[] {
	const list = listOf(nodes.map(shortName));
	return nodes.slice(0, 1).map(first => ({
		about: t('{1|Node|Nodes} {0}', list, nodes.length),
		because:
			error !== undefined
				? nodes.length === 1
					? t('the node {0} is not ready', list)
					: t('{0} nodes are not ready: {1}', nodes.length, list)
				: nodes.length === 1
					? t('the node {0} is not ready, and this output does not show why', list)
					: t('{0} nodes are not ready, and this output does not show why: {1}', nodes.length, list),
		evidence: describeLastError(error),
		action: [
			manual(t('Read its conditions. In a new cluster, install a pod network add-on (CNI) first.'), {
				calls: [onObject('describe', first)],
			}),
		],
		impact: 'workloads',
		layer: 'kubelet',
	}));
}

function ofFailing(
	failing: readonly Failing[],
	error: string | undefined,
	at: Installation,
): Omit<Proposed<ManualStep>, 'explains'>[] {
	const all = failing.toSorted((a, b) => Number(!(a.error ?? a.warning)) - Number(!(b.error ?? b.warning)));
	const list = listOf(all.map(({ pod, finding }) => `${shortName(pod)} (${String(finding.data?.['state'])})`));
	return all.slice(0, 1).map(({ pod, reason, warning, error: own }) => {
		const about = t('{1|Pod|Pods} {0}', namesOf(all.map(each => shortName(each.pod))), all.length);
		const scope = { about, impact: 'workloads', layer: isOfControlPlane(pod) ? 'controllers' : 'workloads' } as const;
		if (reason) {
			const evidence = [t('{0}: {1}', shortName(pod), quoteLine(reason.line))];
			return {
				...scope,
				because: reason.because,
				evidence,
				action: reason.steps(at),
			};
		}
		const hasRestarted = textOf(pod, 'status', 'printed', 'restarts') !== '0';
		const calls = [...(hasRestarted ? [onObject('logs', pod, '--previous')] : []), onObject('describe', pod)];
		const action = [manual(t('Inspect this output.'), { calls })];
		const state =
			all.length === 1 ? t('the pod {0} is not healthy', list) : t('{0} pods are not healthy: {1}', all.length, list);
		if (own !== undefined) {
			const because = t('the pod {0} logs "{1}"', shortName(pod), own);
			const reported = warning ? [t('{0}: {1}', shortName(warning.object), quote(warning.message))] : [];
			return { ...scope, because, evidence: [t('The table shows that {0}.', state), ...reported], action };
		}
		if (warning) {
			const because = t('the pod {0} reports "{1}"', shortName(warning.object), quote(warning.message));
			return { ...scope, because, evidence: [t('The table shows that {0}.', state)], action };
		}
		return {
			...scope,
			because:
				error !== undefined
					? state
					: all.length === 1
						? t('the pod {0} is not healthy, and this output does not show why', list)
						: t('{0} pods are not healthy, and this output does not show why: {1}', all.length, list),
			evidence: describeLastError(error),
			action,
		};
	});
}
