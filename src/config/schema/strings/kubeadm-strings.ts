import { isSubdomain } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';
import { nearest } from '../../../base/nearest.ts';
import { isInsideObject, rootOf } from '../../analysis/config-tree.ts';
import { isPhase, phasesOf, preflightErrors } from '../kubeadm-phases.ts';
import { dnsLabel, ipAddress, taintStrings } from './common-grammars.ts';
import { asWarning, freeText, like, oneOf, type Grammar, type StringRule } from './grammar.ts';

const phase: Grammar = ({ text, document, path }, minor) => {
	const phases = phasesOf(document.kind.split('/')[1] ?? '', String(path[0]));
	if (isPhase(text, phases, minor)) {
		return undefined;
	}
	const current = phases.filter(name => isPhase(name, phases, minor));
	const meant = current.find(name => name.endsWith(`/${text}`)) ?? nearest(text, current);
	return { message: t('kubeadm has no phase "{0}".', text), meant };
};

/** kubeadm ignores names that no check has. Those with a dash end with any port, file or program. */
const preflightCheck: Grammar = ({ text }) => {
	const names = preflightErrors.filter(name => !name.includes('-') && name.length > 3);
	const meant = text.includes('-') ? undefined : nearest(text, names, text.length > 6 ? 2 : 1);
	if (meant !== undefined && meant.toLowerCase() !== text.toLowerCase()) {
		return { message: t('"{0}" does not exist. Did you mean "{1}"?', text, meant), meant, severity: 'warning' };
	}
	return /\S[,\s]+\S/.test(text)
		? { message: t('"{0}" is not one name. Write each name as an item of the list.', text), severity: 'warning' }
		: undefined;
};

const tag = like('3.6.14-0', /^\w[\w.-]{0,127}(?:@sha256:[\da-f]{64})?$/);

/** In an object of Cluster API, its own rule judges the tag. */
const imageTag: Grammar = (site, minor) => (isInsideObject(rootOf(site.document)) ? undefined : tag(site, minor));

/** Source: `validateHostPathVolumeSource`. A relative path passes there, but the kubelet has no base for it. */
const volumePath: Grammar = ({ text, path }) => {
	if (path.at(-1) === 'hostPath' && text.split('/').includes('..')) {
		return { message: t('The path of a volume must not contain "..".') };
	}
	return text.startsWith('/') ? undefined : { message: t('"{0}" is not an absolute path.', text), severity: 'warning' };
};

const variableName = like('HTTP_PROXY', /^[ -<>-~]+$/);
const objectName = like('my-settings', isSubdomain);
const objectKey = like('proxy.url', /^[\w.-]{1,253}$/);
const podField =
	/^(?:metadata\.(?:name|namespace|uid|(?:labels|annotations)\['.+'\])|spec\.(?:nodeName|host|serviceAccountName)|status\.(?:host|pod)IPs?)$/;

/** kubeadm copies volumes and variables into static pods, which the kubelet validates. Source: `ValidatePodSpec`. */
const podStrings: Readonly<Record<string, StringRule>> = {
	'extraVolumes.*.name': dnsLabel,
	'extraVolumes.*.hostPath': volumePath,
	'extraVolumes.*.mountPath': volumePath,
	'extraVolumes.*.pathType': oneOf(
		...['File', 'FileOrCreate', 'Directory', 'DirectoryOrCreate', 'Socket', 'CharDevice', 'BlockDevice'],
	),
	'extraEnvs.*.name': variableName,
	'extraEnvs.*.value': freeText,
	'fieldRef.apiVersion': oneOf('v1'),
	'fieldRef.fieldPath': like('status.hostIP', podField),
	'resourceFieldRef.containerName': freeText,
	'resourceFieldRef.resource': like(
		'limits.cpu',
		/^(?:limits|requests)\.(?:cpu|memory|ephemeral-storage|hugepages-.+)$/,
	),
	'configMapKeyRef.name': objectName,
	'configMapKeyRef.key': objectKey,
	'secretKeyRef.name': objectName,
	'secretKeyRef.key': objectKey,
	'fileKeyRef.volumeName': dnsLabel,
	'fileKeyRef.path': freeText,
	'fileKeyRef.key': variableName,
};

/** The flag of an argument selects the grammar of its value. */
function argumentStrings(list: string, check: StringRule): Record<string, StringRule> {
	const name = 'config/argument-name-malformed';
	return { [`${list}.(key)`]: name, [`${list}.*.name`]: name, [`${list}.*`]: check, [`${list}.*.value`]: check };
}

/** Source: `validation.go` of kubeadm, and its phases. */
export const kubeadmStrings: Readonly<Record<string, StringRule>> = {
	...podStrings,
	...taintStrings('taints'),
	...argumentStrings('extraArgs', 'config/flag-value-invalid'),
	...argumentStrings('kubeletExtraArgs', 'config/flag-value-invalid'),
	...argumentStrings('local.extraArgs', 'config/etcd-value-invalid'),
	advertiseAddress: 'config/advertise-address-invalid',
	'apiEndpoints.(key)': freeText,
	'apiEndpoints.*.advertiseAddress': asWarning(ipAddress),
	apiServerEndpoint: 'config/discovery-invalid',
	'bootstrapTokens.*.description': freeText,
	'bootstrapTokens.*.groups.*': 'config/bootstrap-token-invalid',
	'bootstrapTokens.*.usages.*': 'config/bootstrap-token-invalid',
	'caCertHashes.*': 'config/discovery-invalid',
	caCertPath: 'config/path-not-absolute',
	caFile: 'config/path-not-absolute',
	certFile: 'config/path-not-absolute',
	certificateKey: 'config/certificate-key-invalid',
	certificatesDir: 'config/path-not-absolute',
	'certSANs.*': 'config/certificate-name-invalid',
	clusterName: freeText,
	controlPlaneEndpoint: 'config/control-plane-endpoint-invalid',
	criSocket: 'config/cri-socket-invalid',
	dataDir: 'config/path-not-absolute',
	'dns.type': oneOf('CoreDNS', 'kube-dns'),
	dnsDomain: 'config/dns-domain-invalid',
	encryptionAlgorithm: 'config/encryption-algorithm-invalid',
	'endpoints.*': 'config/etcd-endpoint-invalid',
	'featureGates.(key)': 'config/feature-gate-unknown',
	'httpEndpoints.*': 'config/etcd-endpoint-invalid',
	'ignorePreflightErrors.*': preflightCheck,
	imagePullPolicy: 'config/pull-policy-invalid',
	imageRepository: 'config/image-repository-invalid',
	imageTag,
	keyFile: 'config/path-not-absolute',
	kubeConfigPath: 'config/discovery-invalid',
	kubernetesVersion: 'config/kubernetes-version-invalid',
	'nodeRegistration.name': 'config/node-name-invalid',
	'patches.directory': 'config/path-not-absolute',
	'peerCertSANs.*': 'config/certificate-name-invalid',
	podSubnet: 'config/pod-subnet-invalid',
	'serverCertSANs.*': 'config/certificate-name-invalid',
	serviceSubnet: 'config/service-subnet-invalid',
	'skipPhases.*': phase,
	tlsBootstrapToken: 'config/bootstrap-token-invalid',
	token: 'config/bootstrap-token-invalid',
	'unmountFlags.*': 'config/unmount-flag-invalid',
};
