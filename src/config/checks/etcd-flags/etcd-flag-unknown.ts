import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import { memoize } from '../../../base/memoize.ts';
import { nearest } from '../../../base/nearest.ts';
import { minorOf, type Version } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { etcdFlag, etcdFlagNames, flagStatus, isNewerEtcd, newerEtcd } from '../../schema/etcd/etcd-flags.ts';
import { gateFix, gateOf, isPlainRename } from '../../schema/etcd/etcd-gates.ts';
import { type Component, etcdProcessesOf, flagKinds, settingOf } from '../../schema/components.ts';
import { flagFix, removeSetting } from '../../schema/fixes/setting-fix.ts';
import type { Setting } from '../../schema/settings.ts';
import { asUnknown, gapOf, isOnlyMeaning, isTypo, unversioned } from '../../schema/coverage.ts';
import { etcdOf } from '../../schema/targets.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** etcd does not start with an unknown flag: the pod restarts in a loop, now or after the next upgrade. */
export default configCheck({
	id: 'config/etcd-flag-unknown',
	title: 'Unknown etcd flag',
	remedy: 'Correct the name, or use the replacement in this etcd version.',
	severity: 'error',
	kinds: flagKinds,
	readsBranches: true,
	fixIsRemedy: true,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			yield* newerEtcd(process.version);
			const isAssumed = process.origin === 'kubeadm' && etcdOf(root.document, around)?.source === 'newest';
			for (const setting of process.settings) {
				const { flag, nameSite, namePart, isVariable } = setting;
				// Other checks report malformed names and unknown variables.
				if (!isVariable && /^[a-z0-9][a-z0-9-]*$/i.test(flag) && isUnknown(flag, process.version)) {
					const message = messageOf(flag, process.version);
					const meant = findMeant(process, flag);
					const dashes = /^-*/.exec(setting.written)?.[0] ?? '';
					const fix = fixOf(process, setting, meant);
					const remedy = adviseOnUnknownName(setting.written, meant && dashes + meant);
					const problem = problemAt(nameSite, message, { part: namePart, fix, remedy });
					// An older kubeadm brings an etcd that has the flag.
					yield isAssumed && etcdFlag(flag)
						? { ...problem, message: `${message} ${unversioned('Kubernetes').note}`, severity: 'warning' }
						: asUnknown(problem, gapOf(process), isTypo(flag, nearest(flag, etcdFlagNames)));
				}
			}
		}
	},
});

/** Without a known version, only a flag that no version has is unknown. */
function isUnknown(flag: string, version: Version | undefined): boolean {
	return version && !isNewerEtcd(version) ? flagStatus(flag, version) === 'unknown' : etcdFlag(flag) === undefined;
}

function messageOf(flag: string, version: Version | undefined): string {
	if (!version || etcdFlag(flag) === undefined) {
		return t('etcd has no flag "{0}".', flag);
	}
	return t('etcd {0} has no flag "{1}".', `${minorOf(version)}.${version.patch}`, flag);
}

const unsetFlagsOf = memoize((process: Component) =>
	etcdFlagNames.filter(name => !settingOf(process, name) && !isUnknown(name, process.version)),
);

function replacementOf(flag: string): string | undefined {
	return etcdFlag(flag)?.replacement?.replace(/^--/, '');
}

/** The flag that is not set yet, and has replaced this one or is spelled almost like it. */
function findMeant(process: Component, flag: string): string | undefined {
	const free = gateOf(flag) === undefined ? unsetFlagsOf(process) : [];
	const renamed = [replacementOf(flag) ?? '', `experimental-${flag}`, flag.replace(/^experimental-/, '')];
	return renamed.find(name => free.includes(name)) ?? (etcdFlag(flag) ? undefined : nearest(flag, free));
}

function fixOf(process: Component, setting: Setting, meant: string | undefined): Fix | undefined {
	const { flag } = setting;
	if (gateOf(flag) !== undefined) {
		return automaticIfOnly(isPlainRename(process, setting), gateFix(process, setting), 'etcd');
	}
	if (meant !== undefined) {
		const isOnly = etcdFlag(flag)
			? meant === replacementOf(flag) && isPlainRename(process, setting)
			: isOnlyMeaning(flag, meant, etcdFlagNames, process);
		// K3s and RKE2 write these flags to etcd's configuration file. etcd ignores an unknown key there, and runs.
		const isRefused = process.root.document.kind !== 'k3s';
		const fix = flagFix(t('Rename to "{0}"', meant), process, setting, meant);
		return automaticIfOnly(isRefused && isOnly, fix, 'etcd');
	}
	return etcdFlag(flag) ? removeSetting(t('Remove the flag'), setting) : undefined;
}
