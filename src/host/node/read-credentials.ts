import type { X509Certificate } from 'node:crypto';
import type { HostCertificate, HostComponent, HostKubeconfig, HostState } from '../../model/host.ts';
import { certificateOf, parsePem } from '../../net/certificates.ts';
import { certificatesDirOf } from '../analysis/certificates.ts';
import type { HostFacts } from '../host-facts.ts';
import { absolutePath, folderOf } from '../paths.ts';
import { defined, fieldsOf, healthAt, linesOf, modifiedAt } from '../state/answers.ts';
import { readCertificateFolders } from '../state/certificate-folders.ts';

/** The certificates and kubeconfigs of the components. */
export function credentialsOf(
	facts: HostFacts,
	components: readonly HostComponent[],
): Pick<HostState, 'certificateFolders' | 'certificates' | 'kubeconfigs'> {
	// With K3s and RKE2, kubeadm's files are those of a former installation.
	const isRancher = components.some(({ component }) => component === 'k3s' || component === 'rke2');
	const ofKubeadm = defined({ certificateFolders: isRancher ? undefined : readCertificateFolders(facts, components) });
	const folders = isRancher ? [] : [certificatesDirOf(ofKubeadm), '/var/lib/kubelet/pki'];
	const usual = isRancher ? [] : ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'];
	const configs = new Set(usual.map(name => `/etc/kubernetes/${name}.conf`));
	/** The file of the private key, by certificate. */
	const keys = new Map<string, string | undefined>();
	for (const { component, flags, paths } of components) {
		if (component === 'k3s' || component === 'rke2') {
			folders.push(`${flags['data-dir']}/server/tls`, `${flags['data-dir']}/agent`);
			configs.add(`/etc/rancher/${component}/${component}.yaml`).add(`${flags['data-dir']}/agent/kubelet.kubeconfig`);
		}
		for (const { namedBy, path } of paths) {
			if (path !== undefined && /^[\w-]*kubeconfig$/.test(namedBy)) {
				configs.add(path);
			} else if (path !== undefined && /^[\w-]*(?:cert-?file|ca-?file|certificate|authority)$/.test(namedBy)) {
				const names = [namedBy.replace(/cert(?:ificate)?/, 'key'), namedBy.replace('cert', 'private-key')];
				keys.set(
					path,
					keys.get(path) ?? paths.find(each => each.namedBy !== namedBy && names.includes(each.namedBy))?.path,
				);
			}
		}
	}
	for (const path of folders.flatMap(folder => linesOf(facts.ask('pki', folder)))) {
		keys.set(path, keys.get(path) ?? path.replace(/\.crt$/, '.key'));
	}
	const found = [...configs].flatMap(path => {
		const text = facts.ask('kubeconfig', path);
		const fields = fieldsOf(text);
		const [authority, client, key] = ['certificate-authority', 'client-certificate', 'client-key'].map(
			name => fields[name] && absolutePath(fields[name], folderOf(path)),
		);
		if (client) {
			keys.set(client, key);
		}
		if (authority && !keys.has(authority)) {
			keys.set(authority, undefined);
		}
		return text === undefined ? [] : [{ path, server: fields['server'], authority, client }];
	});
	const all = [
		...[...keys].map(([path, key]) => ({
			path,
			pem: facts.ask('certificate', path),
			pair: key && facts.ask('pair', `${path}|${key}`),
		})),
		...found.map(({ path }) => ({ path, pem: facts.get('embedded', path), pair: facts.get('paired', path) })),
	].flatMap(({ path, pem, pair }) => (pem === undefined ? [] : [{ path, chain: chainOf(pem), pair: pair?.trim() }]));
	// The kubelet's own serving certificate is followed by its CA, and is no CA file.
	const authorities = all.filter(({ chain }) => chain[0]?.ca);
	const pathsWith = (test: (authority: X509Certificate) => boolean): string[] =>
		authorities.filter(({ chain }) => chain.some(test)).map(({ path }) => path);
	const certificates = all.map(({ path, chain: [first, ...rest], pair }): HostCertificate => {
		const links = first ? [first, ...rest.filter(each => first.verify(each.publicKey))] : [];
		const key = keys.get(path);
		const keyPath = first && !first.ca && pair === 'matches' && key !== path ? key : undefined;
		return defined({
			path,
			certificate: first && certificateOf(first),
			isAuthority: first?.ca ?? false,
			signedBy: pathsWith(({ publicKey }) => links.some(link => link.verify(publicKey))),
			pair: (['matches', 'differs', 'missing'] as const).find(each => each === pair) ?? 'unknown',
			fingerprint: first?.fingerprint256,
			der: (first?.ca || keyPath) && rest.length === 0 ? first?.raw.toString('base64') : undefined,
			keyPath,
			modifiedAt: modifiedAt(facts, path),
		});
	});
	const kubeconfigs = found.map(({ path, server, authority, client }): HostKubeconfig => {
		const trusted = chainOf((authority ? facts.get('certificate', authority) : facts.get('authority', path)) ?? '');
		const trusts = pathsWith(({ publicKey }) => trusted.some(each => each.publicKey.equals(publicKey)));
		const [only, ...more] = trusts.length === 0 ? trusted : [];
		return defined({
			path,
			server,
			clientCertificate: facts.get('embedded', path) === undefined ? client : path,
			trusts,
			otherAuthority: only?.ca && more.length === 0 ? describeAuthority(only, all) : undefined,
			health: server === undefined ? undefined : healthAt(facts, `${server.replace(/\/$/, '')}/readyz?verbose`),
			modifiedAt: modifiedAt(facts, path),
		});
	});
	return { ...ofKubeadm, certificates, kubeconfigs };
}

function describeAuthority(
	authority: X509Certificate,
	all: readonly { readonly path: string; readonly chain: readonly X509Certificate[] }[],
): HostKubeconfig['otherAuthority'] {
	const signed = all.filter(({ chain: [first] }) => first?.verify(authority.publicKey)).map(({ path }) => path);
	return { der: authority.raw.toString('base64'), signed };
}

/** Empty if the text has no valid certificate. */
function chainOf(pem: string): X509Certificate[] {
	try {
		return parsePem(Buffer.from(pem));
	} catch {
		return [];
	}
}
