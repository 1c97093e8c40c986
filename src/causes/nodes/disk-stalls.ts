import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { manualCause } from '../../engine/cause.ts';
import { canLeadTo } from '../../engine/premises.ts';
import { isOngoing, listEpisodes } from '../../host/analysis/episodes.ts';
import { explainRun } from '../../host/analysis/last-log.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { findEndedRun } from '../../host/analysis/runs.ts';
import { describeStalls } from '../../host/checks/disk-stalls.ts';
import { episodeGapMs } from '../../logs/time/episodes.ts';
import { manual } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { locateLine, type Finding } from '../../model/finding.ts';
import type { KubeObject } from '../../model/shapes/kube-object-shape.ts';
import { dependencyFacts, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { isLost } from '../../kubernetes/analysis/endings.ts';
import { nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { readStatusesAmong } from '../../kubernetes/analysis/node-restarts.ts';
import { componentOf, containerStatusesOf, controlPlanePods, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { isAboutLease } from '../../kubernetes/analysis/workloads/instances.ts';
import { workloadPods } from '../../kubernetes/analysis/workloads/workloads.ts';

/** A run of a component that has ended. */
interface Ending {
	readonly component: string;
	readonly node: string;
	readonly at: number;
	readonly lines: readonly string[];
	/** Outside of the control plane. */
	readonly pod?: KubeObject;
}

/** The log of etcd shows that its disk stalls again and again. It is urgent if the control plane restarts meanwhile, with no fault of its own. */
export default manualCause({
	id: 'host/disk-stalls',
	title: 'etcd disk is stalling',
	needs: ['hosts'],
	uses: [...dependencyFacts, 'podLogs'],
	explains: ['host/disk-stalls'],
	explainsAny: true,
	acceptsPartial: true,
	*find(facts, findings) {
		const stalls = machinesOf(facts.hosts).flatMap(({ name, state }) =>
			listEpisodes(state)
				.filter(episode => episode.kind === 'slow-disk' && isOngoing(episode, state))
				.map(episode => ({ name, episode, now: state.now })),
		);
		const [worst] = stalls.toSorted((a, b) => b.episode.count - a.episode.count);
		if (!worst) {
			return;
		}
		const names = stalls.map(({ name }) => name);
		const own = findings.filter(
			({ check, subject }) => check === 'host/disk-stalls' && subject.kind === 'object' && names.includes(subject.name),
		);
		const hit = [...listEndings(facts), ...listLostLeases(facts)].filter(
			({ component, at, lines }) =>
				worst.now - at < episodeGapMs &&
				stalls.some(({ episode }) => canLeadTo({ since: episode.first, until: episode.last }, { since: at })) &&
				explainRun(lines, component).reasons.every(({ isSymptom }) => isSymptom),
		);
		const components = [...new Set(hit.map(({ component }) => component))];
		const pods = hit.flatMap(({ pod }) => pod ?? []);
		const effect =
			pods.length < hit.length
				? t('Control plane components are restarting')
				: t('Controllers are losing their leases');
		const longest = formatDuration(Math.max(...stalls.map(({ episode }) => episode.longestMs ?? 1000)));
		const { origin } = worst.episode;
		yield {
			...(hit.length > 0 && { effect }),
			because: t('an fsync of etcd on {0} takes up to {1}', namesOf(names), longest),
			evidence: [
				...stalls.map(({ episode, name, now }) => describeStalls(episode, name, now)),
				...(hit.length > 0 ? [t('Restarted during this time: {0}.', namesOf(components))] : []),
				...(stalls.length > 1
					? [t('Several members are affected, so they may share their storage or their host.')]
					: []),
			],
			action: [manual(t('Find out what else uses the disk, and move etcd to a dedicated SSD.'))],
			impact: hit.length > 0 ? 'workloads' : 'load',
			layer: 'host',
			location: origin && locateLine(origin),
			// Metrics say more about the same disk.
			followsFrom: ({ id }) => id === 'etcd/slow-disk',
			explains: [
				...own,
				...dependentsOf(facts, findings, pods).findings,
				...findings.filter(each => isAboutLease(each, components) || hit.some(one => isAbout(each, one))),
			],
		};
	},
});

function listEndings({ hosts = [], pods, podLogs = [] }: Partial<Facts>): Ending[] {
	const ofPods = controlPlanePods(pods?.objects ?? []).flatMap(pod => {
		const { ended } = readStatusesAmong(pod, pods?.objects ?? [])[0] ?? {};
		const lines = podLogs.find(log => log.pod === pod.metadata.name)?.lines ?? [];
		const [component = '', node = ''] = [componentOf(pod), nodeNameOf(pod)];
		const hasFailed = ended?.exitCode && !isLost(ended) && ended.reason !== 'OOMKilled';
		return hasFailed ? [{ component, node, at: Date.parse(ended.finishedAt), lines }] : [];
	});
	const ofHosts = machinesOf(hosts).flatMap(({ name, state }) =>
		state.components.flatMap(one => {
			const run = /^(?:kube-(?!proxy)|k3s|rke2)/.test(one.component) ? findEndedRun(one) : undefined;
			const hasFailed = run && explainRun(run.lines, one.component).ending === 'error';
			return hasFailed ? [{ component: one.component, node: name, at: run.last, lines: run.lines }] : [];
		}),
	);
	return [...ofPods, ...ofHosts];
}

/** Whatever the program, a lost lease is a symptom of the API server or etcd. */
function listLostLeases({ pods, podLogs = [] }: Partial<Facts>): Ending[] {
	return workloadPods(pods?.objects ?? []).flatMap(pod =>
		containerStatusesOf(pod).flatMap(({ ended }) => {
			if (!ended?.exitCode) {
				return [];
			}
			const { name, namespace } = pod.metadata;
			const logged = podLogs.find(log => log.pod === name && log.namespace === namespace)?.lines ?? [];
			const lines = [...logged, ...ended.message.split('\n')];
			return lines.some(line => /leader ?election lost/i.test(line))
				? [{ component: name, node: nodeNameOf(pod) ?? '', at: Date.parse(ended.finishedAt), lines, pod }]
				: [];
		}),
	);
}

function isAbout({ check, subject, data }: Finding, { component, node }: Ending): boolean {
	const name = subject.kind === 'object' ? subject.name : undefined;
	return check === 'host/component-down'
		? name === node && data?.['component'] === component
		: nodeSymptoms.includes(check) && name === `${component}-${node}`;
}
