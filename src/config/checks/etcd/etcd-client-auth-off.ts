import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { isLoopback } from '../../../base/hosts.ts';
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
	if (auth && isOff && !isLocalAndPlain(process, prefix)) {
		const fix =
			process.origin === 'etcd-config' ? undefined : flagFix(t('Use "{0}"', 'true'), process, auth, auth.flag, 'true');
		yield problemAt(auth.site, t('Client certificates are not required.'), {
			fix,
			remedy: t('Set {0} to true, and set {1}.', auth.flag, `${prefix}trusted-ca-file`),
		});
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

/** Without TLS there are no certificates to require, and only this host reaches the port. The default is such a URL. */
function isLocalAndPlain(process: Component, prefix: string): boolean {
	const listen = settingOf(process, prefix === '' ? 'listen-client-urls' : 'listen-peer-urls');
	const urls = listen?.text?.split(',').map(url => url.trim());
	// A file of variables that has one listen URL is the place for both.
	const isComplete =
		!process.isPartial ||
		(process.root.document.kind === 'etcd-environment' && settingOf(process, 'listen-client-urls') !== undefined);
	return listen ? urls?.every(url => isLoopback(url) && /^(?:http|unix):/.test(url)) === true : isComplete;
}
