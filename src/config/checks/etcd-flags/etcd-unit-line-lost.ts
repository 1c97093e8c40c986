import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { swallowedKey } from '../../parse/text-document.ts';

/** A command continues on the next line only after a backslash at the end of the line. */
export default configCheck({
	id: 'config/etcd-unit-line-lost',
	title: 'Backslash in the systemd unit is missing or misplaced',
	remedy: 'End the previous line with a backslash, without any characters after it.',
	severity: 'error',
	kinds: ['etcd-unit'],
	*each(root) {
		const service = fieldAt(root, 'Service');
		for (const entry of service ? entriesOf(service) : []) {
			if (entry.key === swallowedKey) {
				yield {
					...problemAt(
						entry,
						t('This line is part of the etcd command because the previous line ends with a backslash.'),
						{
							part: 'key',
						},
					),
					remedy: t('Remove the backslash at the end of the previous line.'),
				};
			}
			if (entry.key.startsWith('-')) {
				yield problemAt(
					entry,
					t('This flag is not passed to etcd because the previous line does not end with a backslash.'),
					{
						part: 'key',
					},
				);
			}
		}
	},
});
