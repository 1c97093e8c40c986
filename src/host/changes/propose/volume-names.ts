import { setValue, type Correction } from './correction.ts';
import { findMisspelled, type KnownValue, type OwnSetting, type Subject } from './subject.ts';

interface Item {
	readonly name: OwnSetting | undefined;
	readonly folder: OwnSetting;
	readonly index: number;
}

function listItems({ settings }: Subject, list: string, field: string): Item[] {
	const folders = settings.filter(({ key }) => key.startsWith(`${list}[`) && key.endsWith(`].${field}`));
	return folders.map(folder => {
		const depth = (folder.within?.indexOf(list) ?? 0) + 2;
		const item = folder.within?.slice(0, depth).join();
		return {
			folder,
			index: depth,
			name: settings.find(({ name, within }) => name === 'name' && within?.join() === item),
		};
	});
}

/** A mount without a volume and a volume without a mount belong together if they have the same path, or nearly the same name. */
export function pairVolumes(subject: Subject, known: readonly KnownValue[]): Correction[] {
	const mounts = listItems(subject, 'volumeMounts', 'mountPath');
	const volumes = listItems(subject, 'volumes', 'hostPath.path');
	const nameOf = ({ name }: Item): string => name?.value ?? '';
	const isAlone = (others: readonly Item[]) => (item: Item) => !others.map(nameOf).includes(nameOf(item));
	return mounts.filter(isAlone(volumes)).flatMap((mount): Correction[] => {
		const volume = volumes
			.filter(isAlone(mounts))
			.find(each => each.folder.value === mount.folder.value || findMisspelled(nameOf(each), [nameOf(mount)]));
		if (!volume) {
			return [];
		}
		const isMountRight = nameOf(volume) === '' || known.some(({ key }) => key === `volumes[${nameOf(mount)}].name`);
		const [wrong, value] = isMountRight ? [volume, nameOf(mount)] : [mount, nameOf(volume)];
		if (wrong.name) {
			return [setValue(wrong.name, value, 'own-files', 'mistake')];
		}
		const { key, path, within = [] } = wrong.folder;
		const edit = { kind: 'insert', within: within.slice(0, wrong.index), name: 'name', value } as const;
		return [{ key: key.replace(/\]\..*/, '].name'), path, edit, value, origin: 'own-files', sign: 'mistake' }];
	});
}
