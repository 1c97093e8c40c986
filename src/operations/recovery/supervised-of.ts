import { t } from '../../base/localize.ts';
import { dataDirOf } from './assessment.ts';
import type { HostLook } from './look.ts';
import { staticPod } from './static-pod-scripts.ts';
import type { Supervised } from './supervised.ts';
import { systemdUnit } from './systemd-scripts.ts';

/** The scripts for what starts etcd on a host, or why there are none. */
export function supervisedOf(name: string, look: HostLook, planId: string): Supervised | string {
	const withLimits = (runs: Supervised): Supervised =>
		look.configFile === undefined
			? runs
			: { ...runs, ignoresFlags: t('{0}: etcd is started with --config-file, so flags cannot be added.', name) };
	switch (look.supervisor) {
		case 'static-pod': {
			const { path = '', text = '' } = look.manifest ?? {};
			const files = { folder: look.manifestFolder, copies: look.liveManifests?.filter(each => each !== path) };
			return withLimits(staticPod(text.endsWith('\n') ? text : `${text}\n`, path, dataDirOf(look), planId, files));
		}
		case 'systemd':
			if (look.flags['force-new-cluster'] === 'true') {
				return t(
					'{0}: its service sets force-new-cluster, so each start would split the cluster. Remove that setting first.',
					name,
				);
			}
			if (look.execStart === undefined || look.flags['data-dir'] === undefined) {
				return t('{0}: the unit starts etcd with a script, so flags cannot be added.', name);
			}
			return look.isConfigInLines
				? systemdUnit(look.execStart, dataDirOf(look), planId, look.unit, look.configFile)
				: withLimits(systemdUnit(look.execStart, dataDirOf(look), planId, look.unit));
		case 'k3s':
		case 'rke2':
			return t('{0}: {1} starts and manages etcd itself.', name, look.supervisor);
		case 'none':
			return t('{0}: no manifest or service that starts etcd was found.', name);
	}
}
