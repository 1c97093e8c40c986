import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { minorOf } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { featureGates, newerEtcd } from '../../schema/etcd/etcd-flags.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import { asUnknown, gapOf, isTypo } from '../../schema/coverage.ts';
import { switchOf } from '../../analysis/go-scalar.ts';
import { goBoolean } from '../../../base/formats/go-values.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** etcd does not start with an unknown feature gate. */
export default configCheck({
	id: 'config/etcd-feature-gate-unknown',
	title: 'Unknown etcd feature gate',
	remedy: 'Correct the name, or remove the feature gate.',
	severity: 'error',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			yield* newerEtcd(process.version);
			const setting = settingOf(process, 'feature-gates');
			const known = process.version
				? (featureGates[minorOf(process.version)] ?? [])
				: Object.values(featureGates).flat();
			if (setting?.text === undefined || known.length === 0) {
				continue;
			}
			const gates = new Map(
				setting.text
					.split(',')
					.filter(pair => pair.trim() !== '')
					.map(pair => [pair.split('=')[0]?.trim() ?? '', pair.split('=')[1]?.trim()]),
			);
			for (const [gate, value] of gates) {
				if (!known.includes(gate)) {
					const meant = nearest(gate, known);
					const whole = meant === undefined || gates.has(meant) ? undefined : setting.text.replace(gate, meant);
					const fix =
						whole === undefined || process.origin === 'etcd-config'
							? undefined
							: flagFix(t('Use "{0}"', whole), process, setting, setting.flag, whole);
					const remedy = adviseOnUnknownName(gate, meant);
					const problem = problemAt(setting.site, t('etcd has no feature gate "{0}".', gate), { fix, remedy });
					const gap = gapOf(process);
					// The table has all releases with feature gates.
					yield asUnknown(problem, gap?.kind === 'unversioned' ? undefined : gap, isTypo(gate, meant));
				} else if (goBoolean(value) === undefined) {
					yield problemAt(setting.site, t('The feature gate "{0}" must be true or false.', gate));
				}
			}
			if (switchOf(gates.get('LeaseCheckpointPersist')) && !switchOf(gates.get('LeaseCheckpoint'))) {
				yield problemAt(setting.site, t('"{0}" requires "{1}".', 'LeaseCheckpointPersist', 'LeaseCheckpoint'));
			}
		}
	},
});
