import { folderOf, pathIn } from '../../base/host-paths.ts';
import type { CredentialChange, KubeadmSettings, MachineWork } from '../../model/changes/machine-change.ts';
import { usualCertificatesDir } from '../analysis/certificates.ts';
import { kubeletCertificate, moveKubeletCertificate } from '../renewal-scripts.ts';
import { makePrivateFolder, noWork, writeLines } from './work-commands.ts';

/** The first minor version whose kubeadm reads v1beta4. */
const firstWithV1beta4 = 31;

/** These phases load the CA, and fail without it. They never create one. */
export function remakeWithKubeadm(change: CredentialChange): MachineWork {
	const { phase, paths, existing, backup } = change;
	const { settings, before, after } = hideExternalAuthority(change);
	const [, name = ''] = phase;
	const config = `${backup}/kubeadm-${name}.yaml`;
	const files = [...paths, ...existing.map(path => pathIn(backup, path)), config];
	const commands = [
		makePrivateFolder(backup),
		writeLines(config, writeConfiguration(name, settings)),
		...(existing.length > 0 ? [['mv', '-n', '--', ...existing, backup]] : []),
		...before,
		['kubeadm', 'init', 'phase', ...phase, '--config', config],
		...after,
	];
	if (name !== 'kubelet') {
		return { ...noWork, files, commands };
	}
	const own = kubeletCertificate.replace('current', backup.replace(/^.*-/, ''));
	return {
		...noWork,
		files: [...files, own, kubeletCertificate],
		commands: [...commands, ['sh', '-c', moveKubeletCertificate, 'sh', own]],
	};
}

/**
 * If kubeadm sees an external CA, each phase demands all files of the first control plane node, even super-admin.conf. So it then
 * works in a folder that has only the signing CA.
 */
function hideExternalAuthority({ phase, paths, backup, settings, ownAuthority }: CredentialChange): {
	readonly settings: KubeadmSettings;
	readonly before: readonly string[][];
	readonly after: readonly string[][];
} {
	if (ownAuthority === undefined) {
		return { settings, before: [], after: [] };
	}
	const [real, scratch] = [settings.certificatesDir ?? usualCertificatesDir, `${backup}/${phase[1]}`];
	const inScratch = (path: string): string => `${scratch}${path.slice(real.length)}`;
	const links = folderOf(inScratch(ownAuthority));
	return {
		settings: { ...settings, certificatesDir: scratch },
		before: [makePrivateFolder(links), ['ln', '-sf', ownAuthority, ownAuthority.replace(/crt$/, 'key'), links]],
		after: paths.map(path => ['mv', inScratch(path), path]),
	};
}

/** Without these settings, kubeadm would use the default route, the host name and its default service range. */
function writeConfiguration(name: string, settings: KubeadmSettings): string[] {
	const { version, nodeName, address, port, endpoint, serviceRange, dnsDomain, names } = settings;
	const apiVersion = `kubeadm.k8s.io/${Number(version.split('.')[1]) >= firstWithV1beta4 ? 'v1beta4' : 'v1beta3'}`;
	const ofCertificate: Readonly<Record<string, object>> = {
		apiserver: { networking: { serviceSubnet: serviceRange, dnsDomain }, apiServer: { certSANs: names } },
		'etcd-server': { etcd: { local: { serverCertSANs: names } } },
		'etcd-peer': { etcd: { local: { peerCertSANs: names } } },
	};
	const node = {
		apiVersion,
		kind: 'InitConfiguration',
		localAPIEndpoint: { advertiseAddress: address, bindPort: port },
		nodeRegistration: { name: nodeName },
	};
	const cluster = {
		apiVersion,
		kind: 'ClusterConfiguration',
		kubernetesVersion: version,
		controlPlaneEndpoint: endpoint,
		certificatesDir: settings.certificatesDir,
		encryptionAlgorithm: settings.algorithm,
		certificateValidityPeriod: settings.validity,
		...ofCertificate[name],
	};
	return [JSON.stringify(node), '---', JSON.stringify(cluster)];
}
