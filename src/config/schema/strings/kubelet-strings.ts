import { parseAddress } from '../../../base/formats/ip.ts';
import { isImageRepository, isSubdomain } from '../../../base/formats/names.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { rootOf, textAt, type Site } from '../../analysis/config-tree.ts';
import { keyAlgorithms } from '../kubernetes-versions.ts';
import { componentStrings, contentType, dualStackSubnets, ipAddress, taintStrings } from './common-grammars.ts';
import { asWarning, flagType, freeText, like, oneOf, type Grammar, type StringRule } from './grammar.ts';

const byFlag = 'config/flag-value-invalid';

function isDomain(text: string): boolean {
	return isSubdomain(text.toLowerCase().replace(/\.$/, ''));
}

/** Absolute, in ASCII, and without `.`, `..` or an empty name. The kubelet also runs on Windows. */
function isCleanPath(text: string): boolean {
	const [root = '', ...names] = text.split(/[\\/]/);
	return /^[ -~]+$/.test(text) && /^(?:[a-z]:)?$/i.test(root) && !names.some(name => /^\.{0,2}$/.test(name));
}

/** Only sysctls of a namespace. Source: `GetNamespace` of k8s.io/component-helpers. */
const sysctl =
	/^(?:kernel[./](?:domainname|sem|shm(?:all|max|mni|_rmid_forced)?|msg(?:max|mnb|mni)?)\*?|(?:net|user|fs[./]mqueue)[./](?=.)[a-z\d_./-]*\*?)$/;

function isTracingEndpoint(text: string): boolean {
	const url = parseUrl(text.includes('//') ? text : `dns://${text}`);
	return ['dns', 'unix', 'unix-abstract'].includes(url?.scheme ?? '');
}

/** The kubelet reads the options only if it has a policy. */
function hasTopologyPolicy({ document }: Site): boolean {
	return (textAt(rootOf(document), 'topologyManagerPolicy') ?? 'none') !== 'none';
}

const topologyOptions: ReadonlyMap<string, Grammar> = new Map([
	['prefer-closest-numa-nodes', flagType('bool')],
	['max-allowable-numa-nodes', flagType('int')],
	['numa-allocation-strategy', oneOf('none', 'most-allocated', 'least-allocated')],
	['numa-score-weights', like('cpu=2,memory=1', /=/)],
]);

const topologyOption: Grammar = (site, minor) => topologyOptions.get(String(site.path.at(-1)))?.(site, minor);

/** Source: `ValidateKubeletConfiguration`, and the code that reads the fields after it. */
export const kubeletStrings: Readonly<Record<string, StringRule>> = {
	...componentStrings,
	...taintStrings('registerWithTaints'),
	...Object.fromEntries(
		[
			'evictionHard',
			'evictionSoft',
			'evictionSoftGracePeriod',
			'evictionMinimumReclaim',
			'kubeReserved',
			'systemReserved',
		]
			.flatMap(map => [`${map}.(key)`, `${map}.*`])
			.map(pattern => [pattern, byFlag]),
	),
	address: ipAddress,
	'allowedUnsafeSysctls.*': like('net.core.somaxconn', sysctl),
	'authorization.mode': byFlag,
	cgroupDriver: byFlag,
	clientCertificateKeyAlgorithm: oneOf(...keyAlgorithms),
	// The kubelet skips an entry that is not an address.
	'clusterDNS.*': asWarning(ipAddress),
	clusterDomain: asWarning(like('cluster.local', isDomain)),
	configMapAndSecretChangeDetectionStrategy: 'config/component-config-invalid',
	containerLogMaxSize: 'config/component-config-invalid',
	containerRuntimeEndpoint: 'config/cri-socket-invalid',
	contentType: asWarning(contentType),
	cpuManagerPolicy: byFlag,
	'cpuManagerPolicyOptions.(key)': oneOf(
		...['full-pcpus-only', 'distribute-cpus-across-numa', 'align-by-socket', 'distribute-cpus-across-cores'],
		...['strict-cpu-reservation', 'prefer-align-cpus-by-uncorecache'],
	),
	'cpuManagerPolicyOptions.*': flagType('bool'),
	'defaultPodSysctls.(key)': like('net.core.somaxconn', text => sysctl.test(text) && !text.endsWith('*')),
	'defaultPodSysctls.*': freeText,
	'enforceNodeAllocatable.*': byFlag,
	hairpinMode: byFlag,
	// The kubelet runs without its health endpoint.
	healthzBindAddress: asWarning(
		like(
			'127.0.0.1',
			text => parseAddress(text) !== undefined || isDomain(text),
			text => text.replace(/:\d+$/, ''),
		),
	),
	imagePullCredentialsVerificationPolicy: oneOf(
		...['NeverVerify', 'NeverVerifyPreloadedImages', 'NeverVerifyAllowlistedImages', 'AlwaysVerify'],
	),
	imageServiceEndpoint: 'config/cri-socket-invalid',
	memoryManagerPolicy: byFlag,
	memoryReservationPolicy: oneOf('None', 'TieredReservation', 'Soft', 'Hard'),
	podCIDR: asWarning(dualStackSubnets),
	podLogsDir: like('/var/log/pods', isCleanPath, text => text.replace(/\/$/, '')),
	'preloadedImagesVerificationAllowlist.*': like('registry.example.com/team/*', text =>
		isImageRepository(text.replace(/\/\*$/, '')),
	),
	'qosReserved.(key)': oneOf('memory'),
	'qosReserved.*': like('50%', /^(?:\d\d?|100)%$/),
	'reservedMemory.*.limits.(key)': like('memory', /^(?:memory$|hugepages-)/),
	reservedSystemCPUs: like('0-3,8', /^\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*$/, text => text.replaceAll(' ', '')),
	serverCertificateKeyAlgorithm: oneOf(...keyAlgorithms),
	staticPodURL: asWarning(like('https://example.com/pods.yaml', /^https?:\/\/\S+$/i)),
	swapBehavior: 'config/component-config-invalid',
	'tlsCipherSuites.*': byFlag,
	tlsMinVersion: byFlag,
	topologyManagerPolicy: byFlag,
	'topologyManagerPolicyOptions.(key)': asWarning(oneOf(...topologyOptions.keys()), hasTopologyPolicy),
	'topologyManagerPolicyOptions.*': asWarning(topologyOption, hasTopologyPolicy),
	topologyManagerScope: byFlag,
	'tracing.endpoint': like('localhost:4317', isTracingEndpoint, text => text.replace(/^https?:\/\//, '')),
	// Paths can be relative to the file.
	...{ clientCAFile: freeText, resolvConf: freeText, staticPodPath: freeText, volumePluginDir: freeText },
	...{ tlsCertFile: freeText, tlsPrivateKeyFile: freeText },
	// The names of cgroups depend on the driver.
	...{ cgroupRoot: freeText, kubeletCgroups: freeText, systemCgroups: freeText },
	...{ kubeReservedCgroup: freeText, systemReservedCgroup: freeText },
	providerID: freeText,
	'staticPodURLHeader.(key)': freeText,
	'staticPodURLHeader.*.*': freeText,
};
