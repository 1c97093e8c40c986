import { t } from '../../base/localize.ts';
import { dataDirOf } from './assessment.ts';
import type { HostLook } from './look.ts';
import { acceptsFlags, removesForce, staticPod } from './static-pod-scripts.ts';
import type { Supervised } from './supervised.ts';
import { systemdUnit } from './systemd-scripts.ts';
import { defaultUnit } from '../../host/systemd-unit.ts';
import { mayForceNewCluster } from '../../model/flags.ts';

/** The scripts for what starts etcd on a host, or why there are none. */
export function supervisedOf(name: string, look: HostLook, planId: string): Supervised | string {
	switch (look.supervisor) {
		case 'static-pod':
			return superviseStaticPod(name, look, planId);
		case 'systemd':
			return superviseUnit(name, look, planId);
		case 'k3s':
		case 'rke2':
			return t('{0}: {1} starts and manages etcd itself.', name, look.supervisor);
		case 'none':
			return t('{0}: no manifest or service that starts etcd was found.', name);
	}
}

function superviseStaticPod(name: string, look: HostLook, planId: string): Supervised | string {
	const { path = '', text = '' } = look.manifest ?? {};
	const files = { folder: look.manifestFolder, copies: look.liveManifests?.filter(each => each !== path) };
	const place = look.forcedBy?.find(each => each !== path || !removesForce(text, path, files));
	if (place !== undefined) {
		return forcedReason(name, place);
	}
	const runs = staticPod(text.endsWith('\n') ? text : `${text}\n`, path, dataDirOf(look), planId, files);
	const ignoresFlags = t('{0}: the flags in {1} cannot be changed. Write them out in its command.', name, path);
	return withLimits(name, look, acceptsFlags(text) ? runs : { ...runs, ignoresFlags });
}

function superviseUnit(name: string, look: HostLook, planId: string): Supervised | string {
	if (look.forcedBy !== undefined || mayForceNewCluster(look.flags)) {
		return forcedReason(name, look.forcedBy?.[0] ?? look.unit ?? defaultUnit);
	}
	if (look.execStart === undefined || look.flags['data-dir'] === undefined) {
		return t('{0}: the unit starts etcd with a script, so flags cannot be added.', name);
	}
	return look.isConfigInLines
		? systemdUnit(look.execStart, dataDirOf(look), planId, look.unit, look.configFile)
		: withLimits(name, look, systemdUnit(look.execStart, dataDirOf(look), planId, look.unit));
}

function withLimits(name: string, look: HostLook, runs: Supervised): Supervised {
	return look.configFile === undefined
		? runs
		: { ...runs, ignoresFlags: t('{0}: etcd is started with --config-file, so flags cannot be added.', name) };
}

function forcedReason(name: string, place: string): string {
	return t(
		'{0}: {1} sets force-new-cluster, so each start would split the cluster. Remove that setting first.',
		name,
		place,
	);
}
