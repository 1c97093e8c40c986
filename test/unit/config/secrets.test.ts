import assert from 'node:assert/strict';
import { parseFiles, specsOf } from '../../../src/config/parse/index.ts';
import { isSecretName, withoutSecretsIn } from '../../../src/base/secrets.ts';
import { lint } from '../../../src/config/lint/lint.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { formats } from '../../../src/report/index.ts';
import { toLintText } from '../../../src/report/lint-text.ts';
import { withoutSecrets } from '../../../src/engine/redact.ts';

const pod = `apiVersion: v1
kind: Pod
metadata: { name: etcd }
spec:
  containers:
    - name: etcd
      image: registry.k8s.io/etcd:3.5.3-0
      command:
        - etcd
        - --listen-client-urls=http://root:CANARY1@0.0.0.0:2379
        - --listen-peer-urls=htp://root:CANARY2@0.0.0.0:2380
        - --initial-cluster=a=http://root:CANARY3@1.1.1.2:2380
        - --discovery=CANARY4
        - --discovery
        - CANARY5
`;
const kubeadm = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens: [{ token: CANARY6 }]
certificateKey: CANARYzz
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd: { local: { extraArgs: [{ name: discovery, value: CANARY7 }, { name: quota-backend-bytes, value: CANARY7 }] } }
`;

describe('The lint report', () => {
	it('contains no secrets of the files', () => {
		const files = [
			{ path: 'pod.yaml', text: pod },
			{ path: 'kubeadm.yaml', text: kubeadm },
		];
		const { report, facts } = lint(files, { settings: defaultSettings, targets: {}, now: 0 });
		assert.match(toLintText(report), /plain HTTP/);
		assert.doesNotMatch(toLintText(report), /CANARY/);
		assert.doesNotMatch(formats.json({ report, facts, checks: [] }, '1'), /CANARY/);
		assert.doesNotMatch(formats.sarif({ report, facts, checks: [] }, '1'), /CANARY/);
	});

	it('quotes no text around a syntax error', () => {
		for (const value of ['*CANARY', '|CANARY', '>CANARY', '!a!CANARY', '!<CANARY', '"\\UCANARY12"', '@CANARY']) {
			const text = `apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\ncertificateKey: ${value}\n`;
			const { report } = lint([{ path: 'a.yaml', text }], { settings: defaultSettings, targets: {}, now: 0 });
			assert.match(toLintText(report), /Invalid YAML/, value);
			assert.doesNotMatch(JSON.stringify(report), /CANARY/, value);
		}
	});

	it('detects secrets by the names of flags, fields, and variables', () => {
		for (const name of ['discovery', 'discovery-user', 'ETCD_DISCOVERY_TOKEN', 'oidc-client-secret', 'DB_PASSWORD']) {
			assert.ok(isSecretName(name), name);
		}
		for (const name of ['auth-token', 'discovery-srv', 'discovery-proxy', 'token-auth-file', 'ETCD_AUTH_TOKEN']) {
			assert.ok(!isSecretName(name), name);
		}
	});
});

describe('The facts of a recording', () => {
	it('contain no secrets of a kubeadm file', () => {
		const text = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    dataDir: /data
    extraArgs: [{ name: discovery, value: "https://d.example/CANARY" }, { name: discovery-user, value: "root:CANARY" }]
    extraEnvs: [{ name: ETCD_DISCOVERY, value: "https://d.example/CANARY" }, { name: KMS_API_KEY, value: aCANARY }]
`;
		const specs = JSON.stringify(specsOf(parseFiles([{ path: 'kubeadm.yaml', text }])));
		assert.match(specs, /etcd\.local\.dataDir/);
		assert.doesNotMatch(specs, /CANARY/);
	});

	it('contain no secrets of Kubernetes objects, but their references to Secrets', () => {
		const spec = {
			args: ['--password', 'CANARY', '--name', 'kept1'],
			variables: [{ name: 'vcenterPassword', value: { text: 'CANARY' } }],
			users: [{ passwd: 'CANARY' }],
			bootstrapToken: { token: 'CANARY' },
			files: [{ path: '/etc/cloud.conf', content: 'CANARY' }],
			secret: { secretName: 'kept2', key: 'kept3' },
		};
		const objects = [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', uid: '1' }, spec }];
		const text = JSON.stringify(withoutSecrets({ facts: { pods: { served: true, objects } }, gaps: {} }));
		assert.deepEqual(text.match(/CANARY|kept\d/g), ['kept1', 'kept2', 'kept3']);
	});

	it('contain no secrets of command lines and logs', () => {
		for (const text of [
			'--discovery=https://d.example/CANARY',
			'--discovery https://d.example/CANARY',
			'AWS_SECRET_ACCESS_KEY=CANARY',
			'k3s server --etcd-s3-secret-key=CANARY',
			'kubeadm join --token abc.CANARY --certificate-key 0CANARY',
			'etcdctl --user=root:CANARY',
			'ETCD_DISCOVERY_USER="root:CANARY"',
			'{"discovery-url":"https://d.example/CANARY"}',
		]) {
			assert.doesNotMatch(withoutSecretsIn(text), /CANARY/);
		}
		assert.equal(withoutSecretsIn('open /a/token: no such file'), 'open /a/token: no such file');
		assert.equal(withoutSecretsIn('--token is required'), '--token is required');
		assert.equal(withoutSecretsIn('--discovery-srv=example.com'), '--discovery-srv=example.com');
	});
});
