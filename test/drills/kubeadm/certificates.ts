/** Changes of a certificate that kubeadm or the kubelet has made, as a file of its own or inside another. */
import type { Applied, Host, Target } from '../drill.ts';
import { changePath, mapValues, peerOf, writeScript, type Service } from '../targets/service.ts';
import type { Cluster } from './cluster.ts';

const pki = '/etc/kubernetes/pki';
const pem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/;
const embedded = /(?<=client-certificate-data: )\S+/;

/** Each of these scripts reads a certificate and writes another. The CAs of the cluster are on its first node. */
const withIssuer = `cd $(mktemp -d); cat >old; issuer=$(openssl x509 -in old -noout -issuer | sed 's/.*= *//')
	case $issuer in etcd-ca) ca=${pki}/etcd/ca;; front-proxy-ca) ca=${pki}/front-proxy-ca;; *) ca=${pki}/ca;; esac`;
const newKey = 'openssl ecparam -name prime256v1 -genkey -noout -out new.key';
const newCa = 'openssl req -x509 -key new.key -subj "/CN=$issuer" -days 3650';
const sign = `openssl x509 -in old -x509toreq -key new.key -copy_extensions copy | openssl x509 -req -copy_extensions copy -set_serial 2`;
const signOldKey = `openssl x509 -in old -noout -pubkey >old.pub; ${sign} -force_pubkey old.pub`;
const reissues = {
	expired: `${signOldKey} -CA $ca.crt -CAkey $ca.key -days 0`,
	'other-ca': `${newCa} -out new.crt; ${signOldKey} -CA new.crt -CAkey new.key -days 365`,
	'without-its-key': `${sign} -CA $ca.crt -CAkey $ca.key -days 365`,
};

/** The kubelet's certificate is a link, whose file must stay for the undo. */
function unlink(path: string): string {
	return `[ ! -L ${path} ] || cp --remove-destination $(realpath ${path}) ${path}`;
}

export function makeCertificateTarget({ controlPlanes }: Cluster, service: Service, path: string): Target {
	const write = async (host: Host, files: Record<string, string>): Promise<Applied> => {
		const script = Object.entries(files).map(([to, text]) => `${unlink(to)}\n${writeScript(to, text)}`);
		return { ...(await changePath(service, host, Object.keys(files), script.join('\n'))), words: Object.keys(files) };
	};
	const reissue = (script: string) => async (host: Host) => {
		const text = await host.run(`cat ${path}`);
		const inside = embedded.exec(text)?.[0];
		const made = await controlPlanes[0].run([withIssuer, newKey, script].join('\n'), inside ? atob(inside) : text);
		return write(host, { [path]: inside ? text.replace(embedded, btoa(made)) : text.replace(pem, made) });
	};
	const about = { kind: 'certificate', name: path } as const;
	if (path.endsWith('ca.crt')) return { ...about, changes: { 'other-ca': reissue(newCa) } };
	const copyFromPeer = async (host: Host) => {
		const paths = [...new Set([path, path.replace(/crt$/, 'key')])];
		const read = async (each: string) => [each, await peerOf(service, host).run(`cat ${each}`)];
		return write(host, Object.fromEntries(await Promise.all(paths.map(read))));
	};
	const changes = mapValues(reissues, reissue);
	const hasOwnNames = service.hosts.length > 1 && /(apiserver|server|peer)\.crt$|\.pem$/.test(path);
	return { ...about, changes: { ...changes, ...(hasOwnNames && { 'names-of-peer': copyFromPeer }) } };
}
