import assert from 'node:assert/strict';
import { matchMessage } from '../../../src/logs/reason.ts';

const remark =
	'OCI runtime create failed: unable to retrieve OCI runtime error (open /run/a/log.json: no such file or directory)';
const timeless = 'x509: certificate has expired or is not yet valid';

/** Written from the sources of these programs and from public reports. */
describe('The general tables explain', () => {
	for (const [program, text, expected] of [
		[
			'containerd',
			`${remark}: fork/exec /sbin/runc: permission denied: unknown`,
			{ id: 'file/not-executable', path: '/sbin/runc' },
		],
		[
			'kubelet',
			`${remark}: fork/exec /opt/runc: no such file or directory" pod="shop/web"`,
			{ layer: 'runtime', path: '/opt/runc' },
		],
		['containerd', `${remark}: runc did not terminate successfully: exit status 127`, { id: undefined }],
		[
			'containerd',
			'get version: exec: "apparmor_parser": executable file not found in $PATH',
			{ path: 'apparmor_parser' },
		],
		['kubelet', 'stat /a/first: file exists, then open /a/second: permission denied', { path: '/a/second' }],
		[
			'kubelet',
			'mkdir /var/lib/a: permission denied',
			{ because: 'kubelet cannot write /var/lib/a: permission denied' },
		],
		['kubelet', 'fork/exec /usr/bin/shim: resource temporarily unavailable', { id: 'file/no-process', layer: 'host' }],
		['etcd', 'failed to open database: cannot allocate memory', { id: 'other/no-memory', layer: 'host' }],
		[
			'kubelet',
			'endpoint "unix:///run/containerd/containerd.sock": context deadline exceeded',
			{ id: 'runtime/timeout' },
		],
		[
			'kubelet',
			'ListPodSandbox with filter from runtime service failed: context deadline exceeded',
			{ id: 'runtime/timeout' },
		],
		[
			'kube-scheduler',
			'Error retrieving lease lock: Unauthorized lock="kube-system/a"',
			{ id: 'api-server/unauthorized' },
		],
		['kube-scheduler', 'Error retrieving lease lock: context deadline exceeded lock="a"', { id: 'api-server/timeout' }],
		[
			'kube-scheduler',
			'failed to list *v1.DeviceClass: the server could not find the requested resource',
			{ id: 'api-server/api-missing' },
		],
		[
			'kube-controller-manager',
			'failed to list *v1.PartialObjectMetadata: the server could not find the requested resource',
			{ id: undefined },
		],
		[
			'kube-controller-manager',
			'failed to get apiserver /healthz status: an error on the server',
			{ id: 'api-server/not-ready', isSymptom: true },
		],
		['kube-apiserver', 'dial unix /run/kms.sock: connect: no such file or directory', { address: '/run/kms.sock' }],
		['kube-apiserver', 'loading OpenAPI spec failed: dial tcp 10.1.2.3:443: i/o timeout', { layer: 'admission' }],
		[
			'kube-apiserver',
			'invalid bearer token, service account token is not valid yet',
			{ id: 'other/clock', layer: 'host' },
		],
		[
			'kube-apiserver',
			`Unable to authenticate the request: ${timeless}: current time 2020-01-01T00:00:00Z is before 2026`,
			{ id: 'other/not-yet-valid' },
		],
		[
			'etcd',
			`prober detected unhealthy status: ${timeless}`,
			{ because: 'the clock of this member is wrong, or the certificate of etcd has expired' },
		],
		[
			'kubelet',
			'volume "a" pod "kube-apiserver-cp1" (UID: "1") : hostPath type check failed: /a.yaml is not a file',
			{ layer: 'setup' },
		],
	] as const) {
		it(`what ${program} retries: ${text.slice(-70)}`, () => {
			const reason = matchMessage(text, { program, goesOn: true })?.reason;
			assert.deepEqual(Object.fromEntries(Object.keys(expected).map(key => [key, reason?.[key]])), expected);
		});
	}

	for (const [text, expected] of [
		['error loading config file "/etc/a.conf": yaml: line 5: could not find expected key', { path: '/etc/a.conf' }],
		['error reading /pki/ca.crt: data does not contain any valid RSA or ECDSA certificates', { path: '/pki/ca.crt' }],
		['specified --service-cluster-ip-range is too large', { flag: 'service-cluster-ip-range' }],
		['--heartbeat-interval[1000ms] is too high', { flag: 'heartbeat-interval' }],
		["Cipher suite TLS_FOO not supported or doesn't exist", { value: 'TLS_FOO' }],
		['group version policy/v1beta1 that has not been registered', { value: 'policy/v1beta1' }],
		['error starting controllers: invalid CIDR address: 10.244.0.0', { value: '10.244.0.0' }],
		['creating profile: ScorePlugin "Foo" does not exist', { value: 'Foo' }],
		['strict decoding error: unknown field "profiles[0].plugin"', { value: 'profiles[0].plugin' }],
		['jwt[0].issuer.url: Invalid value: "http://a": URL scheme must be https', { id: 'setting-field-invalid' }],
		['leaseDuration must be greater than renewDeadline', { id: 'setting-field-invalid' }],
		['Deployment.apps "a" is invalid: spec.replicas: Invalid value: -1', { id: undefined }],
	] as const) {
		it(`the exit with: ${text.slice(-70)}`, () => {
			const reason = matchMessage(text, { program: 'kube-apiserver' })?.reason;
			assert.deepEqual(Object.fromEntries(Object.keys(expected).map(key => [key, reason?.[key]])), expected);
			assert.equal(matchMessage(text, { program: 'kube-apiserver', goesOn: true })?.reason.flag, undefined);
		});
	}
});
