/**
 * Kubeconfigs and environments. `reaches` is the server and identity for kubectl, or `fails`. `quorum` is set only where
 * Quorum differs on purpose; docs/compatibility.md lists these. `says` matches what Quorum prints, and `rows` is the sidebar.
 */
import { hosts } from './stage.ts';

const [a, b] = ['https://127.0.0.1:6443', 'https://127.0.0.1:6444'];
const plain = 'http://127.0.0.1:8001';
const ca = 'certificate-authority: $PKI/ca.crt';
const item = (kind, name, fields) => `- name: ${name}\n  ${kind}:\n    ${fields.replaceAll('\n', '\n    ')}\n`;
const clusters = (server = a, fields = ca) => `clusters:\n${item('cluster', 'c', `server: ${server}\n${fields}`)}`;
const contexts = (name = 'x') => `contexts:\n${item('context', name, 'cluster: c\nuser: u')}`;
const users = (fields = 'token: one') => `users:\n${item('user', 'u', fields)}`;
const head = (current = 'x') => `apiVersion: v1\nkind: Config\ncurrent-context: ${current}\n`;
const whole = (user?, server?, fields?) => head() + clusters(server, fields) + contexts() + users(user);
const second = (name = 'w') => head(name) + clusters(b) + contexts(name) + users('token: two');

const file = (config, reaches, more = {}) => ({ reaches, ...more, files: { config, ...more.files } });
const user = (fields, reaches, more?) => file(whole(fields), reaches, more);
const cluster = (server, fields, reaches, more?) => file(whole(undefined, server, fields), reaches, more);
const refused = (config, says, more = {}) => file(config, 'fails', { says, ...more });
const two = (first, other, reaches, more = {}) => ({
	files: { first, other, ...more.besides },
	env: { KUBECONFIG: '$DIR/first:$DIR/other' },
	reaches,
	...more,
});
const listed = (KUBECONFIG, reaches, more = {}) =>
	file(whole(), reaches, { files: { '.kube/config': second(), empty: '' }, ...more, env: { KUBECONFIG, ...more.env } });
const inPod = { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: '6444' };

const merging = {
	'the same names in two files': two(whole(), second(), 'A one', { rows: ['*x: A one', 'w: A one'] }),
	'a context of the second file with names of the first': two(whole(), second(), 'A one', {
		args: '--context w',
		says: /Cluster "c" differs between \S+first and \S+other[^]*User "u" differs between \S+first and \S+other/,
	}),
	'the same context in two files': two(
		whole(),
		`${head()}${clusters(b)}contexts:\n${item('context', 'x', 'cluster: c\nuser: u\nnamespace: b')}${users('token: two')}`,
		'A one',
		{
			says: /Context "x" differs between/,
			rows: ['*x: A one', 'x: B two'],
		},
	),
	'equal items in two files': two(whole(), whole(), 'A one', { says: /^$/ }),
	'the user in the second file': two(head() + clusters() + contexts(), users(), 'A one', { rows: ['*x: A one'] }),
	'the context alone in its file': two(clusters(b) + users(), head() + contexts(), 'B one', { rows: ['*x: B one'] }),
	'only the current context in the first file': two(head('w'), second().replace(head('w'), head('z')), 'B two', {
		rows: ['*w: B two'],
	}),
	'an empty current context in the first file': two(head('""'), second(), 'B two'),
	'fields of a user in two files': two(whole(), users('token: two\nas: admin'), 'A one'),
	'paths relative to each file': {
		files: {
			'a/config': head() + clusters(a, 'certificate-authority: ../../pki/ca.crt') + contexts(),
			'b/c/config': users('tokenFile: token'),
			'a/token': 'wrong',
			'b/c/token': 'of-b\n',
		},
		env: { KUBECONFIG: 'a/config:b/c/config' },
		reaches: 'A of-b',
	},
	'an invalid first file': two('clusters: [', second(), 'fails', {
		says: /first: Invalid YAML in line 1/,
		rows: ['*w: B two'],
	}),
	'an invalid last file': two(whole(), 'clusters: [', 'fails', { says: /other: Invalid YAML/, rows: ['*x: A one'] }),
	'an invalid file that may define the user': two(head() + clusters() + contexts(), 'users: [', 'fails', {
		says: /other: Invalid YAML/,
	}),
	'missing, empty and repeated files': listed(':missing::empty:/dev/null:config:./config:', 'A one'),
	'a directory in the list': listed('.kube:config', 'fails', { says: /not a regular file/ }),
	'no KUBECONFIG': listed(undefined, 'B two'),
	'an empty KUBECONFIG': listed('', 'B two'),
	'a tilde in KUBECONFIG': listed('~/.kube/config:config', 'A one', { says: /does not expand ~/ }),
	'a context behind a tilde': listed('~/.kube/config:config', 'fails', {
		args: '--context w',
		says: /does not expand ~[^]*"w" not found/,
	}),
	'only a tilde in KUBECONFIG': listed('~/.kube/config', 'default anonymous', {
		quorum: 'fails',
		says: /does not expand ~[^]*No kubeconfig found/,
	}),
	'--kubeconfig besides KUBECONFIG': listed('config', 'B two', { args: '--kubeconfig .kube/config' }),
	'--kubeconfig without the context': listed('config', 'fails', {
		args: '--kubeconfig .kube/config --context x',
		says: /"x" not found/,
	}),
	'--kubeconfig that is missing': listed('config', 'fails', { args: '--kubeconfig missing', says: /ENOENT/ }),
	'--kubeconfig from a pipe': listed('config', 'B two', { args: '--kubeconfig <(cat .kube/config)' }),
	'empty flags': listed('config', 'A one', { args: '--kubeconfig= --context=' }),
	'a pod without a kubeconfig': listed('missing', 'B of-pod', { env: inPod }),
	'a pod with a kubeconfig': listed('config', 'A one', { env: inPod }),
	'a list without files': listed(':', 'default anonymous', { quorum: 'fails', says: /No kubeconfig found/ }),
	'no current context': file(whole().replace(head(), ''), 'default anonymous', {
		quorum: 'fails',
		says: /no current context/,
	}),
	'an unknown current context': refused(whole().replace(head(), head('z')), /"z" not found/),
};

const long = 'arn:aws:eks:eu-west-1:111122223333:cluster/platform production';
const json = {
	'current-context': 'x',
	clusters: [{ name: 'c', cluster: { server: a, 'certificate-authority-data': '$DATA(ca.crt)' } }],
	contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
	users: [{ name: 'u', user: { token: 'one' } }],
};
const utf16 = fill => Buffer.from(`\ufeff${fill(whole())}`, 'utf16le');
const syntax = {
	JSON: file(JSON.stringify(json, undefined, '\t'), 'A one'),
	'CRLF and a byte order mark': file(`\ufeff${whole().replaceAll('\n', '\r\n')}`, 'A one'),
	'UTF-16LE': file(utf16, 'A one'),
	'UTF-16BE': file(fill => utf16(fill).swap16(), 'A one'),
	'folded names': file(head(`>-\n  ${long.replace(' ', '\n  ')}`) + clusters() + contexts(long) + users(), 'A one'),
	'dashes on their own lines': file(whole().replaceAll('- name', '-\n  name'), 'A one'),
	'anchors and merge keys': file(
		`${head()}${clusters()}${contexts()}users:\n- name: base\n  user: &base {token: one, as: a}\n- name: u\n  user:\n    as: b\n    <<: *base\n    as-uid: "1"\n`,
		'A one uid=1 user=a',
	),
	'a key twice': user('token: old\ntoken: one', 'A one'),
	'a section twice': file(whole() + users('token: two'), 'A two'),
	'null values and unknown fields': file(
		`${whole('token: one\nexec: null\nas-groups: null\nusername: ""\nunknown: 1')}preferences:\nextensions: null\n`,
		'A one',
	),
	'null sections': two('clusters: null\ncontexts:\nusers: []\n', second(), 'B two'),
	'two documents': file(`---\n${whole()}---\n${second()}`, 'A one'),
	'a user without a name': file(whole().replace('user: u', 'user: ""').replace('name: u', 'name: ""'), 'A one'),
	'a name twice': refused(whole() + item('user', 'u', 'token: two'), /"u" occurs twice in users/),
	'an unused name twice': refused(whole() + item('user', 'v', 'token: two').repeat(2), /"v" occurs twice in users/),
	'two contexts without a name': refused(
		head() + clusters() + users() + contexts() + item('context', '""', 'cluster: c').repeat(2),
		/"" occurs twice in contexts/,
	),
	'a name twice in the last file': two(whole(), clusters() + item('cluster', 'c', `server: ${b}`), 'fails', {
		says: /other: the name "c" occurs twice in clusters/,
	}),
	'another kind': refused(whole().replace('kind: Config', 'kind: Pod'), /not a kubeconfig/),
	'a number for a text': user('token: 0123', 'fails', { quorum: 'A 0123' }),
};

const pair = (cert, key = cert) => `client-certificate: $PKI/${cert}.crt\nclient-key: $PKI/${key}.key`;
const stored = token => ({ files: { token } });
const idToken = `e30.${Buffer.from('{"exp":99999999999}').toString('base64url')}.a`;
const credentials = {
	'token and tokenFile': user('token: one\ntokenFile: token', 'A stored', stored(' stored\n')),
	'token and a missing tokenFile': user('token: one\ntokenFile: token', 'A one'),
	'token and an empty tokenFile': user('token: one\ntokenFile: token', 'A one', stored('\n')),
	'a missing tokenFile': refused(whole('tokenFile: token'), /ENOENT/),
	'a token with a line break': refused(whole('token: "a\\nb"'), /contains a line break/),
	'basic authentication': user('username: bob\npassword: "pä:ss"', 'A basic:bob:pä:ss'),
	'a password that looks like a time': user('username: bob\npassword: 12:30', 'A basic:bob:12:30'),
	'token and password': refused(whole('token: one\nusername: bob\npassword: a'), /both "token" and "username"/),
	'token and a password without a name': refused(whole('token: one\npassword: a'), /both "token" and "password"/),
	'token and password without TLS': refused(whole('token: one\nusername: bob', plain, ''), /both "token" and/),
	'token and password of an unused user': file(whole() + item('user', 'v', 'token: two\nusername: bob'), 'A one'),
	'tokenFile and username': refused(whole('tokenFile: token\nusername: bob'), /both "tokenFile" and/, stored('a')),
	'tokenFile and a password without a name': user('tokenFile: token\npassword: a', 'A stored', stored('stored')),
	'tokenFile and username without TLS': file(
		whole('tokenFile: token\nusername: bob', plain, ''),
		'plain anonymous',
		stored('a'),
	),
	'a login in the URL': cluster('https://bob:a%40b@127.0.0.1:6443', ca, 'A basic:bob:a@b'),
	'an OpenID Connect token': user(
		`auth-provider: {name: oidc, config: {client-id: a, idp-issuer-url: "${b}", id-token: ${idToken}}}`,
		`A ${idToken}`,
	),
	'an undefined user': file(head() + clusters() + contexts(), 'fails', {
		quorum: 'A anonymous',
		says: /"u", which is not defined/,
	}),
	impersonation: user(
		'token: one\nas: 张é\nas-uid: "7"\nas-groups: [ops, dev]\nas-user-extra: {a.io/(b): [c, d]}',
		'A one extra-a.io/(b)=c,d group=ops,dev uid=7 user=张é',
	),
	'groups without a user': refused(whole('token: one\nas-groups: [ops]'), /"as-groups" without "as"/),
	'certificate data and a token': user(
		'client-certificate-data: $DATA(client.crt)\nclient-key-data: $DATA(client.key)\ntoken: one',
		'A cert:alice one',
	),
	'certificate data and file': refused(
		whole(`${pair('client')}\nclient-certificate-data: $DATA(client.crt)`),
		/both "client-certificate-data" and "client-certificate"/,
	),
	'key data and file': refused(
		whole(`${pair('client')}\nclient-key-data: $DATA(client.key)`),
		/both "client-key-data" and "client-key"/,
	),
	'key data and file without a certificate': user(
		'client-key: missing\nclient-key-data: $DATA(client.key)\ntoken: one',
		'A one',
	),
	'a key without a certificate': user('client-key: missing\ntoken: one', 'A one'),
	'a certificate without a key': refused(whole('client-certificate: $PKI/client.crt'), /must be set together/),
	'certificate and key in one file': user(
		'client-certificate: $PKI/both.pem\nclient-key: $PKI/both.pem',
		'A cert:alice',
	),
	'a SEC 1 key with parameters': user(pair('client', 'sec1'), 'A cert:alice'),
	'a PKCS 1 key': user(pair('rsa'), 'A cert:rsa'),
	'an RSA key of 1024 bits': user(pair('rsa-1024'), 'A cert:rsa-1024'),
	'an Ed25519 key': user(pair('ed25519'), 'A cert:ed25519'),
	'an encrypted key': refused(whole(pair('client', 'locked')), /is encrypted/),
	'another key': refused(whole(pair('client', 'server')), /does not match/),
	'a key of another type': refused(whole(pair('client', 'rsa')), /does not match/),
};

const other = 'certificate-authority: $PKI/other/ca.crt';
const trusting = (env, reaches, more = {}) => cluster(a, '', reaches, { env, ...more });
const servers = {
	'a root CA': cluster(a, 'certificate-authority: $PKI/root.crt', 'A one'),
	'an intermediate CA': cluster(a, ca, 'A one'),
	'the server certificate as the CA': cluster(a, 'certificate-authority: $PKI/server.crt', 'A one'),
	'another CA with the same name': cluster(a, other, 'fails', {
		says: /not trusted/,
		env: { SSL_CERT_FILE: '$PKI/root.crt' },
	}),
	'an expired server certificate': cluster('https://127.0.0.1:6445', ca, 'fails', { says: /has expired/ }),
	'CA data and file': cluster(a, `${ca}\ncertificate-authority-data: $DATA(ca.crt)`, 'fails', {
		says: /both "certificate-authority-data" and "certificate-authority"/,
	}),
	'no CA': trusting({}, 'fails', { says: /not trusted/ }),
	'a CA of the system': cluster('https://127.0.0.1:6446', '', 'public one'),
	'SSL_CERT_DIR without that CA': cluster('https://127.0.0.1:6446', '', 'fails', {
		env: { SSL_CERT_DIR: '$PKI' },
		says: /not trusted/,
	}),
	SSL_CERT_FILE: trusting({ SSL_CERT_FILE: '$PKI/ca.crt' }, 'A one'),
	SSL_CERT_DIR: trusting({ SSL_CERT_DIR: '/missing:$PKI/other:$PKI', SSL_CERT_FILE: '/missing' }, 'A one'),
	'insecure-skip-tls-verify': cluster('https://127.0.0.1:6445', 'insecure-skip-tls-verify: yes', 'expired one'),
	'insecure-skip-tls-verify and a CA': cluster(a, `${other}\ninsecure-skip-tls-verify: true`, 'fails', {
		says: /sets both/,
	}),
	'insecure-skip-tls-verify and a CA without TLS': cluster(
		plain,
		`${ca}\ninsecure-skip-tls-verify: true`,
		'plain anonymous',
	),
	'an address that is not in the certificate': cluster('https://127.0.0.2:6443', ca, 'fails', {
		says: /not valid for/,
	}),
	'tls-server-name': cluster('https://127.0.0.2:6443', `${ca}\ntls-server-name: kubernetes`, 'A one'),
	'a wrong tls-server-name': cluster(a, `${ca}\ntls-server-name: wrong`, 'fails', { says: /not valid for/ }),
	'a server with a path': cluster(`${a}/k8s/clusters/c-1/?a=b`, ca, 'A/k8s/clusters/c-1 one'),
	'an IPv6 address': cluster(`https://[${hosts.v6}]:6443`, ca, 'A one'),
	'a server without a scheme': cluster('localhost:8001', ca, 'plain anonymous'),
	'a path without a scheme': cluster('localhost:8001/a', ca, 'fails', { says: /no valid server URL/ }),
	'a token over plain HTTP': cluster('http://127.0.0.1:8001', '', 'plain anonymous'),
	'a login in a plain URL': cluster('http://bob:a@127.0.0.1:8001', '', 'plain basic:bob:a', {
		quorum: 'plain anonymous',
	}),
};

const proxy = 'http://127.0.0.1:3128';
const named = 'https://api.corp.test:6443';
const through = (url, reaches, more?) => cluster(a, `${ca}\nproxy-url: ${url}`, reaches, more);
const exempt = (NO_PROXY, host, isExempt) =>
	cluster(`https://${host}:6443`, ca, isExempt ? 'A one' : 'A one via proxy', {
		env: { HTTPS_PROXY: proxy, NO_PROXY },
	});
const proxies = {
	'proxy-url with a login': through('http://me:p%40ss@127.0.0.1:3128', 'A one via proxy(me:p@ss)', {
		env: { NO_PROXY: '*' },
	}),
	'proxy-url with SOCKS': through('socks5://127.0.0.1:1080', 'A one via socks', { env: { HTTPS_PROXY: proxy } }),
	'proxy-url with the CA of the cluster': through('https://127.0.0.1:3129', 'A one via TLS proxy'),
	'proxy-url with an unknown CA': through('https://127.0.0.1:3130', 'fails', { says: /Cannot reach proxy/ }),
	'proxy-url with a CA of the system': through('https://127.0.0.1:3130', 'fails', {
		env: { SSL_CERT_FILE: '$PKI/other/ca.crt' },
		quorum: 'A one via company proxy',
	}),
	'proxy-url without verification': cluster(
		a,
		'insecure-skip-tls-verify: true\nproxy-url: https://127.0.0.1:3130',
		'A one via company proxy',
	),
	'an empty HTTPS_PROXY': cluster(named, ca, 'A one via proxy', {
		env: { HTTPS_PROXY: '', https_proxy: '127.0.0.1:3128' },
	}),
	'an empty NO_PROXY': cluster(named, ca, 'A one', {
		env: { HTTPS_PROXY: proxy, NO_PROXY: '', no_proxy: 'corp.test' },
	}),
	'HTTP_PROXY and ALL_PROXY for TLS': cluster(named, ca, 'A one', { env: { HTTP_PROXY: proxy, ALL_PROXY: proxy } }),
	...Object.fromEntries(
		[
			['', 'localhost', true],
			['', '127.corp.test', false],
			['*', hosts.v4, true],
			['a, CORP.test ', 'api.corp.test', true],
			['orp.test', 'api.corp.test', false],
			['.corp.test', 'corp.test', false],
			['*.corp.test', 'api.corp.test', true],
			['corp.test:443', 'corp.test', false],
			['192.0.2.7:6443', hosts.v4, true],
			['192.0.2.1/24', hosts.v4, true],
			['.7,192.0.2.*,192.0.2.0/', hosts.v4, false],
			['2001:DB8:0::7', `[${hosts.v6}]`, true],
		].map(row => [`NO_PROXY="${row[0]}" for ${row[1]}`, exempt(...row)]),
	),
};

const v1 = 'client.authentication.k8s.io/v1';
const exec = (fields = 'command: ./plugin', version = v1) =>
	`exec:\n  apiVersion: ${version}\n  interactiveMode: IfAvailable\n  ${fields.replaceAll('\n', '\n  ')}`;
/** A plugin whose `status` is this expression. */
const script = (status, version = v1) => `#!${process.execPath}
const { env, argv } = process, info = JSON.parse(env.KUBERNETES_EXEC_INFO), read = name => require('fs').readFileSync(name, 'utf8');
console.log(JSON.stringify({ apiVersion: '${version}', kind: 'ExecCredential', status: ${status} }));`;
const plugin = (fields, content, reaches, more = {}) =>
	user(fields, reaches, { ...more, files: { plugin: content, ...more.files } });
const constant = script("{ token: 'plugin' }");
const extension = 'extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: a, k: [1]}}]';
const plugins = {
	'a plugin next to the kubeconfig': {
		files: { 'a b/config': whole(exec('command: bin/plugin')), 'a b/bin/plugin': constant },
		env: { KUBECONFIG: 'a b/config' },
		reaches: 'A plugin',
	},
	'a plugin in PATH, with a PATH of its own': plugin(
		exec('command: plugin\nenv: [{name: PATH, value: $DIR/own}]'),
		constant,
		'A plugin',
		{
			env: { PATH: '$DIR:/usr/bin:/bin' },
			files: { 'own/plugin': script("{ token: 'wrong' }") },
		},
	),
	'a plugin in the current directory': plugin(exec('command: plugin\ninstallHint: Get it.'), constant, 'fails', {
		env: { PATH: '.:/usr/bin:/bin' },
		says: /not found in PATH.*Get it/,
	}),
	'arguments and variables of a plugin': plugin(
		exec(
			'command: ./plugin\nargs: [a b, "", $HOME, 2026-01-01, 1:30]\nenv: [{name: A, value: own}, {name: C, value: ""}]',
		),
		script("{ token: [...argv.slice(2), env.A, env.B, env.C, JSON.stringify(info.spec)].join('|') }"),
		'A a b||$HOME|2026-01-01|1:30|own|b||{"interactive":false}',
		{ env: { A: 'a', B: 'b', C: 'c' } },
	),
	provideClusterInfo: file(
		whole(
			exec('command: ./plugin\nprovideClusterInfo: true'),
			a,
			`${ca}\ninsecure-skip-tls-verify: false\ndisable-compression: true\n${extension}`,
		),
		'A certificate-authority-data,config,disable-compression,server {"audience":"a","k":[1]}',
		{
			files: {
				plugin: script(
					"{ token: Object.keys(info.spec.cluster).sort() + ' ' + JSON.stringify(info.spec.cluster.config) }",
				),
			},
		},
	),
	'a plugin with a certificate': plugin(
		exec(),
		script("{ clientCertificateData: read('$PKI/rsa.crt'), clientKeyData: read('$PKI/rsa.key') }"),
		'A cert:rsa',
	),
	'a plugin of v1beta1': plugin(
		`exec: {apiVersion: ${v1}beta1, command: ./plugin}`,
		script('{ token: info.apiVersion }', `${v1}beta1`),
		`A ${v1}beta1`,
	),
	'a plugin of v1alpha1': plugin(exec(undefined, `${v1}alpha1`), script("{ token: 'old' }", `${v1}alpha1`), 'fails', {
		quorum: 'A old',
	}),
	'a plugin without interactiveMode': plugin(`exec: {apiVersion: ${v1}, command: ./plugin}`, constant, 'fails', {
		quorum: 'A plugin',
	}),
	'a plugin that returns another version': plugin(exec(undefined, `${v1}beta1`), constant, 'fails', {
		says: /another apiVersion/,
	}),
	'a plugin that prints YAML': plugin(
		exec(),
		`#!/bin/sh\nprintf 'apiVersion: ${v1}\\nkind: ExecCredential\\nstatus: {token: yaml}'`,
		'A yaml',
	),
	'a plugin that fails': plugin(exec(), '#!/bin/sh\necho Log in. >&2; exit 3', 'fails', { says: /code 3: Log in/ }),
	'a plugin and an auth provider': plugin(`auth-provider: {name: oidc}\n${exec()}`, constant, 'fails', {
		says: /both "exec" and "auth-provider"/,
	}),
	'a plugin and a token': plugin(`token: one\n${exec()}`, constant, 'A one'),
	'a plugin and a certificate': plugin(`${pair('client')}\n${exec()}`, constant, 'A cert:alice'),
};

export const cases = { ...merging, ...syntax, ...credentials, ...servers, ...proxies, ...plugins };
