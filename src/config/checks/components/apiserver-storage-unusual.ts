import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { apiServerKinds, apiServersOf, settingOf } from '../../schema/components.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

const unusualValues: readonly {
	readonly flag: string;
	readonly isUsual: (text: string) => boolean;
	readonly message: () => string;
}[] = [
	{
		flag: 'storage-media-type',
		isUsual: text => text.includes('protobuf'),
		message: () => t('JSON objects need several times more space in etcd and take longer to read.'),
	},
	{
		flag: 'watch-cache',
		isUsual: text => switchOf(text) !== false,
		message: () => t('Without the watch cache, every watch and list request goes to etcd.'),
	},
	{
		flag: 'etcd-prefix',
		isUsual: text => /^\/?registry\/?$/.test(text),
		message: () => t('Backups, tools and other API servers expect the keys under /registry.'),
	},
];

/** The amount of data and the number of requests of the API server determine the load of etcd. */
export default configCheck({
	id: 'config/apiserver-storage-unusual',
	title: 'API server uses unusual etcd storage settings',
	remedy: 'Remove the flag. The default is correct for almost every cluster.',
	severity: 'warning',
	kinds: apiServerKinds,
	*each(root, around) {
		for (const server of apiServersOf(root, around)) {
			for (const { flag, isUsual, message } of unusualValues) {
				const setting = settingOf(server, flag);
				if (setting?.text !== undefined && !isUsual(setting.text)) {
					yield problemAt(setting.site, message());
				}
			}
		}
	},
});
