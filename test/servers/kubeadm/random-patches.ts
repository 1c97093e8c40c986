import { stringify } from 'yaml';
import type { SourceFile } from '../../../src/config/parse/index.ts';

const components = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** Folders of patches that kubeadm accepts, for all four static pods. They depend only on the seed. */
export function* randomPatches(folder: string, seed: number, count: number): Generator<SourceFile[]> {
	let state = seed;
	const random = () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
	const pick = <T>(...choices: T[]): T => choices[Math.floor(random() * choices.length)] as T;
	const maybe = (...choices: unknown[]) => (random() < 0.3 ? pick(...choices) : undefined);
	const some = <T>(...items: T[]): T[] =>
		items
			.filter(() => random() < 0.35)
			.map(item => ({ item, rank: random() }))
			.sort((a, b) => a.rank - b.rank)
			.map(({ item }) => item);
	const orNone = (items: unknown[]) => (items.length > 0 ? items : undefined);

	const probe = () =>
		maybe(
			{ httpGet: { host: pick('127.0.0.1', '::1', 'localhost'), port: pick(8443, 2381) } },
			{ httpGet: { host: '127.0.0.2' } },
			{ httpGet: { path: '/readyz?exclude=etcd', scheme: pick('HTTP', 'HTTPS'), port: 9443 } },
			{ httpGet: { host: null, port: 10_300, httpHeaders: [{ name: 'Accept', value: 'text/plain' }] } },
			{ httpGet: null, tcpSocket: { port: 2379 } },
			{ httpGet: null, exec: { command: ['/bin/check', '--fast'] }, periodSeconds: 5 },
			{ failureThreshold: pick(8, 30), timeoutSeconds: pick(15, 40, null), initialDelaySeconds: pick(0, 60) },
			null,
		);
	const variables = () =>
		some(
			{ name: 'GOGC', value: pick('50', '200') },
			{ name: 'TZ', value: 'CET' },
			{ name: 'LANG', $patch: 'delete' },
			{ name: 'HOST_IP', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } },
			{ name: 'GOMEMLIMIT', valueFrom: { resourceFieldRef: { resource: 'limits.memory' } } },
		);
	const strategic = (name: string) => {
		const own = name === 'etcd' ? ['etcd-certs', '/etc/kubernetes/pki/etcd'] : ['extra', '/extra'];
		const mounts = some<[object, object]>(
			[{ name: 'tmp', mountPath: '/tmp' }, { emptyDir: pick({}, { medium: 'Memory', sizeLimit: '64Mi' }) }],
			[{ name: 'logs', mountPath: '/logs', readOnly: pick(true, false) }, { hostPath: { path: '/var/log/a' } }],
			[{ name: 'one', mountPath: '/one', subPath: 'a' }, { hostPath: { path: '/srv', type: 'Directory' } }],
			[
				{ name: own[0], mountPath: own[1], readOnly: pick(true, false), mountPropagation: maybe('HostToContainer') },
				{ hostPath: { path: pick('/srv/a', '/srv/b'), type: maybe('Directory') } },
			],
		);
		const container = {
			name,
			image: maybe(`mirror.test/${name}:v1`),
			imagePullPolicy: maybe('Always', 'IfNotPresent'),
			args: maybe(['--log-level=debug']),
			env: orNone(variables()),
			resources: maybe(
				{ requests: { cpu: pick('500m', 1, 0.5), memory: pick('1Gi', '2048Mi') } },
				{ limits: { memory: '4Gi' }, requests: pick(null, { cpu: null }, undefined) },
			),
			startupProbe: probe(),
			livenessProbe: probe(),
			readinessProbe: probe(),
			ports: maybe([{ name: 'metrics', containerPort: 9090 }]),
			securityContext: maybe({ runAsUser: pick(0, 1000), capabilities: { drop: ['ALL'] }, privileged: false }),
			volumeMounts: orNone(mounts.map(([mount]) => mount)),
		};
		const agent = { name: 'agent', image: 'agent:1', volumeMounts: maybe([{ name: 'spare', mountPath: '/spare' }]) };
		return {
			...(random() < 0.5 && { apiVersion: 'v1', kind: 'Pod' }),
			metadata: maybe({ name, labels: { team: 'a' } }, { annotations: { 'example.com/scrape': 'true' } }),
			spec: {
				containers: pick([container], [container], [container, agent], [agent, container]),
				volumes: [
					...mounts.map(([mount, source]) => ({ name: Object(mount).name, ...source })),
					{ name: 'spare', hostPath: { path: '/spare' } },
				],
				hostAliases: maybe([{ ip: '192.0.2.1', hostnames: ['sso.test'] }]),
			},
		};
	};
	const merge = () => ({
		metadata: maybe({ labels: { tier: 'control-plane', zone: 'a' } }),
		spec: { priority: maybe(null, 5), dnsPolicy: maybe('Default'), tolerations: maybe([{ operator: 'Exists' }]) },
	});
	const operations = () => {
		const at = '/spec/containers/0';
		return some<object[]>(
			[{ op: 'add', path: `${at}/command/-`, value: pick('--v=4', '--profiling=false') }],
			[{ op: 'remove', path: `${at}/command/2` }],
			[{ op: 'replace', path: `${at}/${pick('startup', 'liveness')}Probe/httpGet/host`, value: '127.0.0.3' }],
			[{ op: 'replace', path: `${at}/startupProbe/httpGet/port`, value: 7000 }],
			[{ op: 'copy', from: `${at}/livenessProbe`, path: `${at}/readinessProbe` }],
			[{ op: 'add', path: `${at}/resources/limits`, value: { cpu: '2' } }],
			[
				{ op: 'add', path: '/spec/volumes/-', value: { name: 'cache', emptyDir: {} } },
				{ op: 'add', path: `${at}/volumeMounts/-`, value: { name: 'cache', mountPath: '/cache' } },
			],
		).flat();
	};
	for (let index = 0; index < count; index++) {
		// kubeadm applies them in the order of their names.
		yield components.flatMap(name =>
			[
				...some([`${name}0+json.yaml`, operations()], [`${name}1+merge.yaml`, merge()]),
				[`${name}2${pick('', '+strategic')}.${pick('yaml', 'json')}`, strategic(name)],
				...some([`${name}3.yaml`, strategic(name)]),
			].map(([file, value]) => ({
				path: `${folder}/${file}`,
				text: String(file).endsWith('.json') ? JSON.stringify(value) : stringify(value),
			})),
		);
	}
}
