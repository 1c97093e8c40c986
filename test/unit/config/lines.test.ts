import assert from 'node:assert/strict';
import { afterFix } from './after-fix.ts';

const unit = (...lines: readonly string[]) => ['[Service]', 'Type=notify', ...lines, 'Restart=always', ''].join('\n');
const command = (...words: readonly string[]) => unit(`ExecStart=/usr/bin/etcd \\`, ...words);
const variables = (...lines: readonly string[]) =>
	['# of cp-1', 'ETCD_NAME=cp-1', 'ETCD_DATA_DIR=/var/lib/etcd', ...lines, ''].join('\n');

describe('fixes in systemd units', () => {
	it('rename a flag, with its value in the same or the next word', () => {
		assert.equal(
			afterFix(command('  --name=a \\', '  --experimental-compaction-batch-limit=10'), 'etcd-flag-deprecated', {
				etcd: '3.6',
			}),
			command('  --name=a \\', '  --compaction-batch-limit=10'),
		);
		assert.equal(
			afterFix(command('  --name a \\', '  --experimental-compaction-batch-limit 10'), 'etcd-flag-deprecated', {
				etcd: '3.6',
			}),
			command('  --name a \\', '  --compaction-batch-limit 10'),
		);
	});

	it('remove a flag with its line, and the preceding backslash if it was the last one', () => {
		const forced = '  --force-new-cluster';
		assert.equal(
			afterFix(command('  --name=a \\', `${forced} \\`, '  --data-dir=/d'), 'etcd-force-new-cluster'),
			command('  --name=a \\', '  --data-dir=/d'),
		);
		assert.equal(afterFix(command('  --name=a \\', forced), 'etcd-force-new-cluster'), command('  --name=a'));
		assert.equal(
			afterFix(unit('ExecStart=etcd --name=a --force-new-cluster --data-dir=/d'), 'etcd-force-new-cluster'),
			unit('ExecStart=etcd --name=a --data-dir=/d'),
		);
	});

	it('add the key next to a certificate, on a separate line if flags have their own lines', () => {
		assert.equal(
			afterFix(
				command('  --name=a \\', '  --cert-file=/pki/a.crt \\', '  --data-dir=/d'),
				'etcd-certificate-without-key',
			),
			command('  --name=a \\', '  --cert-file=/pki/a.crt \\', '  --key-file=/pki/a.key \\', '  --data-dir=/d'),
		);
	});

	it('rename a variable and keep quotes and value', () => {
		assert.equal(
			afterFix(
				unit('Environment="ETCD_NAME=a b" "ETCD_QOUTA_BACKEND_BYTES=1"', 'ExecStart=etcd --data-dir=/d'),
				'etcd-variable-unknown',
			),
			unit('Environment="ETCD_NAME=a b" "ETCD_QUOTA_BACKEND_BYTES=1"', 'ExecStart=etcd --data-dir=/d'),
		);
	});

	it('set the restart policy if it is different or missing', () => {
		const service = (...lines: readonly string[]) => ['[Service]', 'ExecStart=etcd --data-dir=/d', ...lines].join('\n');
		const rest = ['# of the host', '[Install]', 'WantedBy=multi-user.target', ''];
		assert.equal(afterFix(service('Restart=no', ...rest), 'etcd-unit-fragile'), service('Restart=always', ...rest));
		assert.equal(afterFix(service(...rest), 'etcd-unit-fragile'), service('Restart=always', ...rest));
		assert.equal(afterFix(`${service().trimEnd()} \\\n# a comment\n`, 'etcd-unit-fragile'), undefined);
	});
});

describe('fixes in environment files', () => {
	it('rename a variable and keep export and quotes', () => {
		assert.equal(
			afterFix(variables('export ETCD_QOUTA_BACKEND_BYTES="10"'), 'etcd-variable-unknown'),
			variables('export ETCD_QUOTA_BACKEND_BYTES="10"'),
		);
	});

	it('replace a value and keep its quotes', () => {
		const text = (auth: string) =>
			variables('ETCD_TRUSTED_CA_FILE=/pki/ca.crt', `ETCD_CLIENT_CERT_AUTH="${auth}"`, '# the end');
		assert.equal(afterFix(text('false'), 'etcd-client-auth-off'), text('true'));
	});

	it('remove a variable with its line, and keep CRLF', () => {
		const text = variables('ETCD_FORCE_NEW_CLUSTER=true', 'ETCD_HEARTBEAT_INTERVAL=100').replaceAll('\n', '\r\n');
		assert.equal(afterFix(text, 'etcd-force-new-cluster'), text.replace('ETCD_FORCE_NEW_CLUSTER=true\r\n', ''));
	});
});

describe('fixes in JSON', () => {
	it('are only offered if the result is valid JSON', () => {
		const hosts = (key: string) =>
			`[\n  {\n    "name": "a",\n    "host": "10.0.0.1",\n    "username": "root",\n    "password": "x",\n    "${key}": "/m.yaml"\n  }\n]\n`;
		assert.equal(afterFix(hosts('backedup_manifestt'), 'recovery-hosts-invalid'), hosts('backedup_manifest'));
	});
});
