import { pathIn } from '../../base/host-paths.ts';
import type { CredentialChange, KubeadmSettings, MachineWork } from '../../model/changes/machine-change.ts';
import { kubeletCertificate, moveKubeletCertificate } from '../renewal-scripts.ts';
import { makePrivateFolder, noWork, writeLines } from './work-commands.ts';

/** The first minor version whose kubeadm reads v1beta4. */
const firstWithV1beta4 = 31;

/** These phases load the CA, and fail without it. They never create one. */
export function remakeWithKubeadm({ phase, paths, existing, backup, settings }: CredentialChange): MachineWork {
	const [, name = ''] = phase;
	const config = `${backup}/kubeadm-${name}.yaml`;
	const files = [...paths, ...existing.map(path => pathIn(backup, path)), config];
	const commands = [
		makePrivateFolder(backup),
		writeLines(config, writeConfiguration(name, settings)),
		...(existing.length > 0 ? [['mv', '-n', '--', ...existing, backup]] : []),
		['kubeadm', 'init', 'phase', ...phase, '--config', config],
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
		encryptionAlgorithm: settings.algorithm,
		certificateValidityPeriod: settings.validity,
		...ofCertificate[name],
	};
	return [JSON.stringify(node), '---', JSON.stringify(cluster)];
}
