import { t } from '../../base/localize.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { findingsFrom } from '../../engine/check.ts';
import { groupOf } from '../../model/anchor.ts';
import { kubectl, manual, type ManualStep } from '../../model/action.ts';
import type { Finding } from '../../model/finding.ts';
import { textOf, type KubeObject } from '../../model/kubernetes.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { keyOf, lookUp, namedOf, topWorkload, type Lists, type Named } from '../../kubernetes/analysis/lookup.ts';
import { describeUnready, findUnready, isOwnedBy } from '../../kubernetes/analysis/managers/custom-resources.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import { isFinished, isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { podFailureOf } from '../../kubernetes/analysis/backends.ts';
import { stallsOf } from '../../kubernetes/analysis/workloads/stalls.ts';
import { findUnsettledPods } from '../../kubernetes/analysis/workloads/unsettled-pods.ts';
import customResourceNotReady from '../../kubernetes/checks/extensions/custom-resource-not-ready.ts';
import ingressBackendMissing from '../../kubernetes/checks/network/ingress-backend-missing.ts';
import referenceMissing from '../../kubernetes/checks/workloads/reference-missing.ts';
import { repairPod, scopeOf, shortName } from '../../kubernetes/steps/object-steps.ts';
import { missingIn } from './object-missing.ts';

type Dependence = Pick<Proposed<ManualStep>, 'evidence' | 'action' | 'isFallback' | 'followsFrom'> & {
	readonly effect: string;
	readonly explains: readonly Finding[];
};

/**
 * A custom resource has `Ready=False`, and something that fails depends on it: a pod or an Ingress lacks the Secret that it
 * should create, or it owns failing pods. If those pods have a known reason, that is the cause instead.
 */
export default manualCause({
	id: 'kubernetes/custom-resource-fails',
	title: 'Required custom resource is not ready',
	needs: ['customResources'],
	uses: [...dependencyFacts, 'secrets', 'podLogs'],
	acceptsPartial: true,
	explains: [...dependentChecks, referenceMissing.id, customResourceNotReady.id],
	*find(facts, findings) {
		const unready = facts.customResources.objects.filter(findUnready);
		const symptoms = findings.filter(({ check }) => dependentChecks.includes(check));
		const reported = Map.groupBy(findingsFrom(customResourceNotReady, findings), keyOfSubject);
		for (const resource of symptoms.length > 0 ? unready : []) {
			const dependence = findSecretUsers(facts, resource, findings, symptoms) ?? findOwned(facts, resource, symptoms);
			if (!dependence) {
				continue;
			}
			const parts = unready.filter(each => isOwnedBy(each, resource));
			const messages = parts.slice(0, 3).map(each => t('{0}: {1}', keyOf(each), describeUnready(each)));
			yield {
				...dependence,
				about: kindAndName(namedOf(resource)),
				because: t('{0} is not ready: "{1}"', kindAndName(namedOf(resource)), describeUnready(resource)),
				evidence: [...dependence.evidence, ...messages],
				action: [inspect(resource), ...dependence.action],
				impact: 'workloads',
				layer: 'workloads',
				explains: [...dependence.explains, ...[resource, ...parts].flatMap(each => reported.get(keyOf(each)) ?? [])],
			};
		}
	},
});

function keyOfSubject({ subject }: Finding): string {
	return subject.kind === 'object' ? keyOf({ ...subject, kind: subject.kindName }) : '';
}

function findSecretUsers(
	lists: Lists,
	resource: KubeObject,
	findings: readonly Finding[],
	symptoms: readonly Finding[],
): Dependence | undefined {
	const [name, { namespace }] = [textOf(resource, 'spec', 'secretName'), resource.metadata];
	if (name === undefined) {
		return undefined;
	}
	const secret = { kind: 'Secret', namespace, name };
	const pods = stallsOf(lists).flatMap(({ pod, message }) => {
		const missing = missingIn(lists, message, pod.metadata.namespace);
		return missing && keyOf(missing) === keyOf(secret) ? pod : [];
	});
	const { findings: own, workloads } = dependentsOf(lists, symptoms, pods);
	const isNear = ({ subject }: Finding): boolean => subject.kind === 'object' && subject.namespace === namespace;
	const ofIngresses = findingsFrom(ingressBackendMissing, findings).filter(
		each => isNear(each) && each.data.onlySecrets.includes(name),
	);
	const references = findingsFrom(referenceMissing, findings).filter(
		each => isNear(each) && each.data.kind === 'Secret' && each.data.name === name,
	);
	const ingresses = ofIngresses.flatMap(({ subject }): Named[] =>
		subject.kind === 'object' ? [{ kind: 'Ingress', namespace, name: subject.name }] : [],
	);
	const [ingress] = ingresses;
	const effect =
		own.length > 0 && workloads.length > 0
			? t('{0} cannot start', workloadsInWords(workloads))
			: ingress && t('{0} has no TLS certificate', kindAndName(ingress));
	if (effect === undefined) {
		return undefined;
	}
	return {
		effect,
		evidence: [t('This {0} should provide the Secret {1}.', resource.kind, shortName(secret))],
		action: [],
		explains: [...own, ...ofIngresses, ...references],
	};
}

/** An operator also reports `Ready=False` because its pods fail, so this is only the last explanation. */
function findOwned(lists: Lists, resource: KubeObject, symptoms: readonly Finding[]): Dependence | undefined {
	const pods = findUnsettledPods(lists.pods?.objects ?? []).filter(
		pod =>
			!isPodReady(pod) &&
			!isFinished(pod) &&
			[pod, lookUp(lists, topWorkload(lists, namedOf(pod)))].some(each => each && isOwnedBy(each, resource)),
	);
	const [first] = pods;
	const explains = first ? dependentsOf(lists, symptoms, pods).findings : [];
	if (!first || explains.length === 0) {
		return undefined;
	}
	const failure = podFailureOf(lists, first);
	return {
		effect: t('Pods of {0} {1} are failing', resource.kind, shortName(resource)),
		evidence: [t('Its pod {0} {1}.', first.metadata.name, failure.words)],
		action: repairPod(lists, first, failure).slice(0, 1),
		explains,
		isFallback: true,
		followsFrom: other => !other.isFallback && explains.some(each => other.findings.includes(each)),
	};
}

/** With its group, because several operators have a kind such as Cluster. */
function inspect({ apiVersion, kind, metadata }: KubeObject): ManualStep {
	const name = `${kind.toLowerCase()}.${groupOf(apiVersion)}/${metadata.name}`;
	return manual(t('Read the status and the events of the {0}, and fix what they report.', kind), {
		calls: [kubectl(...scopeOf(metadata.namespace), 'describe', name)],
	});
}
