import { pause } from '../../engine/check.ts';
import type { Facts } from '../../model/facts.ts';
import type { Problem, Severity } from '../../model/finding.ts';
import { wantsNoPods } from './applications/idle-service.ts';
import type { Named } from './lookup.ts';
import { lacksPods, readyPodsOf } from './recovery.ts';
import { containersOf } from './pods.ts';
import { called, problemWith } from './problem.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { podTemplatesOf, type TemplateFacts } from './workloads/templates.ts';
import {
	conditionOf,
	covers,
	fieldOf,
	itemsOf,
	type Json,
	type KubeObject,
	type Listing,
	textOf,
} from '../../model/kubernetes.ts';
import { t } from '../../base/localize.ts';

/** Kinds of objects that a pod can reference, by fact, with the fields that contain the references. */
const referenced = {
	secrets: { kind: 'Secret', namesIn: secretsIn },
	configMapNames: { kind: 'ConfigMap', namesIn: configMapsIn },
	serviceAccounts: { kind: 'ServiceAccount', namesIn: spec => [textOf(spec, 'serviceAccountName')] },
	persistentVolumeClaims: {
		kind: 'PersistentVolumeClaim',
		namesIn: spec => itemsOf(spec, 'volumes').map(volume => textOf(volume, 'persistentVolumeClaim', 'claimName')),
	},
	priorityClasses: { kind: 'PriorityClass', namesIn: spec => [textOf(spec, 'priorityClassName')] },
	runtimeClasses: { kind: 'RuntimeClass', namesIn: spec => [textOf(spec, 'runtimeClassName')] },
	resourceClaims: {
		kind: 'ResourceClaim',
		namesIn: spec => itemsOf(spec, 'resourceClaims').map(claim => textOf(claim, 'resourceClaimName')),
	},
	resourceClaimTemplates: {
		kind: 'ResourceClaimTemplate',
		namesIn: spec => itemsOf(spec, 'resourceClaims').map(claim => textOf(claim, 'resourceClaimTemplateName')),
	},
} as const satisfies Readonly<
	Partial<Record<keyof Facts, { kind: string; namesIn(spec: Json | undefined): readonly (string | undefined)[] }>>
>;

export type ReferencedFact = keyof typeof referenced;

/** The objects that a pod with this spec needs. */
export function listReferences(spec: Json | undefined, namespace: string | undefined): Named[] {
	return Object.entries(referenced).flatMap(([fact, { kind, namesIn }]) => {
		// The keys of the table are names of resources.
		const scope = kubernetesResources[fact as ReferencedFact].namespaced ? namespace : undefined;
		return namesIn(spec).flatMap(name => (name === undefined ? [] : [{ kind, namespace: scope, name }]));
	});
}

/** References of pod templates to objects that do not exist. */
export function* missingReferences<F extends ReferencedFact>(
	facts: TemplateFacts & Pick<Facts, F> & Partial<Pick<Facts, 'savedObjects'>>,
	kinds: readonly F[],
): Generator<Problem<{ readonly kind: string; readonly name: string }> | typeof pause> {
	const there = kinds.map(fact => [fact, namesOf(facts[fact])] as const);
	for (const { workload, spec } of podTemplatesOf(facts).filter(each => !hasEnded(each.workload))) {
		yield pause;
		for (const [fact, names] of there) {
			const { kind, namesIn } = referenced[fact];
			const namespace = kubernetesResources[fact].namespaced ? workload.metadata.namespace : undefined;
			for (const name of new Set(namesIn(spec))) {
				if (
					name !== undefined &&
					facts[fact].served &&
					covers(facts[fact], namespace) &&
					!names.has(`${namespace ?? ''}/${name}`) &&
					!(fact === 'persistentVolumeClaims' && isReplacedByTemplate(workload, spec, name))
				) {
					const message = t('{0} refers to {1} {2}, which does not exist.', called(workload), kind, name);
					const isForPulls = fact === 'secrets' && !mountedSecretsIn(spec).includes(name);
					yield {
						...problemWith(workload, message, {
							severity: rate(workload, isForPulls, facts.savedObjects !== undefined),
						}),
						data: { kind, name },
					};
				}
			}
		}
	}
}

/** A chart deletes the ServiceAccount of a hook, and can keep its Job. */
function hasEnded(workload: KubeObject): boolean {
	return workload.kind === 'Job' && ['Complete', 'Failed'].some(type => conditionOf(workload, type)?.status === 'True');
}

/** The kubelet pulls an image without a missing pull secret. If all pods run, a saved list may have been filtered. */
function rate(workload: KubeObject, isForPulls: boolean, isSaved: boolean): Severity {
	if (wantsNoPods(workload) || fieldOf(workload, 'spec', 'suspend') === true) {
		return 'info';
	}
	return isForPulls || (isSaved && readyPodsOf(workload) > 0 && !lacksPods(workload)) ? 'warning' : 'error';
}

/** A StatefulSet replaces a volume that has the name of one of its claim templates. */
function isReplacedByTemplate(workload: KubeObject, spec: Json | undefined, claim: string): boolean {
	const templates = itemsOf(workload, 'spec', 'volumeClaimTemplates').map(each => textOf(each, 'metadata', 'name'));
	return itemsOf(spec, 'volumes')
		.filter(volume => textOf(volume, 'persistentVolumeClaim', 'claimName') === claim)
		.every(volume => templates.includes(textOf(volume, 'name')));
}

function namesOf({ objects }: Listing): ReadonlySet<string> {
	return new Set(objects.map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`));
}

function secretsIn(spec: Json | undefined): (string | undefined)[] {
	// Charts leave an entry without a name.
	const forPulls = itemsOf(spec, 'imagePullSecrets').map(secret => textOf(secret, 'name') || undefined);
	return [...mountedSecretsIn(spec), ...forPulls];
}

export function mountedSecretsIn(spec: Json | undefined): (string | undefined)[] {
	return [
		...sourcesIn(spec, 'secret').map(source => textOf(source, 'secretName') ?? textOf(source, 'name')),
		...variablesIn(spec, 'secretKeyRef', 'secretRef'),
	];
}

function configMapsIn(spec: Json | undefined): (string | undefined)[] {
	return [
		...sourcesIn(spec, 'configMap').map(source => textOf(source, 'name')),
		...variablesIn(spec, 'configMapKeyRef', 'configMapRef'),
	];
}

/** Volumes of this kind, including projected ones. */
function sourcesIn(spec: Json | undefined, kind: string): Json[] {
	const volumes = itemsOf(spec, 'volumes');
	const projected = volumes.flatMap(volume => itemsOf(volume, 'projected', 'sources'));
	return needed([...volumes, ...projected].map(volume => fieldOf(volume, kind)));
}

function variablesIn(spec: Json | undefined, one: string, all: string): (string | undefined)[] {
	const containers = containersOf(spec);
	const single = containers.flatMap(container =>
		itemsOf(container, 'env').map(variable => fieldOf(variable, 'valueFrom', one)),
	);
	const whole = containers.flatMap(container => itemsOf(container, 'envFrom').map(source => fieldOf(source, all)));
	return needed([...single, ...whole]).map(source => textOf(source, 'name'));
}

/** Excludes optional references. */
function needed(sources: readonly (Json | undefined)[]): Json[] {
	return sources.filter(source => source !== undefined).filter(source => fieldOf(source, 'optional') !== true);
}
