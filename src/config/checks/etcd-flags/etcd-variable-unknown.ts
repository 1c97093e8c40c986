import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { etcdFlag, etcdFlagNames, flagStatus } from '../../schema/etcd/etcd-flags.ts';
import { type Component, etcdProcessesOf } from '../../schema/components.ts';
import { flagFix, variableOf } from '../../schema/fixes/setting-fix.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** Variables of scripts around etcd, which are often in the same file. */
const others = new Set(['home', 'user', 'group', 'root-password', 'unsupported-arch', 'image', 'opts', 'args']);

/** etcd logs a warning for an unknown variable and uses the default. */
export default configCheck({
	id: 'config/etcd-variable-unknown',
	title: 'Unknown etcd environment variable',
	remedy: 'Correct the name. Use ETCD_ and the flag name in capitals, with underscores instead of dashes.',
	// Source: etcd's SetFlagsFromEnv, "unrecognized environment variable".
	severity: 'warning',
	kinds: ['etcd-environment', 'etcd-unit', 'static-pod', 'workload'],
	readsBranches: true,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const variables = process.settings.filter(({ isVariable }) => isVariable);
			// If etcd knows only a few of the names, the others can belong to another program.
			const isOwn = variables.filter(({ flag }) => isKnown(process, flag)).length >= 3;
			for (const setting of variables) {
				const { flag, written, nameSite, namePart } = setting;
				const meant = nearest(flag, etcdFlagNames);
				if (!isKnown(process, flag) && !others.has(flag) && (isOwn || meant !== undefined)) {
					const message = t('etcd has no environment variable "{0}".', written);
					const fix =
						meant === undefined ? undefined : flagFix(t('Rename to "{0}"', variableOf(meant)), process, setting, meant);
					const remedy = meant && adviseOnUnknownName(written, variableOf(meant));
					yield withSuggestion(
						problemAt(nameSite, message, { part: namePart, fix, remedy }),
						meant && variableOf(meant),
					);
				}
			}
		}
	},
});

function isKnown({ version }: Component, flag: string): boolean {
	return etcdFlag(flag) !== undefined && (!version || flagStatus(flag, version) !== 'unknown');
}
