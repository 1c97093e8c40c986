import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { findingsFrom } from '../../engine/check.ts';
import { kubectl, manual, type Step } from '../../model/action.ts';
import { jsonEntriesOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { referenceAnchor } from '../../kubernetes/analysis/applications/template-anchor.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { keyOf, type Lists, type Named } from '../../kubernetes/analysis/lookup.ts';
import { refusalsOf } from '../../kubernetes/analysis/workloads/refusals.ts';
import { inNamespace } from '../../kubernetes/analysis/selectors.ts';
import { stallsOf } from '../../kubernetes/analysis/workloads/stalls.ts';
import { restoreAccount } from '../../kubernetes/steps/add-on-steps.ts';
import { withRetry } from '../../kubernetes/steps/change-steps.ts';
import { shortName } from '../../kubernetes/steps/object-steps.ts';
import configurationMissing from '../../kubernetes/checks/workloads/configuration-missing.ts';
import referenceMissing from '../../kubernetes/checks/workloads/reference-missing.ts';

/** Source: the kubelet, the scheduler and the admission plugins of Kubernetes. */
const kinds = [
	{ kind: 'Secret', list: 'secrets', pattern: /\bsecrets? "([a-z0-9][\w.-]{0,252})" not found/ },
	{ kind: 'ConfigMap', list: 'configMapNames', pattern: /\bconfigmaps? "([a-z0-9][\w.-]{0,252})" not found/ },
	{
		kind: 'ServiceAccount',
		list: 'serviceAccounts',
		pattern: /\bserviceaccounts? "([a-z0-9][\w.-]{0,252})" not found/,
	},
	{
		kind: 'PersistentVolumeClaim',
		list: 'persistentVolumeClaims',
		pattern: /\bpersistentvolumeclaim "([a-z0-9][\w.-]{0,252})" not found/,
	},
	{ kind: 'PriorityClass', list: 'priorityClasses', pattern: /no PriorityClass with name ([a-z0-9][\w.-]{0,252}) was/ },
	{ kind: 'RuntimeClass', list: 'runtimeClasses', pattern: /RuntimeClass "([a-z0-9][\w.-]{0,252})" not found/ },
] as const;

const referenceChecks = [referenceMissing, configurationMissing];

interface Missing extends Named {
	/** Set if the object exists, but lacks this key. */
	readonly key?: string | undefined;
}

/**
 * A pod fails because a Secret, a ConfigMap, one of their keys, a ServiceAccount, a claim, a PriorityClass or a
 * RuntimeClass is missing. Running pods are not affected.
 */
export default cause({
	id: 'kubernetes/object-missing',
	title: 'Object that pods need is missing',
	isProved: true,
	needs: ['now'],
	uses: [...dependencyFacts, ...kinds.map(({ list }) => list), 'resourceQuotas', 'kubeadmConfig'],
	acceptsPartial: true,
	explains: [...dependentChecks, ...referenceChecks.map(({ id }) => id)],
	*find(facts, findings) {
		const waiting = [
			...stallsOf(facts).map(({ pod, message }) => ({ message, broken: pod, namespace: pod.metadata.namespace })),
			...refusalsOf(facts).map(({ workload, message }) => ({
				message,
				broken: workload,
				namespace: workload.namespace,
			})),
		].flatMap(each => {
			const missing = missingIn(facts, each.message, each.namespace);
			return missing ? [{ ...each, missing }] : [];
		});
		const ofWorkloads = findings.filter(({ check }) => dependentChecks.includes(check));
		const references = Map.groupBy(
			referenceChecks.flatMap(check => findingsFrom(check, findings)),
			({ subject }) => (subject.kind === 'object' ? keyOf({ ...subject, kind: subject.kindName }) : ''),
		);
		for (const all of Map.groupBy(waiting, ({ missing }) => `${keyOf(missing)} ${missing.key}`).values()) {
			const [first] = all;
			const broken = all.map(each => each.broken);
			const { findings: own, workloads, links } = dependentsOf(facts, ofWorkloads, broken);
			if (!first || workloads.length === 0) {
				continue;
			}
			const { kind, name } = first.missing;
			const named = workloads
				.flatMap(workload => references.get(keyOf(workload)) ?? [])
				.filter(({ data }) => data.kind === kind && data.name === name);
			const refused = broken.filter((each): each is Named => !('metadata' in each));
			const anchors = workloads.flatMap(workload => referenceAnchor(facts, workload, { kind, name }) ?? []);
			yield {
				variant: { title: describeMissing(first.missing) },
				effect: t('{0} cannot start', workloadsInWords(workloads)),
				because: describeMissing(first.missing),
				evidence: [
					t('{0}: {1}', keyOf(first.broken), wholeMessage(first.message)),
					...describeQuotas(facts, first.missing),
					...links,
				],
				action: withRetry([restoreAccount(facts, first.missing) ?? restore(first.missing)], facts, refused, facts.now),
				impact: 'workloads',
				layer: 'workloads',
				...(anchors[0] && { anchor: anchors[0] }),
				anchors,
				explains: [...own, ...named],
			};
		}
	},
});

function describeMissing(missing: Missing): string {
	const { kind, key } = missing;
	return key === undefined
		? t('{0} {1} is missing', kind, shortName(missing))
		: t('{0} {1} has no key {2}', kind, shortName(missing), key);
}

export function missingIn(lists: Lists, message: string, own: string | undefined): Missing | undefined {
	const [, key, owner, name] =
		/couldn't find key (\S{1,253}) in (Secret|ConfigMap) [\w-]{1,63}\/([\w.-]{1,253})/.exec(message) ?? [];
	if (owner !== undefined && name !== undefined) {
		return { kind: owner, namespace: own, name, key };
	}
	for (const { kind, list, pattern } of kinds) {
		const [found, namespace] = [pattern.exec(message)?.[1], kind.endsWith('Class') ? undefined : own];
		if (found !== undefined) {
			// The message is old if the object exists now.
			const isNamed = ({ metadata }: KubeObject): boolean => metadata.name === found;
			return inNamespace(lists[list]?.objects ?? [], namespace).some(isNamed)
				? undefined
				: { kind, namespace, name: found };
		}
	}
	return undefined;
}

const quotaResources: Readonly<Record<string, RegExp>> = {
	PersistentVolumeClaim: /persistentvolumeclaims$|requests\.storage$/,
	Secret: /secrets$/,
	ConfigMap: /configmaps$/,
};

/** A rejected object leaves no event. The size of a missing claim is not known, so any quota on storage can be the reason. */
function describeQuotas({ resourceQuotas }: Lists, { kind, namespace, key }: Missing): string[] {
	return inNamespace(key === undefined ? (resourceQuotas?.objects ?? []) : [], namespace).flatMap(quota =>
		jsonEntriesOf(quota, 'status', 'hard').flatMap(([resource, hard]) => {
			const used = textOf(quota, 'status', 'used', resource) ?? '0';
			return quotaResources[kind]?.test(resource) && (resource.endsWith('storage') || used === hard)
				? t(
						'The ResourceQuota {0} may have rejected it ({1}: {2} of {3} used).',
						shortName(quota),
						resource,
						used,
						String(hard),
					)
				: [];
		}),
	);
}

function restore({ kind, namespace, name, key }: Missing): Step {
	if (key !== undefined) {
		return manual(t('Add the key {0}, or correct its name in the workloads.', key));
	}
	const missingObject = { kind, name: namespace === undefined ? name : `${namespace}/${name}` };
	return kind === 'ServiceAccount'
		? manual(
				t('If the name is correct, create it. If its manifest has annotations or pull secrets, apply that instead.'),
				{
					calls: [kubectl(`--namespace=${namespace}`, 'create', 'serviceaccount', name)],
					missingObject,
				},
			)
		: manual(
				forFrontEnd({
					commandLine: t(
						'Create it from its manifest, or correct the name in the workloads. If it was deleted, `quorum undelete --help` shows how to restore it from a backup.',
					),
					editor: t(
						'Create it from its manifest, or correct the name in the workloads. If it was deleted, restore it from a backup.',
					),
				}),
				{ missingObject },
			);
}
