import type { Run } from '../../app/diagnosis.ts';
import type { Machine } from '../../host/analysis/machine.ts';
import { describeInstaller, type ChangedSettings } from '../changes/effects/next-upgrade.ts';
import type { Configuration } from './kubeadm-file.ts';
import type { MergedFile } from './notes.ts';
import { isSame, readSettings } from './settings.ts';

/** What an installer takes back of a rollout from `present` to `next`. Undefined if no node shows an installer. */
export function describeOverwrites(
	files: readonly MergedFile[],
	present: Configuration,
	next: Configuration,
	machines: readonly Machine[],
	{ collected: { facts } }: Pick<Run, 'collected'>,
): string[] | undefined {
	const key = 'apiServer.certSANs';
	const [before, after] = [present, next].map(({ cluster }) => readSettings(cluster, '').get(key));
	const keys = isSame(before, after) ? [] : [key];
	const edited = files.filter(({ changes }) => changes.length > 0);
	const ofConfigMaps: ChangedSettings[] =
		keys.length > 0 || edited.length === 0 ? [{ component: 'kube-apiserver', keys }] : [];
	const all = machines.map(machine => {
		const own = edited
			.filter(file => file.machine === machine)
			.map(({ component, path, changes }) => ({ component, path, keys: changes.map(change => change.key) }));
		return describeInstaller([...own, ...ofConfigMaps], machine, facts);
	});
	return all.some(Boolean) ? [...new Set(all.flatMap(each => each ?? []))] : undefined;
}
