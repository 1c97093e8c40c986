import { escapeLine } from '../../base/escape.ts';
import { t } from '../../base/localize.ts';
import { yamlText } from '../../base/yaml-text.ts';
import { textOf, type KubeObject, type KubeOwner } from '../../model/kubernetes.ts';
import { applicable } from '../applicable.ts';
import { applyCommands } from '../apply-commands.ts';
import { isMissed } from '../deleted-objects.ts';
import type { RegistryKey } from '../registry-key.ts';
import { leftOutInWords } from '../left-out.ts';
import { groupKindOf } from '../recreated.ts';
import {
	labelOf,
	restorationOf,
	unusedVolumes,
	type Candidate,
	type Restored,
	type Surroundings,
} from '../restoration.ts';
import type { StoredCluster } from '../stored-cluster.ts';
import { isUnreadable } from '../stored-object.ts';
import { builtInObjects, fullNameOf, selected, type Deletions } from './undelete.ts';

/** Deleted objects for kubectl. They fit the cluster as it is at the end of the backup. */
export interface Manifests {
	/** The warnings about an object are comments above it. */
	readonly yaml: string;
	/** What differs from the deleted objects, and what was left out. */
	readonly warnings: readonly string[];
	/** A sentence and the commands that apply the YAML; empty if there are no objects. */
	readonly instructions: readonly string[];
	readonly hiddenSecrets: number;
}

export function manifestsOf(deletions: Deletions, reveal: boolean): Manifests {
	const { cluster, wanted, found } = deletions;
	const { candidates, leftOut } = selected(deletions, ({ existsAgain, parts }) => {
		if (existsAgain && fullNameOf(parts) !== wanted.name && !isBlankAccount(cluster, parts)) {
			return 'exists';
		}
		return parts.builtIn?.kind === 'Secret' && !reveal ? 'hidden' : undefined;
	});
	const around = surroundingsOf(cluster, candidates);
	const restoration = restorationOf(candidates, around);
	const replaced = new Set(found.filter(each => each.existsAgain).map(({ label }) => label));
	const notesOf = ({ object, notes, loss }: Restored) => [
		...notes,
		...(loss === undefined ? [] : [loss]),
		...(replaced.has(labelOf(object))
			? [t('It was created again. This is the earlier object, and applying it overwrites the present one.')]
			: []),
		...versionWarning(cluster, object),
	];
	const documents = restoration.objects.map(each => {
		const manifest = applicable(each.object, owner => ownerExists(cluster, owner, each.object), each.adjustments);
		return `${comments(notesOf(each))}${yamlText(manifest)}`;
	});
	const instructions = applyCommands(restoration.objects);
	const warnings = [
		...restoration.objects.flatMap(each => notesOf(each).map(note => `${labelOf(each.object)}: ${note}`)),
		...unusedVolumes(restoration, wanted.namespace === undefined ? [] : [wanted.namespace], around.volumes),
		...leftOutInWords([...leftOut, ...restoration.leftOut]),
	];
	if (found.some(({ isGone }) => !isGone)) {
		warnings.push(
			wanted.at === undefined
				? t('The deletion is not complete at the end of the backup. Apply the objects after it has ended.')
				: t('Applying this YAML overwrites objects that exist. --apply creates only the missing ones.'),
		);
	}
	const bound = around.volumes.present?.filter(volume => textOf(volume, 'status', 'phase') === 'Bound') ?? [];
	if (restoration.objects.some(({ release }) => bound.some(({ metadata }) => metadata.name === release?.volume))) {
		warnings.push(t('If a claim still exists, the patch of its volume fails and changes nothing. That is intended.'));
	}
	return {
		yaml: documents.join('---\n'),
		warnings,
		instructions,
		hiddenSecrets: leftOut.filter(({ reason }) => reason === 'hidden').length,
	};
}

/** The controller creates the ServiceAccount "default" in each namespace, without its settings. */
function isBlankAccount(cluster: StoredCluster, { plural, namespace, name }: RegistryKey): boolean {
	const resource = plural === 'serviceaccounts' && name === 'default' && cluster.find('', 'v1', plural);
	const account = resource && cluster.one(resource, namespace, name);
	return account ? !isMissed(account) : false;
}

export function comments(lines: readonly string[]): string {
	return lines.map(line => `# ${escapeLine(line)}\n`).join('');
}

function surroundingsOf(cluster: StoredCluster, candidates: readonly Candidate[]): Surroundings {
	const resource = cluster.find('apiextensions.k8s.io', 'v1', 'customresourcedefinitions');
	const definitions = new Map<string, KubeObject>();
	for (const name of new Set(candidates.flatMap(({ definition }) => definition?.object.metadata.name ?? []))) {
		const definition = resource && cluster.one(resource, undefined, name);
		if (definition && !isUnreadable(definition)) {
			definitions.set(name, definition);
		}
	}
	const volumes = { present: builtInObjects(cluster, 'persistentvolumes'), canRestore: true };
	const claims = candidates.some(each => each.claims?.length) ? builtInObjects(cluster, 'persistentvolumeclaims') : [];
	return { volumes, services: builtInObjects(cluster, 'services'), definitions, claims };
}

function ownerExists(cluster: StoredCluster, owner: KubeOwner, { metadata }: KubeObject): boolean {
	const resource = cluster.resources.find(
		({ group, kind }) => groupKindOf(owner) === (group === '' ? kind : `${kind}.${group}`),
	);
	const found = resource && cluster.one(resource, resource.namespaced ? metadata.namespace : undefined, owner.name);
	// An owner that is terminating would take the object with it.
	return found?.metadata?.uid === owner.uid && !found.metadata.deletionTimestamp;
}

/** An API server registers an APIService for each version that it serves. */
function versionWarning(cluster: StoredCluster, object: KubeObject): string[] {
	const [group = '', version] = String(applicable(object, () => false)['apiVersion']).split('/');
	const services = cluster.find('apiregistration.k8s.io', 'v1', 'apiservices');
	const isRegistered = (name: string) => services !== undefined && cluster.one(services, undefined, name) !== undefined;
	const isBuiltIn = cluster.resources.some(each => each.group === group && each.printerColumns === undefined);
	return version !== undefined && isBuiltIn && isRegistered('v1.') && !isRegistered(`${version}.${group}`)
		? [t('The cluster does not serve {0}. Convert the object before you apply it.', `${group}/${version}`)]
		: [];
}
