import assert from 'node:assert/strict';
import { lineCleaner, removed, withoutSecretsIn } from '../../../src/base/secrets.ts';
import { plant, secretKinds } from '../../support/secret-kinds.ts';

describe('A secret that a text names', () => {
	for (const [kind, forms] of Object.entries(secretKinds)) {
		it(`is removed, and nothing else: ${kind}`, () => {
			const expected = forms.map(([text]) => plant([text, removed]));
			assert.deepEqual(
				forms.map(form => withoutSecretsIn(plant(form))),
				expected,
			);
			assert.deepEqual(
				expected.map(text => withoutSecretsIn(text)),
				expected,
			);
		});
	}

	it('is removed if it has only letters', () => {
		for (const text of ['the password is §', 'requirepass §', 'redis-cli -a § ping', 'login with password § failed']) {
			assert.equal(withoutSecretsIn(plant([text, 'swordfish'])), plant([text, removed]));
		}
	});

	it('is removed from the lines below its name, also in a stream', () => {
		for (const form of [
			['<password>\n  §\n</password>'],
			['data:\n  a: §\n  b: §\n  c: §\nkind: Secret\nmetadata:\n  name: db', 'cHd6cTkh'],
			['stringData:\n  a: §\n  b: |\n    §\n    §\n    §\n  c: §\ntype: Opaque', 'dsn: zq9'],
		] as const) {
			const expected = plant([form[0], removed]);
			assert.equal(withoutSecretsIn(plant(form)), expected);
			assert.equal(plant(form).split('\n').map(lineCleaner()).join('\n'), expected);
		}
	});

	it('is removed from a command that is a list in YAML', () => {
		assert.equal(withoutSecretsIn('- redis-cli\n- -a\n- zq9\n- ping'), '- redis-cli\n- -a\n- (removed)\n- ping');
	});

	it('is removed from a Secret in YAML, and a ConfigMap keeps its values', () => {
		assert.equal(withoutSecretsIn('data:\n  a: zq9\nkind: Secret'), 'data:\n  a: (removed)\nkind: Secret');
		assert.equal(withoutSecretsIn('data:\n  a: zq9\nkind: ConfigMap'), 'data:\n  a: zq9\nkind: ConfigMap');
	});

	it('takes time in proportion to the length of a line @ci', function () {
		this.timeout(60_000);
		const starts = Object.values(secretKinds)
			.flat()
			.map(([text]) => text.slice(0, text.indexOf('§')));
		for (const part of [
			...starts,
			'password is is ',
			'data:map[a:',
			'--from-literal=a=',
			'/data/avalue:',
			'data:{a:',
			'<a ',
			'<a>',
			'a/',
			'redis-cli -a -',
		]) {
			const before = process.cpuUsage();
			withoutSecretsIn(`secret @ ${part.repeat(400_000 / part.length)}`);
			// About 50 ms. A quadratic pattern takes many seconds.
			assert.ok(process.cpuUsage(before).user < 1_000_000, part);
		}
	});
});

describe('The reason of an error', () => {
	it('stays, also beside the name of a secret', () => {
		const texts = [
			'unable to transform key "/registry/secrets/shop/web-secret": no matching prefix found; reinitializing...',
			'unable to transform key "/registry/secrets/shop/db-password": envelope decryption failed',
			'cannot decode /registry/secrets/shop/api-token: illegal base64 data',
			'failed to sync secret "shop/web-secret": quota exceeded',
			'read /var/run/secrets/token: is a directory',
			'invalid bearer token: token has expired',
			'failed to read password: EOF',
			'cannot get token: Unauthorized',
			'MountVolume.SetUp failed for volume "db-password" : secret "db" not found',
			`MountVolume.SetUp failed for volume "web-secret" : couldn't propagate object cache`,
			'cannot renew token: connection refused',
			"Access denied for user 'app'@'10.0.0.1' (using password: YES)",
			'password is required',
			'the password is too short',
			'The password is incorrect.',
			'token is expired',
			'token is not valid yet',
			'the token for service account web is invalid',
			'secret is missing the key tls.crt',
			'password authentication failed for user "app"',
			'AUTH failed: WRONGPASS invalid username-password pair',
			'secret "db-password" not found',
			'db-password   Opaque   1   5d',
			'Job reset-password failed 3 times',
			'unexpected token "}" in line 3',
			'the node is identified by its name',
			'proxy_pass http://web:8080;',
			'redis-cli -h db ping | grep -a PONG',
			'mysql -h db -p failed',
			'kubeadm join --token <token> --discovery-token-ca-cert-hash <hash>',
			'cannot patch ConfigMap web: {"data":{"mode":"fast"}}',
			'user oidc:alice@example.com is not allowed',
			'panic in go.etcd.io/etcd/server/v3@v3.6.4/etcdserver/server.go:12',
			'pulling library/web@sha256:1234abcd',
		];
		assert.deepEqual(
			texts.map(text => withoutSecretsIn(text)),
			texts,
		);
	});
});
