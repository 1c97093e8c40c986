import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { finish } from '../../base/node/yielding.ts';
import { objectLabel, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { creationRank } from '../creation-order.ts';
import { deletedObjects, type DeletedObject } from '../deleted-objects.ts';
import { reasonToLeaveOut, type LeftOut, type Reason } from '../left-out.ts';
import { objectAt } from '../lifetimes.ts';
import { definitionKey, type RegistryKey } from '../registry-key.ts';
import { labelOf, type Candidate } from '../restoration.ts';
import { createsClaim, isStatefulSet } from '../set-claims.ts';
import { StoredCluster } from '../stored-cluster.ts';
import { isUnreadable } from '../stored-object.ts';
import type { OpenBackup } from './open-backup.ts';

export interface Wanted {
	/** In any form that kubectl accepts: `deploy`, `deployments`, `Deployment`. All kinds if undefined. */
	readonly kind?: string | undefined;
	/** `NAMESPACE/NAME`, or `NAME` of an object without a namespace. An object that is named comes with its claims. */
	readonly name?: string | undefined;
	readonly withoutClaims?: boolean | undefined;
	readonly namespace?: string | undefined;
	/** Only this CustomResourceDefinition and its objects. */
	readonly definition?: string | undefined;
	/** Also what controllers create again, such as pods of a Deployment. */
	readonly all: boolean;
	/** The objects of this revision, instead of the deleted ones. */
	readonly at?: number | undefined;
	/** Only the objects with these labels. */
	readonly only?: readonly string[] | undefined;
	/** Kinds and labels of objects to leave out. */
	readonly exclude?: readonly string[] | undefined;
}

export interface Deletion {
	readonly label: string;
	readonly parts: RegistryKey;
	readonly revision: number;
	/** Milliseconds since 1970. */
	readonly time: number | undefined;
	/** Whether it is from a free page. Then it was deleted before `revision` and `time`. */
	readonly isCompacted: boolean;
	/** False while its namespace is terminating, or if it is listed because of `Wanted.at`. */
	readonly isGone: boolean;
	/** Whether another object has its name at the end of the backup. */
	readonly existsAgain: boolean;
	/** Whether it was not deleted with a namespace or definition, as far as the backup shows. */
	readonly isAlone: boolean;
	/** Why it is not restored. */
	readonly reason: Reason | undefined;
	/** Undefined if the object cannot be read; `label` gives the reason. */
	readonly candidate: Candidate | undefined;
}

export interface Deletions {
	readonly backup: OpenBackup;
	readonly wanted: Wanted;
	/** The cluster at the end of the backup. */
	readonly cluster: StoredCluster;
	/** In the order in which they must be created. */
	readonly found: readonly Deletion[];
	/** Not in `found`, because controllers create them again. */
	readonly recreated: readonly LeftOut[];
	/** Older deletions are only found if a free page still has the object. */
	readonly since: { readonly revision: number; readonly time: number | undefined };
}

/** Finds deleted objects that an open backup still contains. */
export async function findDeletions(backup: OpenBackup, wanted: Wanted, signal: AbortSignal): Promise<Deletions> {
	const { history, root, times } = backup;
	const cluster = new StoredCluster(history, root, history.newest, { showSecrets: true });
	const isNamed = wanted.name !== undefined;
	const search = { accepts: (key: RegistryKey) => isWanted(key, wanted), at: wanted.at, isLatest: isNamed };
	const only = wanted.only && new Set(wanted.only);
	const deleted = (await finish(deletedObjects(history, root, search), signal))
		.filter(each => wanted.kind === undefined || isOfKind(each, wanted.kind, cluster))
		.filter(each => only?.has(labelOfDeleted(each)) ?? true);
	const [set] = deleted.flatMap(({ object }) => (!isUnreadable(object) && isStatefulSet(object) ? [object] : []));
	if (set && isNamed && !wanted.withoutClaims) {
		const accepts = (key: RegistryKey) => createsClaim(set, key);
		deleted.push(...(await finish(deletedObjects(history, root, { ...search, accepts }), signal)));
	}
	deleted.sort(
		(a, b) => creationRank(a.parts.builtIn) - creationRank(b.parts.builtIn) || a.createRevision - b.createRevision,
	);
	const claims = deleted.filter(({ parts }) => parts.builtIn?.kind === 'PersistentVolumeClaim');
	const deletedAccounts = new Set(
		deleted.filter(({ parts }) => parts.builtIn?.kind === 'ServiceAccount').map(({ parts }) => fullNameOf(parts)),
	);
	const hasRoles = deleted.some(({ parts }) => parts.builtIn?.kind.endsWith('Role'));
	const bindings = hasRoles
		? ['rolebindings', 'clusterrolebindings'].flatMap(plural => builtInObjects(cluster, plural))
		: [];
	const isExcluded = excluding(wanted.exclude ?? [], deleted, cluster);
	const isListed = ({ isRecreated }: DeletedObject) => wanted.all || isNamed || !isRecreated;
	const found = deleted.filter(isListed).map((each): Deletion => {
		const { object, parts, isCompacted, existsAgain, deletedAt: revision = history.newest } = each;
		const reason = isExcluded(each)
			? 'excluded'
			: isNamed
				? undefined
				: reasonToLeaveOut(each, { deletedAccounts, bindings });
		return {
			label: isUnreadable(object) ? `${labelOfDeleted(each)} (${object.reason})` : labelOf(object),
			...{ parts, revision, isCompacted, existsAgain, reason },
			time: times.timeOf(revision),
			isGone: each.deletedAt !== undefined,
			isAlone: each.timing === undefined,
			candidate: isUnreadable(object) ? undefined : candidateOf(backup, each, object, claims),
		};
	});
	const recreated = deleted
		.filter(each => !isListed(each))
		.map((each): LeftOut => ({ label: labelOfDeleted(each), reason: 'recreated' }));
	const since = { revision: history.oldest, time: times.timeOf(history.oldest) };
	return { backup, wanted, cluster, found, recreated, since };
}

function candidateOf(
	{ history, root }: OpenBackup,
	deleted: DeletedObject,
	object: KubeObject,
	claims: readonly DeletedObject[],
): Candidate {
	const { key, revision, isCompacted, hasSuccessor, parts } = deleted;
	const volume = parts.builtIn?.kind === 'PersistentVolumeClaim' ? textOf(object, 'spec', 'volumeName') : undefined;
	const former = volume ? objectAt(history, `${root}persistentvolumes/${volume}`, revision) : undefined;
	return {
		...{ key, revision, object, isCompacted, hasSuccessor },
		definition: parts.definition ? objectAt(history, definitionKey(root, parts.definition), revision) : undefined,
		claims: (isStatefulSet(object) ? claims : []).flatMap(claim =>
			createsClaim(object, claim.parts) && !isUnreadable(claim.object) ? [claim.object] : [],
		),
		// A later volume of that name was never the claim's.
		volume:
			former &&
			(former.createRevision < (deleted.deletedAt ?? Infinity) || claimUidOf(former.object) === object.metadata.uid)
				? former
				: undefined,
	};
}

function claimUidOf(volume: KubeObject): string | undefined {
	return textOf(volume, 'spec', 'claimRef', 'uid');
}

export function fullNameOf({
	namespace,
	name,
}: Pick<RegistryKey, 'name'> & { readonly namespace?: string | undefined }): string {
	return namespace === undefined ? name : `${namespace}/${name}`;
}

function labelOfDeleted({ object, parts }: DeletedObject): string {
	const kind = isUnreadable(object) ? (parts.builtIn?.kind ?? parts.plural) : object.kind;
	return objectLabel({ apiVersion: '', kind, name: fullNameOf(parts) });
}

function isWanted(key: RegistryKey, { name, namespace, definition }: Wanted): boolean {
	if (definition !== undefined) {
		return (key.builtIn?.kind === 'CustomResourceDefinition' ? key.name : key.definition) === definition;
	}
	const own = key.builtIn?.kind === 'Namespace' ? key.name : key.namespace;
	return (name === undefined || fullNameOf(key) === name) && (namespace === undefined || own === namespace);
}

function isOfKind({ object, parts }: DeletedObject, word: string, cluster: StoredCluster): boolean {
	const names = [parts.plural, parts.definition, isUnreadable(object) ? undefined : object.kind.toLowerCase()];
	return names.includes(word.toLowerCase()) || cluster.named(word).some(({ plural }) => plural === parts.plural);
}

/** Throws for a pattern that matches nothing: after a typing error, the object would be restored. */
function excluding(patterns: readonly string[], deleted: readonly DeletedObject[], cluster: StoredCluster) {
	const matches = (pattern: string, each: DeletedObject) => {
		const [kind = '', ...name] = pattern.split('/');
		return (name.length === 0 || name.join('/') === fullNameOf(each.parts)) && isOfKind(each, kind, cluster);
	};
	const unknown = patterns.find(pattern => !deleted.some(each => matches(pattern, each)));
	if (unknown !== undefined) {
		throw new ExpectedError(t('"{0}" matches no deleted object. Use KIND or KIND/NAMESPACE/NAME.', unknown));
	}
	return (each: DeletedObject) => patterns.some(pattern => matches(pattern, each));
}

/** Throws `ExpectedError` unless the object that is wanted by name was found and can be read. */
export function assertFound({ found, since, wanted: { kind = '', name } }: Deletions): void {
	if (name === undefined) {
		return;
	}
	const unreadable = found.find(({ candidate }) => !candidate);
	if (unreadable) {
		throw new ExpectedError(t('The deleted object cannot be read: {0}', unreadable.label));
	}
	if (found.length === 0) {
		throw new ExpectedError(
			t('No deleted {0} "{1}" found. The backup shows deletions since revision {2}.', kind, name, since.revision),
		);
	}
}

/** The objects to restore, and the others. `more` gives further reasons. */
export function selected(
	{ found, recreated }: Deletions,
	more: (deletion: Deletion) => Reason | undefined = () => undefined,
): { readonly candidates: Candidate[]; readonly leftOut: LeftOut[] } {
	const candidates: Candidate[] = [];
	const leftOut = [...recreated];
	for (const deletion of found) {
		const { label, candidate, reason = more(deletion) } = deletion;
		if (candidate && reason === undefined) {
			candidates.push(candidate);
		} else {
			leftOut.push({ label, reason: reason ?? 'unreadable' });
		}
	}
	return { candidates, leftOut };
}

/** The readable objects of a built-in resource. */
export function builtInObjects(cluster: StoredCluster, plural: string): KubeObject[] {
	const resource = cluster.resources.find(each => each.plural === plural);
	return [...(resource ? cluster.objects(resource) : [])].flatMap(([, object]) =>
		isUnreadable(object) ? [] : [object],
	);
}
