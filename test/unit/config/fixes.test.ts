import assert from 'node:assert/strict';
import { afterFix } from './after-fix.ts';

const pod = (...words: readonly string[]) =>
	`apiVersion: v1\nkind: Pod\nmetadata:\n  name: etcd\nspec:\n  hostNetwork: true\n  containers:\n    - name: etcd\n      image: registry.k8s.io/etcd:3.6.5-0\n      command:\n        - etcd\n${words.map(word => `        - ${word}\n`).join('')}`;

const cluster = (...lines: readonly string[]) =>
	`apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.0\n${lines.map(line => `${line}\n`).join('')}`;

const apiServer = (...words: readonly string[]) =>
	`apiVersion: v1\nkind: Pod\nmetadata:\n  name: kube-apiserver\nspec:\n  hostNetwork: true\n  containers:\n    - name: kube-apiserver\n      image: registry.k8s.io/kube-apiserver:v1.36.0\n      command:\n        - kube-apiserver\n${words.map(word => `        - ${word}\n`).join('')}`;

describe('fixes of values', () => {
	it('write days as hours in a flag of a Kubernetes component', () => {
		assert.equal(afterFix(apiServer('--event-ttl=1d'), 'flag-value-invalid'), apiServer('--event-ttl=24h'));
	});

	it('drop the port of advertiseAddress only if it is the one of bindPort', () => {
		const init = (address: string) =>
			`apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint:\n  advertiseAddress: ${address}\n`;
		assert.equal(afterFix(init('10.0.0.1:6443'), 'advertise-address-invalid'), init('10.0.0.1'));
		assert.equal(afterFix(init('10.0.0.1:8443'), 'advertise-address-invalid'), undefined);
	});
});

describe('fixes of experimental flags', () => {
	it('replace a flag in a static pod by a feature gate', () => {
		assert.equal(
			afterFix(pod('--experimental-initial-corrupt-check=true # why', '--name=a'), 'etcd-flag-deprecated'),
			pod('--feature-gates=InitialCorruptCheck=true # why', '--name=a'),
		);
	});

	it('add it to existing feature gates and keep their quotes', () => {
		assert.equal(
			afterFix(
				pod(`'--feature-gates=LeaseCheckpoint=true' # ours`, '--experimental-initial-corrupt-check=false', '--name=a'),
				'etcd-flag-deprecated',
			),
			pod(`'--feature-gates=LeaseCheckpoint=true,InitialCorruptCheck=false' # ours`, '--name=a'),
		);
	});

	it('only remove the flag if the gate has the same value, and change nothing if it has the opposite one', () => {
		const both = (gate: string) =>
			pod(`--feature-gates=InitialCorruptCheck=${gate}`, '--experimental-initial-corrupt-check=true');
		assert.equal(afterFix(both('true'), 'etcd-flag-deprecated'), pod('--feature-gates=InitialCorruptCheck=true'));
		assert.equal(afterFix(both('false'), 'etcd-flag-deprecated'), undefined);
	});

	it('merge in lists and maps of arguments', () => {
		const head = ['etcd:', '  local:', '    extraArgs:'];
		assert.equal(
			afterFix(
				cluster(
					...head,
					'      - name: feature-gates',
					'        value: "LeaseCheckpoint=true"',
					'      - name: experimental-compact-hash-check-enabled # slow',
					'        value: "true"',
				),
				'etcd-flag-deprecated',
			),
			cluster(
				...head,
				'      - name: feature-gates',
				'        value: "LeaseCheckpoint=true,CompactHashCheck=true"',
				'        # slow',
			),
		);
		const old = (text: string) => text.replace('v1beta4', 'v1beta3');
		assert.equal(
			afterFix(
				old(
					cluster(
						...head,
						'      feature-gates: LeaseCheckpoint=true',
						'      experimental-compact-hash-check-enabled: "true"',
					),
				),
				'etcd-flag-deprecated',
			),
			old(cluster(...head, '      feature-gates: LeaseCheckpoint=true,CompactHashCheck=true')),
		);
	});

	it('merge in an etcd configuration file, by the version that removes the key', () => {
		const file = (...lines: readonly string[]) =>
			[
				'name: a',
				'data-dir: /d',
				'listen-client-urls: http://a:1',
				'advertise-client-urls: http://a:1',
				...lines,
				'',
			].join('\n');
		assert.equal(
			afterFix(
				file('feature-gates: "LeaseCheckpoint=true"', 'experimental-initial-corrupt-check: true'),
				'etcd-key-unknown',
				{ etcd: '3.7.1' },
			),
			file('feature-gates: "LeaseCheckpoint=true,InitialCorruptCheck=true"'),
		);
		assert.equal(
			afterFix(file('experimental-initial-corrupt-check: true'), 'etcd-key-unknown', { etcd: '3.7.1' }),
			file('feature-gates: InitialCorruptCheck=true'),
		);
		assert.equal(
			afterFix(file('experimental-compaction-batch-limit: 500'), 'etcd-flag-deprecated', { etcd: '3.6.5' }),
			file('compaction-batch-limit: 500'),
		);
	});
});

describe('fixes of certificates without keys', () => {
	it('add the missing file after the other one, in the same format', () => {
		assert.equal(
			afterFix(pod('"--cert-file=/pki/server.crt" # ours', '--name=a'), 'etcd-certificate-without-key'),
			pod('"--cert-file=/pki/server.crt" # ours', '"--key-file=/pki/server.key"', '--name=a'),
		);
		assert.equal(
			afterFix(
				apiServer('--etcd-keyfile=/pki/etcd-key.pem', '--etcd-servers=https://a:2379'),
				'apiserver-etcd-certificate-without-key',
			),
			undefined,
		);
		assert.equal(
			afterFix(
				apiServer('--etcd-keyfile=/pki/etcd.key', '--etcd-servers=https://a:2379'),
				'apiserver-etcd-certificate-without-key',
			),
			apiServer('--etcd-keyfile=/pki/etcd.key', '--etcd-certfile=/pki/etcd.crt', '--etcd-servers=https://a:2379'),
		);
	});

	it('support flow style and sections', () => {
		const flow = pod().replace('command:\n        - etcd\n', 'command: ["etcd", "--peer-cert-file=/pki/peer.crt"]\n');
		assert.equal(
			afterFix(flow, 'etcd-certificate-without-key'),
			flow.replace('"]', '", "--peer-key-file=/pki/peer.key"]'),
		);
		const file =
			'name: a\ndata-dir: /d\ninitial-cluster: a=https://a:2380\nlisten-peer-urls: https://a:2380\npeer-transport-security:\n  cert-file: /pki/cert.pem\n';
		assert.equal(
			afterFix(
				pod('--name=a')
					.replace('- --name=a\n', '- --feature-gates=A=true\n')
					.replace(
						'command:\n        - etcd\n        - --feature-gates=A=true',
						'command: [etcd, --feature-gates=LeaseCheckpoint=true, --experimental-initial-corrupt-check=true]',
					),
				'etcd-flag-deprecated',
			),
			pod().replace(
				'command:\n        - etcd\n',
				'command: [etcd, "--feature-gates=LeaseCheckpoint=true,InitialCorruptCheck=true"]\n',
			),
		);
		assert.equal(afterFix(file, 'etcd-certificate-without-key'), `${file}  key-file: /pki/key.pem\n`);
	});

	it('use the same path as the other files of an external etcd, or are not offered', () => {
		const external = (...lines: readonly string[]) =>
			cluster('etcd:', '  external:', '    endpoints: [https://10.0.0.1:2379]', ...lines.map(line => `    ${line}`));
		assert.equal(
			afterFix(external('caFile: /etcd/ca.pem', 'certFile: /etcd/client.crt'), 'etcd-external-incomplete'),
			external('caFile: /etcd/ca.pem', 'certFile: /etcd/client.crt', 'keyFile: /etcd/client.key'),
		);
		assert.equal(afterFix(external('certFile: /etcd/client.crt'), 'etcd-external-incomplete'), undefined);
		assert.equal(
			afterFix(external('certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt'), 'etcd-external-incomplete'),
			external(
				'certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt',
				'keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key',
				'caFile: /etc/kubernetes/pki/etcd/ca.crt',
			),
		);
	});
});

describe('fixes of URLs', () => {
	it("add the scheme and etcd's default port", () => {
		const files = ['--cert-file=/a.crt', '--key-file=/a.key'];
		assert.equal(
			afterFix(pod(...files, '--advertise-client-urls=10.0.0.1'), 'etcd-value-invalid'),
			pod(...files, '--advertise-client-urls=https://10.0.0.1:2379'),
		);
		assert.equal(
			afterFix(pod('--initial-advertise-peer-urls=http://10.0.0.1,http://[::1]:2380'), 'etcd-value-invalid'),
			pod('"--initial-advertise-peer-urls=http://10.0.0.1:2380,http://[::1]:2380"'),
		);
		assert.equal(afterFix(pod('--listen-metrics-urls=127.0.0.1:2381'), 'etcd-value-invalid'), undefined);
	});

	it('add them to the etcd servers of the API server', () => {
		const files = ['--etcd-cafile=/ca.crt', '--etcd-certfile=/a.crt', '--etcd-keyfile=/a.key'];
		assert.equal(
			afterFix(apiServer('--etcd-servers=10.0.0.1,https://10.0.0.2:2379', ...files), 'apiserver-etcd-servers-invalid'),
			apiServer('--etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379', ...files),
		);
		const endpoint = (url: string) => cluster('etcd:', '  external:', '    endpoints:', `      - ${url} # first`);
		assert.equal(
			afterFix(endpoint('"https://[fd00::1]"'), 'etcd-endpoint-doubtful'),
			endpoint('"https://[fd00::1]:2379"'),
		);
	});
});

describe('fixes of documents with comments only', () => {
	it('remove the separator and keep the comment', () => {
		const documents = [cluster(), '# of nobody\n', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n'];
		const [first = '', comment = '', second = ''] = documents;
		const after = afterFix(documents.join('---\n'), 'kind-missing');
		assert.ok([`${first}${comment}---\n${second}`, `${first}---\n${comment}${second}`].includes(after ?? ''), after);
	});
});
