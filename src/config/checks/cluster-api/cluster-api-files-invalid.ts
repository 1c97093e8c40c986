import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, itemSites, problemAt, scalarOf, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { kubeadmKinds, kubeadmSpecOf } from '../../schema/cluster-api/cluster-api.ts';

/** These files and users are created before kubeadm runs. The webhook rejects contradictory settings. */
export default configCheck({
	id: 'config/cluster-api-files-invalid',
	title: 'KubeadmConfig files, users or ignition settings are invalid',
	remedy:
		'Define each path once, with either content or contentFrom. Set either passwd or passwdFrom for each user. With ignition, set format: ignition.',
	// Source: the webhook of KubeadmConfig.
	severity: 'error',
	kinds: kubeadmKinds,
	*each(root) {
		const spec = kubeadmSpecOf(root);
		if (!spec) {
			return;
		}
		const files = fieldAt(spec, 'files');
		const paths = new Set<string>();
		for (const file of files ? itemSites(files) : []) {
			yield* exclusive(file, 'content', 'contentFrom');
			const path = scalarOf(fieldAt(file, 'path'));
			if (path && paths.has(path.text)) {
				yield problemAt(path, t('"{0}" is already defined above.', path.text));
			}
			paths.add(path?.text ?? '');
		}
		const users = fieldAt(spec, 'users');
		for (const user of users ? itemSites(users) : []) {
			yield* exclusive(user, 'passwd', 'passwdFrom');
		}
		const ignition = fieldAt(spec, 'ignition');
		const format = fieldAt(spec, 'format');
		if (ignition && isSet(ignition) && (!format || scalarOf(format)?.text === 'cloud-config')) {
			yield problemAt(ignition, t('"ignition" requires "format: ignition".'), { part: 'key' });
		}
	},
});

function* exclusive(site: Site, one: string, other: string): Generator<Outcome> {
	const second = fieldAt(site, other);
	if (second && isSet(fieldAt(site, one)) && isSet(second)) {
		yield problemAt(second, t('"{0}" and "{1}" cannot be used together.', one, other), { part: 'key' });
	}
}
