import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { type Component, etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

/** Without client certificates, anyone who reaches the port has full access to the cluster. */
export default configCheck({
	id: 'config/etcd-client-auth-off',
	title: 'etcd does not require client certificates',
	remedy: 'Set client-cert-auth and peer-client-cert-auth to true, and set trusted-ca-file and peer-trusted-ca-file.',
	severity: 'warning',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			for (const prefix of ['', 'peer-']) {
				yield* judge(process, prefix);
			}
		}
	},
});

function* judge(process: Component, prefix: '' | 'peer-' | string) {
	const auth = settingOf(process, `${prefix}client-cert-auth`);
	const auto = settingOf(process, `${prefix}auto-tls`);
	const authority = settingOf(process, `${prefix}trusted-ca-file`);
	const isOff = auth !== undefined && switchOf(auth.text) === false;
	const isOn = auth !== undefined && switchOf(auth.text) === true;
	if (auth && isOff) {
		const fix =
			process.origin === 'etcd-config' ? undefined : flagFix(t('Use "{0}"', 'true'), process, auth, auth.flag, 'true');
		yield problemAt(auth.site, t('Client certificates are not required.'), { fix });
	} else if (auth && isOn && !authority && !process.isPartial) {
		yield problemAt(
			auth.site,
			t('Client certificates are required, but "{0}trusted-ca-file" is not set to verify them.', prefix),
		);
	}
	if (auto && switchOf(auto.text)) {
		yield problemAt(
			auto.site,
			t('Self-signed certificates that etcd generates do not prove the identity of a member or client.'),
		);
	}
}
