import { stringify } from 'yaml';

/** Valid kubeadm files with random settings that change the manifests. They depend only on the seed. */
export function* variations(version: string, apis: readonly string[], seed: number, count: number): Generator<string> {
	let state = seed;
	const random = () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
	const pick = (...choices) => choices[Math.floor(random() * choices.length)];
	const maybe = (...choices) => (random() < 0.5 ? pick(...choices) : undefined);
	const some = items => items.filter(() => random() < 0.4).sort(() => random() - 0.5);
	for (let index = 0; index < count; index++) {
		const api = apis[index % apis.length];
		const isOld = api === 'v1beta3';
		const extraArgs = (...flags: string[]) => {
			const pairs = some(flags).map(flag => /^([^=]+)=(.*)$/.exec(flag)?.slice(1));
			return isOld ? Object.fromEntries(pairs) : pairs.map(([name, value]) => ({ name, value }));
		};
		const variables = [
			{ name: 'TZ', value: 'UTC' },
			{ name: 'GOGC', value: '50' },
			{ name: 'TZ', value: 'CET' },
			{ name: 'EMPTY' },
		];
		const extraEnvs = () => (isOld ? undefined : some(variables));
		const component = (...flags: string[]) => ({
			extraArgs: extraArgs('v=4', 'v=2', 'profiling=false', 'bind-address=0.0.0.0', 'bind_address=::', ...flags),
			extraEnvs: extraEnvs(),
			extraVolumes: some([
				{ name: 'audit', hostPath: '/var/log/audit', mountPath: '/logs' },
				{ name: 'audit', hostPath: '/etc/audit', mountPath: '/etc/audit', readOnly: true, pathType: 'Directory' },
				{ name: 'k8s-certs', hostPath: '/srv/pki', mountPath: '/etc/kubernetes/pki' },
			]),
		});
		const folders = [
			'/etc/kubernetes/pki/etcd',
			'/etc/kubernetes/pki-etcd',
			'/etc/etcd',
			'/etc/etcd/client',
			'/etc/pki/etcd',
			'/opt/a',
		];
		const external = () => ({
			endpoints: pick(['https://10.0.0.1:2379'], ['https://etcd-b:2379', 'https://etcd-a:2379']),
			...maybe(
				{ caFile: `${pick(...folders)}/ca.crt` },
				...[0, 1, 2].map(() => ({
					caFile: `${pick(...folders)}/ca.crt`,
					certFile: `${pick(...folders)}/client.crt`,
					keyFile: `${pick(...folders)}/client.key`,
				})),
			),
		});
		const local = () => ({
			dataDir: maybe('/srv/etcd', '/srv//etcd/'),
			imageRepository: maybe('example.com/etcd-io'),
			imageTag: maybe('3.5.21-0', 'v3.6.4'),
			extraEnvs: extraEnvs(),
			extraArgs: extraArgs(
				'snapshot-count=5000',
				'quota-backend-bytes=4294967296',
				'advertise-client-urls=https://etcd.example.com:2379',
				`listen-metrics-urls=${pick('http://0.0.0.0:2382', 'https://[::1]:2381,http://127.0.0.1:2383', 'http://localhost')}`,
			),
		});
		const init = {
			localAPIEndpoint: {
				advertiseAddress: pick('192.0.2.7', '2001:db8::7', '2001:DB8:0::07', undefined),
				bindPort: maybe(443, 0),
			},
			nodeRegistration: {
				name: maybe('cp-1', 'CP-2.Example.com'),
				criSocket: 'unix:///run/containerd/containerd.sock',
				kubeletExtraArgs: extraArgs('hostname-override=other'),
			},
		};
		const cluster = {
			kubernetesVersion: pick(`v${version}`, version, `v${version}+build.1`),
			clusterName: maybe('prod', ''),
			imageRepository: maybe('example.com/k8s'),
			certificatesDir: maybe('/srv/pki', '/srv/pki/'),
			controlPlaneEndpoint: maybe('api.example.com:8443'),
			networking: {
				serviceSubnet: maybe('10.100.0.0/16', 'fd00::/108,10.96.0.0/16'),
				podSubnet: maybe('10.244.0.0/16', '10.244.0.0/16,fd01::/56'),
				dnsDomain: maybe('example.internal'),
			},
			etcd: random() < 0.35 ? { external: external() } : { local: local() },
			apiServer: component(
				'authorization-mode=RBAC,Node,Other',
				'authorization-config=/a.yaml',
				'secure-port=8443',
				'etcd-servers=http://a:2379',
				'enable-admission-plugins=',
				'service-account-issuer=https://b',
				'service-account-issuer=https://a',
			),
			controllerManager: component(
				'flex-volume-plugin-dir=/opt/flex',
				'allocate-node-cidrs=false',
				'bind-address=192.0.2.7',
			),
			scheduler: component('config=/etc/scheduler.yaml', 'secure-port=10260', 'leader-elect=false'),
		};
		const apiVersion = `kubeadm.k8s.io/${api}`;
		yield [
			{ apiVersion, kind: 'InitConfiguration', ...init },
			{ apiVersion, kind: 'ClusterConfiguration', ...cluster },
		]
			.map(document => stringify(document, { aliasDuplicateObjects: false, version: '1.1' }))
			.join('---\n');
	}
}
