import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import { fieldOf, jsonEntriesOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import { isRetained } from './left-out.ts';
import type { Release } from './restore-shape.ts';

export type { Release } from './restore-shape.ts';

/**
 * What a restored claim binds to. Except for `new`, it names its old volume: a claim without `volumeName` binds to any free
 * volume of its class.
 */
export type ClaimVolume =
	| { readonly outcome: 'same'; readonly release?: Release }
	| { readonly outcome: 'restored' | 'new' | 'other-storage' }
	| { readonly outcome: 'pending'; readonly why: string };

export interface Volumes {
	/** Undefined if they cannot be listed. */
	readonly present: readonly KubeObject[] | undefined;
	/** False for another cluster: two clusters must not write to the same storage. */
	readonly canRestore: boolean;
}

/** `former` is the last version of the claim's volume in the backup. */
export function volumeOfClaim(claim: KubeObject, former: KubeObject | undefined, volumes: Volumes): ClaimVolume {
	const { present, canRestore } = volumes;
	const name = textOf(claim, 'spec', 'volumeName') ?? '';
	if (!present) {
		const release = { volume: name, claimUid: claim.metadata.uid, retain: !former || !isRetained(former) };
		const command = shellCommand(['kubectl', ...releaseArguments(release)]);
		const why = t('you cannot list volumes. If {0} is Released, an administrator frees it with `{1}`', name, command);
		return { outcome: 'pending', why };
	}
	const volume = present.find(({ metadata }) => metadata.name === name);
	if (volume) {
		return presentVolume(claim, volume, former);
	}
	if (former && isRetained(former)) {
		const isFree = canRestore && isFor(former, claim) && !present.some(each => storageOf(each) === storageOf(former));
		return isFree ? { outcome: 'restored' } : { outcome: 'pending', why: t('the volume {0} does not exist', name) };
	}
	const isProvisioned = Object.keys(claim.metadata.annotations ?? {}).some(key => key.endsWith('/storage-provisioner'));
	const unrelated = freeVolumeFor(claim, present);
	if (isProvisioned && unrelated) {
		const why = t(
			'the volume {0} is gone, and without its name the claim could bind to {1}',
			name,
			unrelated.metadata.name,
		);
		return { outcome: 'pending', why };
	}
	return isProvisioned ? { outcome: 'new' } : { outcome: 'pending', why: t('the volume {0} does not exist', name) };
}

/** A volume that the claim could bind to if it did not name one. */
export function freeVolumeFor(claim: KubeObject, volumes: readonly KubeObject[]): KubeObject | undefined {
	return volumes.find(each => !fieldOf(each, 'spec', 'claimRef') && classOf(each) === classOf(claim));
}

/** Whether a new claim of this name binds to a volume that waits for it. */
export function isReserved(claim: KubeObject, volumes: readonly KubeObject[]): boolean {
	return volumes.some(each => isFor(each, claim) && !textOf(each, 'spec', 'claimRef', 'uid'));
}

function presentVolume(claim: KubeObject, volume: KubeObject, former: KubeObject | undefined): ClaimVolume {
	const { name, uid, deletionTimestamp } = volume.metadata;
	const claimUid = textOf(volume, 'spec', 'claimRef', 'uid');
	const isSame = former ? former.metadata.uid === uid || storageOf(former) === storageOf(volume) : isFor(volume, claim);
	if (!isSame) {
		return { outcome: 'other-storage' };
	}
	if (deletionTimestamp) {
		return { outcome: 'pending', why: t('the volume {0} is being deleted', name) };
	}
	if (fieldOf(volume, 'spec', 'claimRef') && !isFor(volume, claim)) {
		return { outcome: 'pending', why: t('the volume {0} belongs to the claim {1}', name, claimOfVolume(volume)) };
	}
	const isFailed = textOf(volume, 'status', 'phase') === 'Failed';
	return claimUid
		? { outcome: 'same', release: { volume: name, claimUid, retain: !isRetained(volume), isFailed } }
		: { outcome: 'same' };
}

/** `NAMESPACE/NAME` */
export function claimOfVolume(volume: KubeObject): string {
	return ['namespace', 'name'].map(field => textOf(volume, 'spec', 'claimRef', field)).join('/');
}

function isFor(volume: KubeObject, { metadata }: KubeObject): boolean {
	return claimOfVolume(volume) === `${metadata.namespace}/${metadata.name}`;
}

function classOf(object: KubeObject): string {
	return textOf(object, 'spec', 'storageClassName') ?? '';
}

/** Where the data is: the volume source, and the nodes of a local one. */
export function storageOf(volume: KubeObject): string {
	const source = jsonEntriesOf(volume, 'spec').filter(
		([name, value]) => jsonEntriesOf(value).length > 0 && name !== 'capacity' && name !== 'claimRef',
	);
	const sorted = (_: string, value: Parameters<typeof jsonEntriesOf>[0]) =>
		jsonEntriesOf(value).length > 0 ? Object.fromEntries(jsonEntriesOf(value).toSorted()) : value;
	return JSON.stringify(Object.fromEntries(source), sorted);
}

/** A JSON patch that reserves the volume for a new claim of the same name. It fails if the volume has another claim by now. */
export function releasePatch({ claimUid, retain }: Release): object[] {
	const path = '/spec/claimRef/uid';
	const policy = { op: 'replace', path: '/spec/persistentVolumeReclaimPolicy', value: 'Retain' };
	return [{ op: 'test', path, value: claimUid }, ...(retain ? [policy] : []), { op: 'remove', path }];
}

/** A printed command can run while the claim exists, which would give it the phase Lost. So it tests the phase of the volume. */
export function releaseArguments(release: Release): string[] {
	const unused = { op: 'test', path: '/status/phase', value: release.isFailed ? 'Failed' : 'Released' };
	return ['patch', 'pv', release.volume, '--type=json', '-p', JSON.stringify([unused, ...releasePatch(release)])];
}
