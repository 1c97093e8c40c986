import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, rootOf, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';
import type { Setting } from '../../schema/settings.ts';

/** etcd does not start if a setting is given by both a variable and a flag. */
export default configCheck({
	id: 'config/etcd-variable-shadowed',
	title: 'etcd setting is both a flag and an environment variable',
	remedy: 'Keep only one of them.',
	// Source: etcd's verifyEnv, "conflicting environment variable is shadowed by corresponding command-line flag".
	severity: 'error',
	comparesFiles: true,
	kinds: ['etcd-unit', 'static-pod', 'workload'],
	*each(root, around) {
		for (const { settings } of etcdProcessesOf(root, around)) {
			const variables = [...settings, ...settingsBeside(root, around)].filter(({ isVariable }) => isVariable);
			for (const { flag, nameSite, namePart } of settings.filter(({ isVariable }) => !isVariable)) {
				const duplicate = variables.find(variable => variable.flag === flag);
				if (duplicate) {
					const message = t('"{0}" sets the same value. etcd does not start if both are set.', duplicate.written);
					yield problemAt(nameSite, message, { part: namePart });
				}
			}
		}
	},
});

/** Variables in the file that a unit reads: the one in the same folder, or the only one. */
function settingsBeside(root: Site, around: Surroundings): readonly Setting[] {
	const isRead = fieldAt(root, 'Service', 'EnvironmentFile') !== undefined;
	const files = isRead ? around.documents.filter(({ kind }) => kind === 'etcd-environment') : [];
	const near = files.filter(({ folder }) => folder === root.document.folder);
	const [file, ...more] = near.length > 0 ? near : files;
	return file && more.length === 0 ? etcdProcessesOf(rootOf(file), around).flatMap(({ settings }) => settings) : [];
}
