import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt, scalarOf, setFix, textsAt, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { splitHostPort } from '../../../base/formats/names.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { isTrue } from '../../analysis/go-scalar.ts';
import { t } from '../../../base/localize.ts';
import { hasControlPlane } from '../../kubeadm/render.ts';
import { canHideFields } from '../../kubeadm/value.ts';

/** A joining node needs an address of the cluster and a way to verify it. */
export default configCheck({
	id: 'config/discovery-invalid',
	title: 'Discovery settings for kubeadm join are invalid',
	remedy: 'Set either "bootstrapToken", with "apiServerEndpoint" (host:port) and "caCertHashes", or "file".',
	severity: 'error',
	kinds: ['kubeadm/JoinConfiguration'],
	wholes: true,
	fixIsRemedy: true,
	*each(root, { bundle }) {
		const discovery = fieldAt(root, 'discovery');
		// Another rule reports that `kubeadm init` ignores the document.
		if (!discovery && (hasControlPlane(bundle) || canHideFields(root))) {
			return;
		}
		const token = discovery && fieldAt(discovery, 'bootstrapToken');
		const file = discovery && fieldAt(discovery, 'file');
		if (discovery?.node.kind === 'scalar' && discovery.node.opaque) {
			return;
		}
		if (!discovery || (!isThere(token) && !isThere(file))) {
			yield problemAt(discovery ?? fieldAt(root, 'kind') ?? root, t('"bootstrapToken" or "file" is required.'), {
				part: 'key',
			});
		} else if (file && isThere(token) && isThere(file)) {
			yield problemAt(file, t('"bootstrapToken" and "file" cannot be used together.'), { part: 'key' });
		}
		if (token?.node.kind === 'map') {
			yield* judgeToken(token);
		}
		yield* judgeFile(root, file);
	},
});

function* judgeFile(root: Site, file: Site | undefined): Generator<Outcome> {
	const path = file && fieldAt(file, 'kubeConfigPath');
	if (file?.node.kind === 'map' && !isSet(path)) {
		yield problemAt(path ?? file, t('"{0}" is required.', 'kubeConfigPath'), { part: 'key' });
	}
	for (const site of textsAt(root, 'discovery.file.kubeConfigPath')) {
		const scheme = parseUrl(site.text)?.scheme;
		if (scheme !== undefined && scheme !== '' && scheme !== 'https' && scheme !== 'file') {
			yield problemAt(site, t('Only https:// URLs and local paths are supported.'));
		}
	}
}

function* judgeToken(token: Site): Generator<Outcome> {
	const endpoint = fieldAt(token, 'apiServerEndpoint');
	if (!isSet(endpoint)) {
		yield problemAt(endpoint ?? token, t('"apiServerEndpoint" is required.'), { part: 'key' });
	}
	for (const site of textsAt(token, 'apiServerEndpoint')) {
		if (!splitHostPort(site.text)) {
			const plain = site.text.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
			const fix = splitHostPort(plain) ? setFix(t('Use "{0}"', plain), site, plain) : undefined;
			yield problemAt(site, t('"{0}" is not a valid host and port.', site.text), { fix });
		}
	}
	const unsafe = scalarOf(fieldAt(token, 'unsafeSkipCAVerification'))?.text ?? '';
	if (!isSet(fieldAt(token, 'caCertHashes')) && !isTrue(unsafe)) {
		const hashes = fieldAt(token, 'caCertHashes');
		yield problemAt(hashes ?? token, t('"caCertHashes" is required to verify the identity of the cluster.'), {
			part: 'key',
		});
	}
	for (const site of textsAt(token, 'caCertHashes.*')) {
		if (!/^sha256:[0-9a-f]{64}$/i.test(site.text)) {
			yield {
				...problemAt(
					site,
					t('"{0}" is not a valid hash. kubeadm supports only "sha256:" and 64 hexadecimal digits.', site.text),
				),
				remedy: t('Run `kubeadm token create --print-join-command` on a control plane node to get the hash.'),
			};
		}
	}
	if (!isSet(fieldAt(token, 'token'))) {
		yield problemAt(fieldAt(token, 'token') ?? token, t('A token is required.'), { part: 'key' });
	}
}

function isThere(site: Site | undefined): boolean {
	return site !== undefined && !(site.node.kind === 'scalar' && site.node.type === 'null');
}
