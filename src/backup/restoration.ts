import { t } from '../base/localize.ts';
import {
	itemsOf,
	numberOf,
	objectLabel,
	referenceOf,
	textOf,
	type Json,
	type KubeObject,
} from '../model/kubernetes.ts';
import { applicable, isAccountToken, type Adjustments } from './applicable.ts';
import {
	claimOfVolume,
	freeVolumeFor,
	isReserved,
	storageOf,
	volumeOfClaim,
	type Release,
	type Volumes,
} from './claim-volume.ts';
import { creationRank } from './creation-order.ts';
import type { LeftOut } from './left-out.ts';
import type { StoredVersion } from './lifetimes.ts';
import { groupKindOf, isFinished, repeatsWork } from './recreated.ts';
import { servingOf } from './served-version.ts';
import { shellCommand } from '../base/shell/shell-command.ts';

/** An object to restore, with what the backup knows about it. */
export interface Candidate extends StoredVersion {
	readonly isCompacted?: boolean;
	readonly hasSuccessor?: boolean;
	/** For a custom resource. */
	readonly definition?: StoredVersion | undefined;
	/** For a claim: the volume that it was bound to. */
	readonly volume?: StoredVersion | undefined;
	/** For a StatefulSet: the deleted claims that it creates again if they are missing. */
	readonly claims?: readonly KubeObject[];
}

/** What exists in the cluster: in a live one, or at the end of the backup. */
export interface Surroundings {
	readonly volumes: Volumes;
	readonly services: readonly KubeObject[];
	/** At least those that the candidates name in `claims`. */
	readonly claims: readonly KubeObject[];
	/** The CustomResourceDefinitions of the candidates, by name. */
	readonly definitions: ReadonlyMap<string, KubeObject>;
}

export interface Restored extends StoredVersion {
	readonly adjustments: Adjustments;
	readonly isCompacted: boolean;
	/** The name of the definition of a custom resource. */
	readonly definition?: string;
	/** Needed before a claim binds. */
	readonly release?: Release | undefined;
	/** How it differs from the deleted object. */
	readonly notes: readonly string[];
	/** Data that does not come back with it. */
	readonly loss?: string;
}

export interface Restoration {
	/** In the order in which they must be created. */
	readonly objects: readonly Restored[];
	readonly leftOut: readonly LeftOut[];
}

export function labelOf(object: KubeObject): string {
	return objectLabel(referenceOf(object));
}

/** Fits objects to a cluster, and adds the definitions and volumes that they need and that are missing. */
export function restorationOf(candidates: readonly Candidate[], around: Surroundings): Restoration {
	const objects = new Map<string, Restored>();
	const leftOut: LeftOut[] = [];
	const available = new Set(around.claims.map(labelOf));
	// Claims come before their StatefulSets.
	for (const candidate of candidates) {
		const missing = candidate.claims?.filter(claim => !available.has(labelOf(claim))) ?? [];
		const fitted =
			groupKindOf(candidate.object) === 'PersistentVolumeClaim'
				? claimOf(candidate, around)
				: missing.length > 0
					? withoutClaims(candidate, missing, around.volumes)
					: otherOf(candidate, around);
		if (typeof fitted === 'string') {
			leftOut.push({ label: labelOf(candidate.object), reason: fitted });
		} else {
			available.add(labelOf(candidate.object));
			fitted.filter(({ key }) => !objects.has(key)).forEach(each => objects.set(each.key, each));
		}
	}
	return { objects: [...objects.values()].sort((a, b) => creationRank(a.object) - creationRank(b.object)), leftOut };
}

function unchanged(
	{ key, revision, object, isCompacted = false, hasSuccessor }: Candidate,
	...notes: readonly string[]
): Restored {
	const warning = isCompacted ? [t('From a free page of the database. A newer version may have existed.')] : [];
	const later = hasSuccessor ? [t('A later object of this name was deleted, too. To get that one, name it.')] : [];
	return { key, revision, object, isCompacted, adjustments: {}, notes: [...warning, ...later, ...notes] };
}

function claimOf(claim: Candidate, { volumes }: Surroundings): Restored[] | 'other-volume' {
	const name = textOf(claim.object, 'spec', 'volumeName');
	if (!name) {
		return [unchanged(claim)];
	}
	const found = volumeOfClaim(claim.object, claim.volume?.object, volumes);
	switch (found.outcome) {
		case 'same': {
			const notes = found.release?.retain
				? [t('The reclaim policy of {0} deletes its data, possibly already now. It is changed to Retain.', name)]
				: [];
			return [{ ...unchanged(claim, ...notes), release: found.release }];
		}
		case 'restored': {
			const note = t('The volume was deleted, too. Check that its storage still exists.');
			return [...(claim.volume ? [unchanged(claim.volume, note)] : []), unchanged(claim)];
		}
		case 'new': {
			const loss = t('The volume {0} is gone. The claim gets a new volume without its data.', name);
			return [{ ...unchanged(claim), adjustments: { newVolume: true }, loss }];
		}
		case 'pending':
			return [{ ...unchanged(claim), loss: t('The claim can stay Pending: {0}.', found.why) }];
		case 'other-storage':
			return 'other-volume';
	}
}

/** The claims that a StatefulSet creates name no volume. */
function withoutClaims(
	set: Candidate,
	missing: readonly KubeObject[],
	{ present }: Volumes,
): Restored[] | 'needs-claim' {
	const lost = missing.filter(claim => !isReserved(claim, present ?? []));
	if (!present || lost.some(claim => freeVolumeFor(claim, present))) {
		return 'needs-claim';
	}
	const names = lost.map(({ metadata }) => metadata.name).join(', ');
	const loss = t('It creates these claims again, without their data: {0}.', names);
	return [lost.length > 0 ? { ...unchanged(set), loss } : unchanged(set)];
}

function otherOf(
	candidate: Candidate,
	{ definitions, services, volumes }: Surroundings,
): Restored[] | 'not-served' | 'exists' {
	const { object, definition } = candidate;
	if (groupKindOf(object) === 'PersistentVolume') {
		// With two volumes for the same storage, two claims would write to it.
		const isTaken = volumes.present?.some(
			each => labelOf(each) !== labelOf(object) && storageOf(each) === storageOf(object),
		);
		return isTaken
			? 'exists'
			: [unchanged(candidate, t('Check that its storage still exists, and that no other cluster uses it.'))];
	}
	if (definition) {
		const present = definitions.get(definition.object.metadata.name);
		const adjustments = servingOf(object, present ?? definition.object);
		return adjustments
			? [
					...(present ? [] : [unchanged(definition)]),
					{ ...unchanged(candidate, ...notesOnWork(object)), adjustments, definition: definition.object.metadata.name },
				]
			: 'not-served';
	}
	return [
		groupKindOf(object) === 'Service' ? serviceOf(candidate, services) : unchanged(candidate, ...notesOf(object)),
	];
}

function serviceOf(candidate: Candidate, services: readonly KubeObject[]): Restored {
	const wanted = applicable(candidate.object, () => false)['spec'];
	const others = services.filter(each => labelOf(each) !== labelOf(candidate.object));
	const holderOf = (addressesOf: (spec: Json | undefined) => readonly Json[]) => {
		const own = addressesOf(wanted);
		return others.find(each => addressesOf(each['spec']).some(address => own.includes(address)));
	};
	const [ofPort, ofIp] = [holderOf(nodePortsOf), holderOf(clusterIpsOf)];
	const notes = [
		ofPort && t('It gets new node ports, because {0} has one of the old ones.', labelOf(ofPort)),
		ofIp && t('It gets a new cluster IP, because {0} has the old one.', labelOf(ofIp)),
	].flatMap(note => note ?? []);
	const adjustments = { newNodePorts: ofPort !== undefined, newClusterIps: ofIp !== undefined };
	return { ...unchanged(candidate, ...notes), adjustments };
}

function nodePortsOf(spec: Json | undefined): number[] {
	const ports = itemsOf(spec, 'ports').map(port => numberOf(port, 'nodePort'));
	// A stored Service has 0 for a port that is not set.
	return [...ports, numberOf(spec, 'healthCheckNodePort')].flatMap(port => port || []);
}

function clusterIpsOf(spec: Json | undefined): Json[] {
	return itemsOf(spec, 'clusterIPs').filter(address => address !== 'None');
}

function notesOf(object: KubeObject): string[] {
	const kind = groupKindOf(object);
	if (isAccountToken(object)) {
		return [t('It gets a new token. Clients that have the old one need the new one.')];
	}
	if (kind === 'Job.batch') {
		const { name, namespace = '' } = object.metadata;
		const patch = ['--type=merge', '-p', '{"spec":{"suspend":false}}'];
		const resume = shellCommand(['kubectl', 'patch', 'job', name, '--namespace', namespace, ...patch]);
		return [
			isFinished(object)
				? t('It had finished, so it is suspended.')
				: t('It had not finished, and is suspended. To run it from the beginning: {0}', resume),
		];
	}
	if (kind.endsWith('Binding.rbac.authorization.k8s.io')) {
		const others = itemsOf(object, 'subjects').filter(subject => textOf(subject, 'kind') !== 'ServiceAccount');
		const names = others.map(subject => textOf(subject, 'name')).join(', ');
		const role = ['kind', 'name'].map(field => textOf(object, 'roleRef', field) ?? '');
		return others.length > 0 ? [t('{0} gets the permissions of {1} {2}.', names, ...role)] : [];
	}
	return notesOnWork(object);
}

function notesOnWork(object: KubeObject): string[] {
	if (isFinished(object)) {
		return [t('It had finished, and runs again.')];
	}
	if (repeatsWork(object)) {
		return [t('It had not finished, and runs again from the beginning.')];
	}
	return groupKindOf(object) === 'Pod' ? [t('Its containers start again, also its init containers.')] : [];
}

/** Sentences about volumes that keep data of these namespaces, and that no restored claim uses. */
export function unusedVolumes(
	{ objects }: Restoration,
	namespaces: readonly string[],
	{ present = [] }: Volumes,
): string[] {
	const used = new Set(objects.map(({ release }) => release?.volume));
	return present
		.filter(volume => textOf(volume, 'status', 'phase') === 'Released' && !used.has(volume.metadata.name))
		.filter(volume => namespaces.includes(textOf(volume, 'spec', 'claimRef', 'namespace') ?? ''))
		.map(volume =>
			t(
				'The volume {0} stays Released. It has the data of the earlier claim {1}.',
				volume.metadata.name,
				claimOfVolume(volume),
			),
		);
}
