import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { isSecretName, isSecretPath, lineCleaner, withoutSecretsIn } from '../../../src/base/secrets.ts';

describe('Removing secrets from a text', () => {
	for (const part of [
		'a',
		'eyJa-',
		'eyJ.',
		'token',
		'a-',
		'://',
		'password= ',
		'a:',
		'token\\',
		'token: |\n ',
		'--token ',
		'certificate key:',
	]) {
		it(`finds one after many repetitions of "${part}"`, () => {
			assert.doesNotMatch(withoutSecretsIn(`${part.repeat(100_000 / part.length)}@ token=CANARY`), /CANARY/);
		});
	}

	it('also finds secrets in joined words', () => {
		const text = 'x-my-password: CANARY1, ABC_TOKEN=CANARY2 1http://u:CANARY3@h my-client-secret="CANARY4"';
		assert.doesNotMatch(withoutSecretsIn(text), /CANARY/);
	});

	const key = 'c0ffee'.repeat(10) + 'c0ff';
	/** `#` stands for the secret. */
	const forms: readonly (readonly [text: string, secret?: string])[] = [
		['err="token=\\"#\\" refused" next=1', 'a CANARY'],
		['{"msg":"{\\"password\\":\\"#\\",\\"user\\":\\"a\\"}"}', 'a\\\\\\"CANARY'],
		["password: '#' # why", "it''s CANARY"],
		['cannot join with K10abab::# now', 'server:CANARY'],
		['open root:#@tcp(db:3306)/k3s', 'p@ss/CANARY'],
		['HTTPS_PROXY=bob:#@proxy'],
		['via bob:#@[fd00::1]:3128'],
		['ETCDCTL_USER=# etcdctl', 'root:CANARY'],
		['curl -u root:# https://a'],
		['    client-key-data: #'],
		['GET /a?X-Amz-Signature=#&limit=60'],
		['GET /a?limit=1&sig=#'],
		['{"Authorization":["#"]}', 'Basic CANARY'],
		['Proxy-Authorization: Basic #'],
		['{"auths":{"r":{"auth":"#"}}}', 'CANARYCANARY=='],
		['SECRET_KEY_BASE=# DB_PASS=# X=1', 'a;CANARY,b&c'],
		['auth_token=#'],
		['--password # --name a', 'lowercase'],
		['kubeadm join --token \\\n  # --v=2'],
		['- --token\n- #\n- --v=2'],
		['["--token","#"]'],
		['joined with abcdef.#.', '0123456789abcdef'],
		['[upload-certs] Using certificate key:\n#\n[mark-control-plane] next', key],
		['Dec 20 10:00:00 a init[1]: Using certificate key:\r\nDec 20 10:00:00 a init[1]: #', key],
		['- name: DB_PASSWORD\n  value: #\n- name: A\n  value: b'],
		['{"name":"Authorization","value":"#"}', 'Basic CANARY'],
		['EnvVar{Name:API_TOKEN,Value:#,ValueFrom:nil,}'],
		['a:\n  password: #\n  user: b', 'two CANARY'],
		['a:\n  password: |\n    #\n  user: b', 'CANARY\n\n    CANARY'],
		['Password:\n#\nnext line'],
		['tls.key: #', 'LS0tLS1CRUdJTiBCANARY=='],
		['  auth = "#"', 'CANARYCANARY=='],
		['.dockerconfigjson: #', 'eyJhdXRocyI6eyJyIjp7CANARY19fQ=='],
		['crictl pull --creds robot$ci:# image'],
		['skopeo copy --src-creds=bob:# a b'],
		['curl -uroot:# --proxy-user bob:# https://a'],
		['etcdctl user add bob:#'],
		['docker login -u bob -p # registry.example'],
		['podman login registry.example -u bob -p #', "'a CANARY'"],
		['sshpass -p # ssh -p 22 cp1'],
		['Cookie: #\nHost: a', 'theme=dark; session=CANARY'],
		['GET /?scope=%2Fa&token%3D# 200'],
		['{"url":"/a?token\\u003d#"}'],
		['\u001b[36mpassword\u001b[0m=# user=a'],
	];
	for (const [form, secret = 'CANARY'] of forms) {
		it(`removes only the secret from ${JSON.stringify(form)}`, () => {
			const filled = (value: string) => form.replaceAll(/#(?! why)/g, () => value);
			assert.equal(withoutSecretsIn(filled(secret)), filled('(removed)'));
			assert.equal(withoutSecretsIn(filled('(removed)')), filled('(removed)'));
		});
	}

	it('removes any quoted value at any depth of escaping, and leaves valid JSON', async () => {
		const names = fc.constantFrom('password', 'clientSecret', 'X-Api-Key', 'client-key-data', 'ETCDCTL_USER');
		const nested = (value: object, depth: number): string =>
			JSON.stringify(depth === 0 ? value : { msg: nested(value, depth - 1) });
		await fc.assert(
			fc.property(names, fc.string(), fc.nat(2), (name, secret, depth) => {
				const text = (value: string) => nested({ [name]: value, next: 'kept' }, depth);
				assert.equal(withoutSecretsIn(text(`x${secret}`)), text('(removed)'));
			}),
			{ seed: 20, numRuns: 500 },
		);
	});

	it('keeps what a diagnosis needs', () => {
		for (const text of [
			'getting credentials: exec: executable aws not found',
			'x509: invalid signature: parent certificate cannot sign',
			'User "oidc:alice@example.com" cannot list pods',
			'registry:5000/etcd:3.6.4-0@sha256:1234abcd',
			'event node01.17a3b2c4d5e6f7a8',
			'--use-service-account-credentials=true --token-auth-file=/a --auth-token=simple',
			'  secret:\n    secretName: tls\n  discovery:\n    timeout: 5m',
			'{"secret":{"secretName":"tls"}}',
			'error downloading the secret: Secret "kubeadm-certs" was not found',
			'failed to get Secret: secrets "a-kubeconfig" not found',
			'failed to fetch token: Post "https://10.0.0.1:6443/api": context deadline exceeded',
			'error creating token: failed to connect',
			'kubeadm join --token <token> --certificate-key $KEY',
		]) {
			assert.equal(withoutSecretsIn(text), text);
		}
	});

	it('takes only the beginning of an error for the next link of an error', () => {
		for (const text of ['read the Secret: CANARY', 'token: failedCANARY', '  password: unable to CANARY']) {
			assert.doesNotMatch(withoutSecretsIn(text), /CANARY/);
		}
	});

	it('follows a secret over the lines of a stream', () => {
		const lines = ['Using certificate key:', key, 'a -----BEGIN KEY-----', 'CANARY', '-----END KEY-----', 'b'];
		const cleaned = ['Using certificate key:', '(removed)', 'a (removed)', '(removed)', '(removed)', 'b'];
		assert.deepEqual(lines.map(lineCleaner()), cleaned);
	});

	it('uses the same names for texts as for flags, variables and fields', () => {
		for (const name of [
			'Authorization',
			'client-key-data',
			'ETCDCTL_USER',
			'ETCD_S3_ACCESS_KEY',
			'privateKey',
			'GCP_CREDENTIALS_JSON',
		]) {
			assert.ok(isSecretName(name), name);
			assert.equal(withoutSecretsIn(`${name}=CANARY`), `${name}=(removed)`);
			assert.ok(isSecretPath(`/app/${name}/1`), name);
		}
		for (const name of ['secretName', 'DB_PASSWORD_FILE', 'authorization-mode', 'tls-private-key-file', 'bypass']) {
			assert.ok(!isSecretName(name), name);
			assert.equal(withoutSecretsIn(`${name}=a`), `${name}=a`);
		}
	});
});
