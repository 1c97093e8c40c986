import { t } from '../../base/localize.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { cause } from '../../engine/cause.ts';
import { registryOf } from '../../logs/pull-reasons.ts';
import type { Step } from '../../model/action.ts';
import type { Explanation } from '../../model/cause.ts';
import type { Finding } from '../../model/finding.ts';
import { fieldOf, itemsOf, numberOf, textOf } from '../../model/kubernetes.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { failedPullsOf, imageAnchor, type FailedPull } from '../../kubernetes/analysis/workloads/failed-pulls.ts';
import { keyOf, lookUp, namedOf, topWorkload, type Lists, type Named } from '../../kubernetes/analysis/lookup.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { componentOf, containerStatusesOf, controlPlanePods, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { findMissingSecrets, withoutOtherContainers } from '../../kubernetes/analysis/workloads/pull-findings.ts';
import { controllerOf } from '../../kubernetes/analysis/owners.ts';
import { listBadRollouts, type BadRollout } from '../../kubernetes/analysis/workloads/bad-rollout.ts';
import { eventsOf } from '../../kubernetes/events/events.ts';
import { correctAddOnImage, type AddOnFacts } from '../../kubernetes/steps/add-on-steps.ts';
import { pullSteps, type PullGroup } from '../../kubernetes/steps/image-pull-steps.ts';
import { maxJoined } from '../../kubernetes/steps/object-steps.ts';
import { describeRollout, listImageAnchors, rollBackFirst } from '../../kubernetes/steps/rollout-steps.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import type { Installation } from '../../procedures/installation.ts';

/** Pods wait for an image that cannot be pulled. There is one cause for each registry and reason. */
export default cause({
	id: 'kubernetes/image-pull-fails',
	title: 'Image cannot be pulled',
	needs: ['pods'],
	uses: [...dependencyFacts, 'secrets', 'replicaSets', 'kubeadmConfig'],
	acceptsPartial: true,
	explains: [...dependentChecks, ...nodeSymptoms, 'kubernetes/reference-missing'],
	*find(facts, findings) {
		const pulls = failedPullsOf(facts.pods.objects, facts.kubeEvents?.objects);
		if (pulls.length === 0) {
			return;
		}
		const components = new Set(controlPlanePods(facts.pods.objects));
		const ofWorkloads = findings.filter(({ check }) => dependentChecks.includes(check));
		const running = nodesByImage(facts);
		const isMissing = missingSecretsIn(facts);
		const others = pulls.filter(({ pod }) => !components.has(pod));
		for (const group of groupsOf(others, isMissing)) {
			const follow = dependentsOf(facts, ofWorkloads, group.pulls.flatMap(brokenBy));
			const explanation = explain(group, facts, running, installationOf(facts));
			const pods = group.pulls.flatMap(({ pod, container }) => (container ? [pod] : []));
			const rollouts = listBadRollouts(facts, pods, /^image/).slice(0, maxJoined);
			const correction = rollouts.length > 0 ? undefined : findCorrection(facts, group);
			yield {
				...explanation,
				...describeEffect(group, follow.workloads, facts),
				evidence: [...rollouts.flatMap(describeRollout), ...explanation.evidence, ...follow.links],
				anchors: rollouts.flatMap(listImageAnchors),
				action: correction ? [correction] : withRollBacks(explanation.action, rollouts, group),
				explains: [...withoutOtherContainers(follow.findings, group), ...findMissingSecrets(findings, group, facts)],
			};
		}
		// The other nodes stand in for a component of the control plane.
		for (const group of groupsOf(
			pulls.filter(({ pod }) => components.has(pod)),
			() => false,
		)) {
			const names = new Set(group.pulls.map(({ pod }) => pod.metadata.name));
			const members = group.pulls.flatMap(({ pod }) => (componentOf(pod) === 'etcd' ? (nodeNameOf(pod) ?? []) : []));
			const isAbout = (finding: Finding): boolean =>
				(finding.subject.kind === 'object' && names.has(finding.subject.name)) ||
				(nodeSymptoms.includes(finding.check) && members.some(node => aboutNode(finding, node)));
			const explanation = explain(group, facts, running, installationOf(facts));
			yield {
				...explanation,
				about: few([...names]),
				because: t('{0} cannot start: {1}', few([...names]), explanation.because),
				impact: 'redundancy',
				layer: 'setup',
				explains: findings.filter(isAbout),
			};
		}
	},
});

/** Other images of the group need the usual steps. */
function findCorrection(facts: AddOnFacts, { pulls: [first, ...others] }: PullGroup): Step | undefined {
	return others.every(({ image }) => image === first.image) ? correctAddOnImage(facts, first.pod) : undefined;
}

/** After a rollback, no pod waits for the image, so only the remedy for the new revision is left. */
function withRollBacks(steps: readonly Step[], rollouts: readonly BadRollout[], { pulls }: PullGroup): readonly Step[] {
	const owners = new Set(pulls.map(({ pod }) => controllerOf(pod)?.uid));
	return rollouts.length === owners.size
		? rollBackFirst(rollouts, steps.slice(0, 1))
		: [...rollBackFirst(rollouts, []), ...steps];
}

/** Without the sandbox image, no pod of the node gets its network. */
function brokenBy({ pod, container }: FailedPull): (Named | string)[] {
	return container ? [namedOf(pod)] : [namedOf(pod), `Network/${nodeNameOf(pod)}`];
}

function groupsOf(pulls: readonly FailedPull[], isMissing: (secret: Named) => boolean): PullGroup[] {
	const described = pulls.map(pull => {
		const { pod, container, image, reason } = pull;
		const named = reason?.rule.fault === 'login' && container ? itemsOf(pod, 'spec', 'imagePullSecrets') : [];
		const all = named
			.map((each): Named => ({ kind: 'Secret', namespace: pod.metadata.namespace, name: textOf(each, 'name') ?? '' }))
			// The API server accepts any text here.
			.filter(({ name }) => /^[a-z\d][a-z\d.-]*$/.test(name));
		const missing = reason?.rule.id === 'credentials-rejected' ? [] : all.filter(isMissing);
		const [lacksSecrets, registry] = [missing.length > 0, registryOf(image)];
		const why = lacksSecrets ? 'no-secret' : reason?.rule.id;
		const key = [registry, reason?.server, why, all.length > 0, container === undefined].join(' ');
		return { pull, key, registry, lacksSecrets, secrets: lacksSecrets ? missing : all };
	});
	return [...Map.groupBy(described, ({ key }) => key).values()].flatMap(group => {
		const [first, ...others] = group;
		if (!first) {
			return [];
		}
		const secrets = [...new Map(group.flatMap(each => each.secrets).map(each => [keyOf(each), each])).values()];
		const { pull, registry, lacksSecrets } = first;
		return { pulls: [pull, ...others.map(each => each.pull)], registry, reason: pull.reason, secrets, lacksSecrets };
	});
}

/** By the names of the Secrets. If they may not be listed, by the events of the kubelet. */
function missingSecretsIn({ secrets, kubeEvents }: Lists): (secret: Named) => boolean {
	if (secrets?.served) {
		const known = new Set(secrets.objects.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`));
		return ({ namespace, name }) => !known.has(`${namespace}/${name}`);
	}
	const events = eventsOf(kubeEvents?.objects ?? []);
	const lastFailures = new Map<string, number>();
	for (const { object, last } of events.filter(({ message }) => message.startsWith('Failed to pull image'))) {
		lastFailures.set(keyOf(object), Math.max(last, lastFailures.get(keyOf(object)) ?? 0));
	}
	// A pull that failed later may have had the Secret.
	const missing = new Set(
		events
			.filter(({ reason }) => reason === 'FailedToRetrieveImagePullSecret')
			.filter(({ object, last }) => last + 60_000 >= (lastFailures.get(keyOf(object)) ?? 0))
			.flatMap(({ object, message }) =>
				(/\(([^()]*)\)/.exec(message)?.[1] ?? '').split(', ').map(name => `${object.namespace}/${name}`),
			),
	);
	return ({ namespace, name }) => missing.has(`${namespace}/${name}`);
}

/** The nodes on which each image runs. */
function nodesByImage({ pods }: Lists): ReadonlyMap<string, ReadonlySet<string>> {
	const nodes = new Map<string, Set<string>>();
	for (const pod of pods?.objects ?? []) {
		const started = containerStatusesOf(pod).filter(({ json }) => fieldOf(json, 'state', 'running') !== undefined);
		for (const container of itemsOf(pod, 'spec', 'containers')) {
			const image = textOf(container, 'image') ?? '';
			if (started.some(({ name }) => name === textOf(container, 'name'))) {
				nodes.set(image, (nodes.get(image) ?? new Set<string>()).add(nodeNameOf(pod) ?? ''));
			}
		}
	}
	return nodes;
}

function explain(
	group: PullGroup,
	lists: Lists,
	running: ReturnType<typeof nodesByImage>,
	at: Installation,
): Explanation {
	const { pulls, registry, reason, secrets, lacksSecrets } = group;
	const [first] = pulls;
	const images = [...new Set(pulls.map(({ image }) => image))];
	const failing = new Set(pulls.flatMap(({ pod }) => nodeNameOf(pod) ?? []));
	const others = [...new Set(images.flatMap(image => [...(running.get(image) ?? [])]))].filter(
		// A table can lack the nodes.
		node => failing.size > 0 && node !== '' && !failing.has(node),
	);
	const nodes = few([...failing].sort());
	const quote = ({ pod, message }: typeof first): string => {
		const node = nodeNameOf(pod);
		return node ? t('{0} on {1}: {2}', keyOf(pod), node, message) : t('{0}: {1}', keyOf(pod), message);
	};
	const evidence = [quote(first)];
	if (!reason) {
		const different = new Map(pulls.map(pull => [pull.message.split(': ').at(-1)?.replace(/\d+/g, ''), pull]));
		const more = [...different.values()].slice(1, 5);
		evidence.push(...more.map(quote));
	}
	if (images.length > 1) {
		evidence.push(t('Images: {0}.', few(images, 10)));
	}
	if (others.length > 0) {
		evidence.push(
			t(
				'Pulls fail on {0}. The same image runs on {1}, where it may have been pulled earlier.',
				nodes,
				few(others.sort()),
			),
		);
	} else if (failing.size > 1) {
		evidence.push(t('Pulls fail on {0}.', nodes));
	}
	if (reason && reason.server !== registry) {
		evidence.push(
			first.message.includes('/service/token')
				? t(
						'{0} sends clients to {1} for a token. In Harbor, its external URL sets this address.',
						registry,
						reason.server,
					)
				: t('{1} is a mirror, the token service or the storage of {0}.', registry, reason.server),
		);
	}
	let what = images.length > 1 ? t('{0} images', images.length) : t('the image {0}', first.image);
	if (!first.container) {
		what = t('the sandbox image {0}', few(images));
	}
	let why = reason ? t(reason.rule.because, reason.server) : unknownReason(group);
	const names = few(secrets.map(({ namespace, name }) => `${namespace}/${name}`));
	if (lacksSecrets) {
		why = t('{0}, and the pull secret {1} is missing', why, names);
	} else if (secrets.length > 0) {
		why = t('{0} (pull secret {1})', why, names);
	}
	const isOfNodes =
		!first.container ||
		reason?.rule.fault === 'node' ||
		(others.length > 0 && reason?.rule.fault === 'connection') ||
		reason?.rule.id === 'platform';
	const anchor = imageAnchor(first, lists);
	const explanation: Explanation = {
		because:
			isOfNodes && failing.size > 0
				? t('{0} cannot be pulled on {1}: {2}', what, nodes, why)
				: t('{0} cannot be pulled: {1}', what, why),
		evidence,
		action: pullSteps(group, lists, at),
		impact: 'workloads',
		layer: first.container ? 'workloads' : 'runtime',
	};
	return anchor ? { ...explanation, anchor } : explanation;
}

function unknownReason({ pulls, registry }: PullGroup): string {
	const told = pulls.find(({ message }) => message.includes(': '));
	return told
		? t('the pull from {0} ends with "{1}"', registry, told.message.split(': ').slice(-2).join(': '))
		: t('the pull from {0} fails, and no event shows why', registry);
}

function describeEffect(
	{ pulls }: PullGroup,
	followed: readonly Named[],
	lists: Lists,
): Pick<Proposed, 'about' | 'effect'> {
	const own = pulls.map(({ pod }) => topWorkload(lists, namedOf(pod)));
	const workloads = [...new Map([...own, ...followed].map(each => [keyOf(each), each])).values()];
	const isServing = workloads.some(each =>
		['readyReplicas', 'numberReady'].some(field => (numberOf(lookUp(lists, each), 'status', field) ?? 0) > 0),
	);
	const about = workloadsInWords(workloads);
	return { about, effect: isServing ? t('Some pods of {0} cannot start', about) : t('{0} cannot start', about) };
}

function few(names: readonly string[], most = 3): string {
	return (names.length > most + 1 ? [...names.slice(0, most), t('{0} more', names.length - most)] : names).join(', ');
}
