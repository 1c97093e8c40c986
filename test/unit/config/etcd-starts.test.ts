import assert from 'node:assert/strict';
import { lint } from '../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { afterFix } from './after-fix.ts';
import { findings, lintText, options } from './lint-of.ts';

const checksOf = (text: string): string[] => findings(text).map(({ check }) => check);
const service = (image: string, rest: string): string => `services:\n  store:\n    image: ${image}\n    ${rest}\n`;
const variables = (...items: string[]): string => ['environment:', ...items].join('\n      - ETCD_');

describe('etcd in a Compose file', () => {
	for (const image of ['quay.io/coreos/etcd:${TAG}', '${REGISTRY}/etcd:$TAG', '${IMAGE:-quay.io/coreos/etcd}']) {
		it(`is checked with the image ${image}`, () => {
			const text = service(image, 'environment: [ETCD_QUOTA_BACKEND_BYTES=4GB]');
			assert.deepEqual(checksOf(text), ['config/etcd-value-invalid']);
		});
	}

	it('is checked if its image is a variable, unless the service is a client', () => {
		const check = (name: string): string[] =>
			checksOf(service('${ETCD_IMAGE}', variables(`${name}=http://store:2379`, 'QUOTA_BACKEND_BYTES=4GB')));
		assert.deepEqual(['ADVERTISE_CLIENT_URLS', 'ENDPOINTS'].map(check), [['config/etcd-value-invalid'], []]);
	});

	it('is checked if its command has a variable, but not the expression of a template', () => {
		const command = (name: string): string => service('etcd', `command: etcd --name ${name} --quota-backend-bytes 4GB`);
		assert.deepEqual(checksOf(command('${NAME}')), ['config/etcd-value-invalid']);
		assert.deepEqual(checksOf(command('{{ name }}')), []);
	});

	it('keeps the form of its variables in a quick fix', () => {
		const withVariables = (...items: string[]): string => service('etcd', variables(...items));
		assert.equal(
			afterFix(withVariables('QUOTA_BACKEND_BYTES=4GiB'), 'etcd-value-invalid'),
			withVariables('QUOTA_BACKEND_BYTES=4294967296'),
		);
		const started = (...items: string[]): string => `${withVariables('CERT_FILE=/a.crt', ...items)}    command: etcd\n`;
		assert.equal(afterFix(started(), 'etcd-certificate-without-key'), started('KEY_FILE=/a.key'));
	});

	it('advertises its name after the quick fix', () => {
		const stack = (host: string): string =>
			`${service('bitnami/etcd', variables(`ADVERTISE_CLIENT_URLS=http://${host}:2379`))}  app:\n    command: app store:2379\n`;
		assert.equal(afterFix(stack('127.0.0.1'), 'etcd-service-unreachable'), stack('store'));
	});
});

describe('the file that --config-file names', () => {
	const unit = '[Service]\nType=notify\nRestart=always\nExecStart=/usr/bin/etcd --config-file /etc/etcd/member.conf\n';
	const check = (text: string, path = 'etc/etcd/member.conf'): string[] => {
		const files = [
			{ path: 'etc/systemd/system/etcd.service', text: unit },
			{ path, text },
		];
		return findingsOf(lint(files, options).report).map(({ check, location }) => `${location?.file} ${check}`);
	};

	it('is checked as the configuration of etcd, although its keys do not show that', () => {
		const text = 'name: a\ndata_dir: /var/lib/etcd\n';
		assert.deepEqual(check(text), ['etc/etcd/member.conf config/etcd-key-unknown']);
		assert.deepEqual(check(text, 'etc/other/member.conf'), []);
	});

	it('must not have lines of name=value', () => {
		assert.deepEqual(check('name=a\ndata-dir=/var/lib/etcd\n'), [
			'etc/systemd/system/etcd.service config/etcd-config-file-not-yaml',
		]);
	});
});

describe('client certificates that are turned off', () => {
	const config = (url: string): string =>
		`name: a\nlisten-client-urls: ${url}\nadvertise-client-urls: ${url}\nclient-transport-security:\n  client-cert-auth: false\npeer-transport-security:\n  client-cert-auth: false\n`;
	const count = (url: string): number =>
		checksOf(config(url)).filter(id => id === 'config/etcd-client-auth-off').length;

	it('are reported unless the port is local and has no TLS', () => {
		assert.deepEqual(['http://localhost:2379', 'https://localhost:2379', 'http://10.0.0.1:2379'].map(count), [0, 1, 1]);
	});
});

describe('a kubeadm file in a Markdown fence', () => {
	it('gets its error, and no note about inserted text', () => {
		const { report } = lintText('```yaml\napiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n```\n');
		assert.deepEqual([findingsOf(report).map(({ check }) => check), report.notes], [['config/yaml-invalid'], []]);
	});
});
