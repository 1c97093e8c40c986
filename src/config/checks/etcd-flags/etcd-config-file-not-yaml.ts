import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { findConfigFile } from '../../schema/etcd/etcd-config-file.ts';

/** etcd reads the file that `--config-file` names as YAML. With a file of variables, it does not start. */
export default configCheck({
	id: 'config/etcd-config-file-not-yaml',
	title: 'Configuration file of etcd is not YAML',
	remedy: 'Write each setting in that file as "flag-name: value".',
	// Source: etcd's embed.ConfigFromFile, "cannot unmarshal string".
	severity: 'error',
	comparesFiles: true,
	kinds: ['etcd-unit', 'static-pod', 'compose'],
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const setting = settingOf(process, 'config-file');
			const file = setting && findConfigFile(process, around.documents);
			if (!setting?.text || !file || file.errors.length > 0) {
				continue;
			}
			const { text, site } = setting;
			if (file.kind === 'etcd-environment') {
				const remedies: Readonly<Record<string, string>> = {
					'etcd-unit': t('Remove --config-file, and add EnvironmentFile={0} to the section [Service].', text),
					compose: t('Remove --config-file, and name the file in env_file.'),
				};
				yield problemAt(site, t('{0} has environment variables, but etcd reads it as YAML and does not start.', text), {
					remedy: remedies[root.document.kind],
				});
			} else if (file.root.kind === 'list' || (file.root.kind === 'scalar' && /^[\w-]+ ?=/.test(file.root.text))) {
				yield problemAt(site, t('{0} is not a YAML map, so etcd does not start.', text));
			}
		}
	},
});
