import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { explainError, explainLog } from '../../../src/logs/explain.ts';
import { failures } from '../../../src/logs/failures/index.ts';
import { nameFault } from '../../../src/logs/fault-names.ts';
import { digestLines } from '../../../src/logs/log-of.ts';
import { reasonsOf } from '../../../src/logs/log-reasons.ts';
import { pullRules } from '../../../src/logs/pull-reasons.ts';
import { matchMessage } from '../../../src/logs/reason.ts';
import { allRules, isExplaining } from '../../../src/logs/rules/lookup.ts';
import { unknownInstallation } from '../../../src/procedures/installation.ts';

const folder = join(import.meta.dirname, '../../fixtures/log-rules');
const examples = readdirSync(folder)
	.flatMap(name =>
		readFileSync(join(folder, name), 'utf8')
			.trim()
			.split(/\n(?!\t)/),
	)
	.filter(text => !text.startsWith('#'))
	.map(text => {
		const [, id = '', program = '', messages = ''] = /^(\S+) (\S+): (.*)$/s.exec(text) ?? [];
		return { id, program, lines: messages.split('\n\t') };
	});

describe('The rules for logs', () => {
	it('have an example for each ID', () => {
		const idsOf = (all: readonly { readonly id: string }[]) => [...new Set(all.map(({ id }) => id))].sort();
		assert.deepEqual(idsOf(allRules.filter(isExplaining)), idsOf(examples));
	});

	it('have a name for each fault', () => {
		const unnamed = [...allRules.filter(isExplaining), ...failures].filter(each => nameFault(each) === undefined);
		assert.deepEqual(
			unnamed.map(({ id }) => id),
			[],
		);
	});

	it('have one whole explanation for each ID', () => {
		for (const [id, rules] of Map.groupBy(allRules, rule => rule.id)) {
			const meanings = new Set(rules.flatMap(({ because, remedy }) => [because, remedy]));
			assert.equal(meanings.size, id === undefined ? 1 : 2, id);
			assert.equal(meanings.has(undefined), id === undefined, id);
		}
	});

	for (const { id, program, lines } of examples) {
		it(`${id} explains: ${lines[0]?.slice(0, 60)}`, () => {
			const reason = matchMessage(lines[0] ?? '', { program, isMixed: program === 'kubeadm' }, lines)?.reason;
			assert.equal(reason?.id, id);
			assert.doesNotMatch(`${reason.because} ${reason.steps(unknownInstallation)[0]?.text}`, /\{\d\}| {2}|: $/);
		});
	}

	it('put the files that a host shows into the commands of their remedies', () => {
		const files = { configuration: '/etc/my file.yaml', certificate: '/pki/peer.crt' };
		const texts = examples.flatMap(({ program, lines }) => {
			const reason = matchMessage(lines[0] ?? '', { program, isMixed: program === 'kubeadm' }, lines)?.reason;
			return reason?.steps(unknownInstallation, files).map(({ text }) => text) ?? [];
		});
		assert.deepEqual(
			texts.filter(text => /(?:quorum lint|-text -in) FILE/.test(text)),
			[],
		);
		assert.ok(texts.some(text => text.includes("`quorum lint '/etc/my file.yaml'`")));
		assert.ok(texts.some(text => text.includes('`openssl x509 -noout -text -in /pki/peer.crt`')));
	});

	it('also explain their examples after a text was read and its secrets were removed', () => {
		const missed = examples.filter(({ id, program, lines }) => {
			const log = { ...digestLines(lines, `${program}.log`), program };
			return reasonsOf(log)[0]?.reason.id !== id;
		});
		// They need the time of the start.
		assert.deepEqual(
			missed.map(({ id }) => id),
			['etcd-stopped-after-start', 'etcd-unit-stopped'],
		);
	});

	it('give no advice about etcd for the full disk of another program', () => {
		const reason = explainError('write /var/log/audit.log: no space left on device', 'kube-apiserver');
		assert.equal(reason?.because, 'kube-apiserver cannot write /var/log/audit.log: the disk is full');
		assert.equal(explainError('panic: invalid page type', 'kube-scheduler'), undefined);
	});

	it('do not blame a sandbox image that differs only in its version, or in a run that does not fail', () => {
		const [warning = '', failure = ''] = examples.find(({ id }) => id === 'kubeadm-sandbox-registry')?.lines ?? [];
		const sameRegistry = warning.replace('mirror.example.com/k8s', 'registry.k8s.io');
		assert.equal(matchMessage(sameRegistry, { program: 'kubeadm' }, [sameRegistry, failure]), undefined);
		assert.equal(matchMessage(warning, { program: 'kubeadm' }), undefined);
	});

	it('take little time for long, repetitive lines', () => {
		const started = performance.now();
		for (const { lines } of examples) {
			matchMessage(`${lines[0]?.slice(0, 40)} `.repeat(5000), {});
		}
		assert.ok(performance.now() - started < 3000);
	});
});

describe('An error that no rule knows', () => {
	const api = 'Get "https://api.example.com:6443/api/v1/nodes":';
	for (const [text, id, layer, because] of [
		[
			`${api} dial tcp 10.0.0.1:6443: connect: connection refused`,
			'api-server/refused',
			'api-server',
			/cannot reach the API server at api\.example\.com:6443/,
		],
		['dial tcp 10.0.0.1:2379: i/o timeout', 'etcd/timeout', 'etcd', /cannot reach etcd at 10\.0\.0\.1:2379/],
		['dial tcp 10.0.0.1:10250: connect: no route to host', 'kubelet/no-route', 'kubelet', /the kubelet at/],
		[`${api} EOF`, 'api-server/closed', 'api-server', /: EOF$/],
		[
			`${api} dial tcp: lookup api.example.com on 10.0.0.2:53: read udp 10.0.0.1:4->10.0.0.2:53: i/o timeout`,
			'api-server/unknown-host',
			'host',
			/cannot resolve/,
		],
		[
			`${api} proxyconnect tcp: dial tcp 10.0.0.9:3128: connect: connection refused`,
			'api-server/proxy',
			'kubelet',
			/through a proxy/,
		],
		[
			`${api} x509: certificate has expired or is not yet valid: current time 2026-01-02T00:00:00Z is after 2026-01-01T00:00:00Z`,
			'api-server/expired',
			'setup',
			/has expired/,
		],
		[
			`${api} x509: certificate has expired or is not yet valid: current time 2020-01-02T00:00:00Z is before 2026-01-01T00:00:00Z`,
			'api-server/not-yet-valid',
			'host',
			/clock/,
		],
		[`${api} x509: certificate signed by unknown authority`, 'api-server/unknown-authority', 'setup', /does not trust/],
		[
			`${api} x509: certificate is valid for a, b, not api.example.com`,
			'api-server/wrong-name',
			'setup',
			/for a, b, but not for api\.example\.com$/,
		],
		[`${api} http: server gave HTTP response to HTTPS client`, 'api-server/wrong-scheme', 'kubelet', /TLS/],
		[
			'{Addr: "127.0.0.1:2379"}. Err: remote error: tls: unknown certificate authority',
			'etcd/client-rejected',
			'setup',
			/rejects the client certificate/,
		],
		['You must be logged in to the server (Unauthorized)', 'api-server/unauthorized', 'setup', /credentials/],
		['nodes is forbidden: User "a" cannot list resource "nodes"', 'api-server/forbidden', 'admission', /denies/],
		[
			'dial unix /run/containerd/containerd.sock: connect: no such file or directory',
			'runtime/not-found',
			'runtime',
			/runtime is not responding/,
		],
		['open /pki/ca.crt: no such file or directory', 'file/not-found', 'kubelet', /cannot read \/pki\/ca\.crt/],
		['failed to open key: open /pki/ca.key: permission denied', 'file/permission', 'kubelet', /permission denied/],
		['mkdir /var/lib/a: read-only file system', 'file/read-only', 'host', /read-only/],
		['read /var/lib/a: input/output error', 'file/io-error', 'host', /input\/output/],
		['accept4: too many open files', 'other/too-many-files', 'host', /too many open files/],
		['listen tcp 0.0.0.0:10250: bind: address already in use', 'kubelet/address-in-use', 'setup', /another process/],
		[
			'listen tcp 10.0.0.9:2380: bind: cannot assign requested address',
			'etcd-peer/no-address',
			'host',
			/does not have that address/,
		],
	] as const) {
		it(`is ${id}`, () => {
			const reason = explainError(text, 'kubelet');
			assert.deepEqual([reason?.id, reason?.layer], [id, layer]);
			assert.match(reason?.because ?? '', because);
		});
	}

	it('has no reason without a target', () => {
		assert.equal(explainError('sync failed: context deadline exceeded', 'kubelet'), undefined);
	});
});

describe('A failed pull', () => {
	const request = 'failed to do request: Head "https://r.example.com/v2/a/manifests/1":';
	const endings: Record<string, string> = {
		'no-space': 'write /var/lib/containerd/a: no space left on device',
		proxy: `${request} proxyconnect tcp: dial tcp 10.0.0.9:3128: i/o timeout`,
		'unknown-authority': `${request} x509: certificate signed by unknown authority`,
		'invalid-name': 'invalid reference format',
		'short-name': 'short-name "a:1" did not resolve to an alias and no unqualified-search registries are defined',
		'never-pull': 'Container image "r.example.com/a:1" is not present with pull policy of Never',
		expired: `${request} x509: certificate has expired or is not yet valid`,
		'not-yet-valid': `${request} x509: certificate has expired or is not yet valid: current time 2020-01-01T00:00:00Z is before 2026-01-01T00:00:00Z`,
		'client-certificate': `${request} remote error: tls: certificate required`,
		'wrong-name': `${request} x509: certificate is valid for ingress.local, not r.example.com`,
		refused: `${request} dial tcp 10.0.0.5:443: connect: connection refused`,
		timeout: 'failed to copy: context deadline exceeded',
		'not-scanned': 'current image without vulnerability scanning cannot be pulled due to configured policy',
		vulnerable: 'current image with 4 vulnerabilities cannot be pulled due to configured policy',
		'not-signed': '412 Precondition Failed - Server message: unknown: The image is not signed by cosign.',
		'node-policy': 'image pull failed for r.example.com/a:1 because the signature validation failed',
		'server-error': 'unexpected status code https://r.example.com/v2/a/manifests/1: 502 Bad Gateway',
		'denied-or-missing':
			'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope',
		'missing-layer': 'failed to copy: could not fetch content descriptor sha256:01 from remote: not found',
		'wrong-scheme': `${request} http: server gave HTTP response to HTTPS client`,
		'unknown-host': `${request} dial tcp: lookup r.example.com: no such host`,
		unreachable: 'failed to authorize: failed to fetch anonymous token: dial tcp 10.0.0.5:443: i/o timeout',
		policy: 'unexpected status from HEAD request to https://r.example.com/v2/a/manifests/1: 412 Precondition Failed',
		'rate-limit': 'unexpected status code https://r.example.com/v2/a/manifests/1: 429 Too Many Requests',
		'kubelet-limit': 'pull QPS exceeded',
		platform: 'no match for platform in manifest: not found',
		'no-credentials':
			'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials',
		'credentials-rejected': 'failed to authorize: failed to fetch oauth token: unexpected status: 401 Unauthorized',
		denied: 'unexpected status from HEAD request to https://r.example.com/v2/a/manifests/1: 401 Unauthorized',
		'old-format':
			'not implemented: media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.1',
		'web-page':
			'failed to unpack image on snapshotter overlayfs: unexpected media type text/html for sha256:01: not found',
		'wrong-digest':
			'failed commit on ref "layer-sha256:01": unexpected commit digest sha256:02, expected sha256:01: failed precondition',
		'not-found': 'r.example.com/a:1: not found',
	};
	for (const { id } of pullRules) {
		it(`is ${id}`, () => {
			const reason = explainError(
				`Back-off pulling image "r.example.com/a:1": ErrImagePull: ${endings[id]}`,
				'kubelet',
			);
			assert.deepEqual([reason?.id, reason?.layer], [`registry/${id}`, 'workloads']);
			assert.match(reason?.because ?? '', /^the image r\.example\.com\/a:1 cannot be pulled: /);
		});
	}

	it('of the sandbox image breaks the runtime', () => {
		assert.equal(
			explainError(`failed to get sandbox image "r.example.com/pause:3.9": ${endings['unreachable']}`, 'kubelet')
				?.layer,
			'runtime',
		);
	});
});

describe('The sentence for an error', () => {
	for (const [program, text, because, remedy] of [
		[
			'kubectl',
			'Unable to connect to the server: proxyconnect tcp: dial tcp 10.0.0.9:3128: connect: connection refused',
			/to the API server through a proxy, which fails: dial tcp 10\.0\.0\.9:3128/,
			/HTTPS_PROXY/,
		],
		[
			'kubectl',
			'Error from server (Forbidden): pods "a" is forbidden: no PriorityClass with name high was found',
			/does not admit the request: no PriorityClass/,
			/^(?!.*RBAC)/,
		],
		[
			'kubectl',
			'Unable to connect to the server: x509: certificate is valid for cp1, not lb',
			/not for lb$/,
			/phase certs apiserver /,
		],
		[
			'containerd',
			'failed to load plugin io.containerd.grpc.v1.cri: failed to create CRI service: new fsnotify watcher: too many open files',
			/^containerd has reached a limit of inotify$/,
			/max_user_instances/,
		],
	] as const) {
		it(`names the fault in: ${text}`, () => {
			const reason = explainError(text, program);
			assert.match(reason?.because ?? '', because);
			assert.match(reason?.steps(unknownInstallation)[0]?.text ?? '', remedy);
		});
	}

	it('blames a setting only if the program ended with it', () => {
		const reasonsAt = (level: string) =>
			explainLog(
				[`${level}0304 10:00:01.000101 1 run.go:72] authorization-mode "RBACK" is not a valid mode`],
				'kube-apiserver',
				'it',
			).reasons.map(({ because, flag }) => [because, flag]);
		assert.deepEqual(reasonsAt('F'), [
			['it does not accept the value "RBACK" of --authorization-mode', 'authorization-mode'],
		]);
		assert.deepEqual(reasonsAt('W'), []);
	});
});
