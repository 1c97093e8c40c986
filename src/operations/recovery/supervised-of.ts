import { t } from '../../base/localize.ts';
import { dataDirOf } from './assessment.ts';
import { manifestFolder, type HostLook } from './look.ts';
import { staticPod } from './static-pod-scripts.ts';
import type { Supervised } from './supervised.ts';
import { etcdUnit, systemdUnit } from './systemd-scripts.ts';

/** The scripts for what starts etcd on a host, or why there are none. */
export function supervisedOf(name: string, look: HostLook, planId: string): Supervised | string {
	if (look.flags['wal-dir'] !== undefined) {
		return t('{0}: etcd uses a separate WAL directory (--wal-dir), which recovery plans do not support.', name);
	}
	switch (look.supervisor) {
		case 'static-pod': {
			const { path = '', text = '' } = look.manifest ?? {};
			const { liveManifests = [] } = look;
			if (liveManifests.length > 1 || (look.manifestFolder ?? manifestFolder) !== manifestFolder) {
				return t(
					'{0}: the kubelet starts etcd from {1}, which recovery plans do not support.',
					name,
					liveManifests.join(', '),
				);
			}
			if (look.configFile !== undefined) {
				return t('{0}: etcd is started with --config-file, so flags cannot be added.', name);
			}
			return staticPod(text.endsWith('\n') ? text : `${text}\n`, path, dataDirOf(look), planId);
		}
		case 'systemd':
			if ((look.unit ?? etcdUnit) !== etcdUnit) {
				return t('{0}: recovery plans do not support the unit {1}.', name, look.unit ?? '');
			}
			return look.execStart === undefined || look.flags['data-dir'] === undefined || look.configFile !== undefined
				? t('{0}: the unit starts etcd with a script or with --config-file, so flags cannot be added.', name)
				: systemdUnit(look.execStart, dataDirOf(look), planId);
		case 'k3s':
		case 'rke2':
			return t('{0}: {1} starts and manages etcd itself.', name, look.supervisor);
		case 'none':
			return t('{0}: no manifest or service that starts etcd was found.', name);
	}
}
